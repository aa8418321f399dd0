// Repairs small departures from the schema, which occur where a server does not enforce it. No value is guessed.
import * as z from 'zod';

interface Tally {
  objects: number;
  /** Values that could not be kept. */
  lost: number;
}

/** An answer that loses more than one value, and one for so many of its objects, follows another schema. */
const objectsPerLoss = 10;
/** The options of our enumerations that claim nothing. */
const neutralOptions: readonly unknown[] = ['unknown', 'other', 'body'];
/** As a pointer it matches nothing, so a closure with it still withholds its item. In a transcription it marks a gap. */
const unreadable = '[?]';

/** Undefined if too much would be lost. */
export function repaired(value: Record<string, unknown>, schema: z.ZodObject): unknown {
  const { data } = schema.safeParse(value);
  if (data) return data;
  const required = Object.keys(schema.shape).filter((name) => !(schema.shape[name] instanceof z.ZodOptional));
  if (2 * required.filter((name) => name in value).length < required.length) return undefined;
  const tally = { objects: 0, lost: 0 };
  const fitted = conform(value, schema, tally);
  return tally.lost <= 1 + tally.objects / objectsPerLoss ? schema.safeParse(fitted).data : undefined;
}

/** Ignores case and separators, so "Vice chair" is "vice-chair" and "start_time" is "startTime". */
const spelling = (value: unknown): string =>
  JSON.stringify(value ?? '')
    .toLowerCase()
    .replace(/["\s_-]/g, '');

/** Undefined if the value does not fit. */
function conform(value: unknown, schema: z.core.SomeType, tally: Tally): unknown {
  const lost = (replacement?: unknown): unknown => {
    tally.lost += 1;
    return replacement;
  };
  if (schema instanceof z.ZodOptional) {
    // The prompt asks for null where nothing is printed, as for a topic or a majority.
    const isAbsent = value === undefined || (value === null && schema.unwrap() instanceof z.ZodEnum);
    return isAbsent ? undefined : conform(value, schema.unwrap(), tally);
  }
  if (schema instanceof z.ZodNullable) {
    const isEmpty = value === false || ['', '[]', 'null'].includes(spelling(value));
    const fitted = isEmpty ? null : conform(value, schema.unwrap(), tally);
    return Number.isNaN(fitted) ? null : (fitted ?? null);
  }
  if (schema instanceof z.ZodArray)
    return [value ?? []].flat().flatMap((element) => conform(element, schema.element, tally) ?? []);
  if (Array.isArray(value) && value.length === 1) return conform(value[0], schema, tally);
  if (schema instanceof z.ZodObject)
    return typeof (value ?? {}) === 'object' && !Array.isArray(value)
      ? conformObject(value ?? {}, schema, tally)
      : lost();
  if (schema instanceof z.ZodString)
    return typeof value === 'string' || typeof value === 'number' ? String(value) : lost(unreadable);
  const number = /^-?\d+(?:\.\d+)?$/.test(String(value)) ? Number(value) : undefined;
  // NaN makes the whole answer invalid. Otherwise a page would lose a line without a trace.
  if (schema instanceof z.ZodNumber) return number ?? lost(NaN);
  if (schema instanceof z.ZodLiteral) {
    // An item is never dropped, as it may be closed. Level 3 is a sub-item.
    const options = [...schema.values].map(Number);
    return (
      options.findLast((option) => number !== undefined && option <= number && number < option + 5) ?? lost(options[0])
    );
  }
  if (!(schema instanceof z.ZodEnum)) return value;
  const options: readonly unknown[] = schema.options;
  return (
    options.find((option) => spelling(option) === spelling(value)) ??
    lost(options.find((option) => neutralOptions.includes(option)))
  );
}

function conformObject(value: object, { shape }: z.ZodObject, tally: Tally): object | undefined {
  tally.objects += 1;
  const given = new Map(Object.entries(value).map(([name, field]) => [spelling(name), field]));
  const names = Object.keys(shape);
  // A field that is left out is empty, unless its value may stand under another name.
  const matched = names.filter((name) => given.has(spelling(name))).length;
  tally.lost += Math.min(names.length, given.size) - matched;
  const fields = names.map((name) => [name, conform(given.get(spelling(name)), shape[name], tally)] as const);
  const isWhole = fields.every(([name, field]) => field !== undefined || shape[name] instanceof z.ZodOptional);
  return isWhole ? Object.fromEntries(fields.filter(([, field]) => field !== undefined)) : undefined;
}
