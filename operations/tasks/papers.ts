// The papers of meetings.
import * as z from 'zod';
import {
  choicesQuery,
  listPaperChoices,
  listPaperLinks,
  listUnlinkedPapers,
  papersOf,
  papersQuery,
} from '#catalogue/browse/papers.ts';
import { findDocumentNamed } from '#catalogue/lookup.ts';
import { defineQuery } from './task.ts';

/** Lists the links of papers, and the papers that have none: all, or those of one document. */
export const paperLinks = defineQuery(z.strictObject({ document: z.string().optional() }), (db, { document }) => {
  const id = document === undefined ? null : findDocumentNamed(db, document);
  return {
    links: listPaperLinks(db, id),
    unlinked: listUnlinkedPapers(db).filter((each) => each.id === (id ?? each.id)),
  };
});

/** Lists the papers of a meeting, or the meetings of a paper. */
export const papersOfDocument = defineQuery(papersQuery, papersOf);

/** Lists the papers that can be linked to a meeting, or the meetings that a paper can be linked to. */
export const paperChoices = defineQuery(choicesQuery, listPaperChoices);
