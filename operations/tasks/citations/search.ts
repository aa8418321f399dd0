// Searches for an assistant: every match with its quotations, and then the nearest results.
import { partialResults, searchResults } from '../../../catalogue/citations/results.ts';
import { search } from '../search/search.ts';
import { type Call, defineTask } from '../task.ts';
import { type CitationHooks, readDocuments } from './reading.ts';

export const citeSearch = defineTask({
  input: search.input.omit({ limit: true }),
  run: (context, { query, public: isPublic, ...options }, { take }: Call<CitationHooks>) =>
    readDocuments(
      context,
      isPublic,
      (db) => take?.(searchResults(db, query, options)) && take(partialResults(db, query, options), 'partial'),
    ),
});
