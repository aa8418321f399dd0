// The metadata that a request may give, as multipart fields or as JSON.
import * as z from 'zod';
import { type Cell, strictValues } from '#pipeline/stages/edits/metadata/values.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';

export const dateOrder = z.enum(['dmy', 'mdy']);

export const metadataParts = z.object({
  metadata: z
    .string()
    .optional()
    .describe('a CSV or XLSX file; in an upload also a JSON object of values for all files'),
  pathPattern: z.string().optional().describe('such as {organization}/{body}/{year}/*'),
  dateOrder: dateOrder.optional(),
});

const cell = z.union([z.string(), z.number(), z.boolean(), z.null()]);
export const givenValues = z
  .object({ extra: z.record(z.string(), cell).optional() })
  .catchall(cell)
  .describe('by column header, as in a sheet; null removes a value');

type GivenValues = z.infer<typeof givenValues>;

export const entriesOf = ({ extra, ...fields }: GivenValues): [string, unknown][] =>
  Object.entries({ ...fields, ...extra });

export function valuesFrom(fields: GivenValues): Supplied {
  const cells = entriesOf(fields).map(([header, value]): Cell => [header, String(value ?? '')]);
  // A record's `supplied` can be sent back as it is: its `restricted` then only repeats `access`.
  const values = strictValues(cells.filter(([header]) => header !== 'restricted' || !fields.access));
  return fields.restricted === true ? { ...values, restricted: true } : values;
}
