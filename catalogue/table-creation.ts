// Creates the tables, views and indices of a new catalogue.

import type { DatabaseSync } from 'node:sqlite';
import { browseIndices, filterTextTable } from './browse/indices.ts';
import { poorPagesDefinition } from './browse/poor-pages.ts';
import { approvalsDefinition } from './check-up/missing/approval-writing.ts';
import { applicationId } from './database.ts';
import { kindDefinitions } from './kinds/evidence.ts';
import { ungradedDefinition } from './kinds/ungraded.ts';
import { businessDefinitions } from './links/business/tables.ts';
import { claimsDefinition } from './links/claims.ts';
import { dateDefinitions } from './links/dates/evidence.ts';
import { paperEvidenceDefinition } from './links/papers/evidence.ts';
import { presidingDefinition } from './links/people/presiding.ts';
import { signatureDefinitions } from './links/signature.ts';
import { titleDefinitions } from './links/title-index.ts';
import { searchDefinitions } from './search/definitions.ts';
import type { Table } from './tables/column.ts';
import { definitionOf, indicesOf } from './tables/definitions.ts';
import { doubtfulFactsDefinition } from './tables/doubtful-facts.ts';
import { outsideSumsDefinition } from './tables/outside-sums.ts';
import { promptsDefinition } from './tables/prompts.ts';
import { tables, views } from './tables/tables.ts';
import { catalogueVersion } from './version.ts';
import { pairDefinitions } from './versions/pairs.ts';
import { versionDefinitions } from './versions/tables.ts';
import { textKeysDefinition } from './versions/text-keys.ts';

/** Internal metadata tables. */
const metadataTables = [
  'CREATE TABLE catalogue_info (key TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT',
  'CREATE TABLE column_notes (place TEXT NOT NULL, "column" TEXT NOT NULL, note TEXT NOT NULL, PRIMARY KEY (place, "column")) STRICT',
  'CREATE TABLE document_inputs (document TEXT PRIMARY KEY REFERENCES documents(id) ON DELETE CASCADE, fingerprint TEXT NOT NULL, entry TEXT NOT NULL) STRICT',
];

/** Creates all tables and views. Call `addIndices` after the rows are inserted. */
export function defineTables(db: DatabaseSync, isPublic = false): void {
  db.exec(`PRAGMA application_id = ${applicationId}`);
  for (const statement of metadataTables) db.exec(statement);
  for (const table of tables) db.exec(definitionOf(table));
  for (const { name, sql } of views) db.exec(`CREATE VIEW ${name} AS ${sql}`);
  for (const statement of [
    ...searchDefinitions,
    ...signatureDefinitions,
    ...dateDefinitions,
    ...versionDefinitions,
    ...pairDefinitions,
    ...kindDefinitions,
    ...businessDefinitions,
    ...titleDefinitions,
    textKeysDefinition,
    presidingDefinition,
    claimsDefinition,
    approvalsDefinition,
    doubtfulFactsDefinition,
    paperEvidenceDefinition,
    outsideSumsDefinition,
    poorPagesDefinition,
    ungradedDefinition,
    promptsDefinition,
    filterTextTable,
  ])
    db.exec(statement);
  db.prepare('INSERT INTO catalogue_info VALUES (?, ?)').run('version', catalogueVersion(isPublic));
  const note = db.prepare('INSERT INTO column_notes VALUES (?, ?, ?)');
  for (const table of tables) for (const [column, text] of notesOf(table)) note.run(table.name, column, text);
  for (const view of views) note.run(view.name, '', view.note);
}

export function addIndices(db: DatabaseSync): void {
  for (const table of tables) for (const statement of indicesOf(table)) db.exec(statement);
  for (const statement of browseIndices) db.exec(statement);
}

function notesOf({ note, columns }: Table): [column: string, note: string][] {
  return [['', note], ...Object.entries(columns).map(([name, column]): [string, string] => [name, column.note])];
}
