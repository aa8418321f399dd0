// Generates docs/catalogue.md: `node catalogue/documentation.ts --write`.
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import {
  type Column,
  column,
  confidence,
  confirmedBy,
  link,
  owner,
  partyKey,
  place,
  places,
  type Table,
} from './tables/column.ts';
import { linkTables, recordTables, views } from './tables/tables.ts';

const folder = path.join(import.meta.dirname, '..', 'docs');
const file = path.join(folder, 'catalogue.md');

/** The introduction: what the catalogue is, how people are linked, how a search works. */
const prefaceFile = path.join(import.meta.dirname, 'preface.md');

/** Described once, and only named in the tables that have them with the same type and description. */
const common: Table['columns'] = {
  document: owner('documents', 'the document'),
  meeting: owner('meetings', 'the meeting'),
  item: owner('items', 'the item'),
  decision: owner('decisions', 'the decision'),
  position: column('integer', '1, 2, … in printed order'),
  person: link('people', 'the linked person in `people`'),
  party_key: partyKey,
  confidence,
  confirmed_by: confirmedBy,
  ...place,
  places,
};

/** The page: the preface, then every table with its columns, then the views. */
export async function catalogueDocumentation(): Promise<string> {
  const preface = (await readFile(prefaceFile, 'utf8')).trimEnd();
  return `${[
    preface,
    '## Common columns',
    "In the tables on this page, a type that ends in `?` can be null, and the type →`items` means the id of a row in `items`. An *example id* shows how a table's ids are made: the id of the document, item, decision or vote, then a running number or the id in the record. Each table says what one row describes, and names which of these common columns it has:",
    columnsText(Object.entries(common)),
    '## Record tables',
    'These tables hold the [facts that were read](record.md) from each meeting.',
    ...recordTables.map(tableText),
    '## Link tables',
    'These tables hold what minutebook has [worked out across meetings](questions.md#how-records-are-linked), such as which names mean the same person.',
    ...linkTables.map(tableText),
    '## Views',
    viewsText(),
  ].join('\n\n')}\n`;
}

function tableText({ name, note, columns }: Table): string {
  const example = /^\w+ id and (?:running number|id in the record): (`.+`)$/u.exec(columns.id?.note ?? '')?.[1];
  const entries = Object.entries(columns).filter(([key]) => key !== 'id' || example === undefined);
  const { own = [], shared = [] } = Object.groupBy(entries, ([key, described]) =>
    isDeepStrictEqual(common[key], described) ? 'shared' : 'own',
  );
  const names = shared.map(([key]) => `\`${key}\``).join(', ');
  const sentences = [note, example && `Example \`id\`: ${example}.`, names && `Common columns: ${names}.`];
  return [`### ${name}`, sentences.filter(Boolean).join(' '), columnsText(own)].join('\n\n');
}

/** Columns with the same type and description share a row. */
function columnsText(columns: readonly (readonly [string, Column])[]): string {
  const alike = Map.groupBy(columns, ([, described]) => `${typeText(described)} | ${described.note}`);
  const rows = [...alike].map(([text, group]) => `| ${group.map(([name]) => `\`${name}\``).join(', ')} | ${text} |`);
  return ['| column | type | meaning |', '|---|---|---|', ...rows].join('\n');
}

function typeText({ type, nullable, refers }: Column): string {
  const target = refers === null ? type : `→\`${refers}\``;
  return nullable ? `${target}?` : target;
}

function viewsText(): string {
  const rows = views.map(({ name, note }) => `| \`${name}\` | ${note} |`);
  return ['| view | contents |', '|---|---|', ...rows].join('\n');
}

if (import.meta.main) {
  const wanted = await catalogueDocumentation();
  if (process.argv.includes('--write')) await writeFile(file, wanted);
  else if ((await readFile(file, 'utf8')) !== wanted) process.exitCode = 1;
}
