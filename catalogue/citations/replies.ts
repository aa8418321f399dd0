// Makes the reply of each tool that needs only the catalogue.
import type { DatabaseSync } from 'node:sqlite';
import { decisionResults, recurringResults, searchResults, snippetResults } from './lists.ts';
import { Page, type Paging } from './page.ts';
import { caseResults, itemResults, meetingResults, personResults, tableResults } from './results.ts';

const readers = {
  snippets: snippetResults,
  search: searchResults,
  recurring: recurringResults,
  decisions: decisionResults,
  meeting: meetingResults,
  item: itemResults,
  case: caseResults,
  person: personResults,
  tables: tableResults,
} satisfies Record<string, (db: DatabaseSync, input: never) => Iterable<object>>;
export type Reader = keyof typeof readers;

/** `input` has been checked against the tool's schema. */
export function toolReply(db: DatabaseSync, reader: Reader, input: object, paging: Paging): string {
  const page = new Page(paging);
  page.add(readers[reader](db, input as never));
  return page.text();
}
