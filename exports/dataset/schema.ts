// The schemas of a dataset's files. Every field is always there, so a reader that guesses them from a few files is right.
import * as z from 'zod';
import type { Column } from '#catalogue/tables/column.ts';
import { fieldOf, heading, lists, type Part, source } from './parts.ts';

/** Semantic version of the files' shape. */
export const datasetVersion = '2.0.0';

const sha256 = z.string().regex(/^[0-9a-f]{64}$/);
const named = z.strictObject({ id: z.string(), name: z.string() });

const evidence = z.strictObject({
  page: z
    .int()
    .positive()
    .describe("1-based page of its item's `document`, or else of the one with whose id that of the fact begins"),
  box: z.array(z.number()).length(4).nullable().describe('[x, y, width, height] in points, from the top left'),
  quote: z.string().nullable().describe("the words in that place; in a document with closed parts, the fact's own"),
});

const valueTypes = {
  text: z.string(),
  integer: z.int(),
  real: z.number(),
  flag: z.boolean(),
  date: z.string().regex(/^\d{4}-\d\d-\d\d$/),
  time: z.string(),
  json: z.array(z.string()),
} satisfies Record<Column['type'], z.ZodType>;

const linkTypes: Readonly<Record<string, z.ZodType>> = {
  people: named,
  cases: z.strictObject({ id: z.string(), number: z.string().nullable(), title: z.string() }),
};

function shapeOf({ table, columns, wording, parts = {} }: Part): Record<string, z.ZodType> {
  const fields = columns.map((name) => {
    const { type, refers, nullable, note } = table.columns[name] as Column;
    const value = linkTypes[refers ?? ''] ?? valueTypes[type];
    return [fieldOf(name), (nullable ? value.nullable() : value).describe(note)];
  });
  if (table === lists.items.table) fields.push(['document', sha256.describe('the one of `documents` that prints it')]);
  return { ...Object.fromEntries(fields), ...listsOf(parts), ...(wording && { evidence: z.array(evidence) }) };
}

const listsOf = (parts: Readonly<Record<string, Part>>): Record<string, z.ZodType> =>
  Object.fromEntries(
    Object.entries(parts).map(([name, part]) => [
      name,
      z.array(z.strictObject(shapeOf(part)).describe(part.table.note)),
    ]),
  );

const common = {
  schemaVersion: z.literal(datasetVersion),
  id: sha256.describe('the name of this file, and its id in the tables; it lasts through revisions and corrections'),
  organization: z.string().nullable().describe('one name for all its spellings'),
  body: named.nullable().describe('likewise; null if it is unknown'),
  bodies: z.array(named).describe('a joint meeting has several'),
  ...shapeOf(heading),
  documents: z.array(z.strictObject(shapeOf(source))).describe('its last version, or its extracts'),
};

const paperLink = z.strictObject({ meeting: sha256, item: z.string().nullable(), attachment: z.string().nullable() });

const change = z.strictObject({
  op: z.enum(['added', 'changed', 'removed']),
  type: z.enum(['meeting', 'paper']),
  id: sha256,
  sha256: sha256.nullable().describe('of the file; null if it was removed'),
});
export type DatasetChange = z.infer<typeof change>;

export const datasetSchemas = {
  meeting: z.strictObject({ ...common, ...listsOf(lists) }).describe('One meeting that was held.'),
  paper: z
    .strictObject({
      ...common,
      meetings: z.array(paperLink).describe('the meetings that it belongs to'),
      ...listsOf({ items: lists.items }),
      text: z.string().nullable().describe('all its text; null if a part of it is closed'),
    })
    .describe('A document that is not minutes, such as an agenda or a report.'),
  change: change.describe('One line of a file in changes/.'),
};

/** JSON Schema draft 2020-12, with no reference to another file. */
export function jsonSchemaOf(name: keyof typeof datasetSchemas): object {
  const { $schema, ...rest } = z.toJSONSchema(datasetSchemas[name], { target: 'draft-2020-12' });
  return { $schema, $id: `urn:minutebook:schema:${name}:${datasetVersion}`, ...rest };
}
