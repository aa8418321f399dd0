// Serialises a record or failure canonically: keys in schema order, two-space indent, final newline.
import type * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';

/**
 * Validates and serialises a value. The output does not depend on the order in which its keys were set, because zod
 * returns them in schema order.
 *
 * Throws `invalid_output` for an invalid value, which is a bug in minutebook.
 */
export function canonicalJson(schema: z.ZodType, value: unknown): string {
  const checked = schema.safeParse(value);
  if (checked.success) return `${JSON.stringify(checked.data, null, 2)}\n`;
  const first = checked.error.issues[0];
  const place = `/${(first?.path ?? []).join('/')}`;
  throw new MinutebookError('invalid_output', `A result does not fit its schema at ${place}: ${first?.message ?? ''}`, {
    cause: checked.error,
  });
}
