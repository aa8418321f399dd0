// Parses and validates JSON that was read from a store.
import type * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';

/** Throws `store_corrupt` if the bytes do not match the schema. Records and failures go through the repository. */
export function parseStored<Content>(schema: z.ZodType<Content>, bytes: Uint8Array, name: string): Content {
  try {
    return schema.parse(JSON.parse(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString()));
  } catch (error) {
    throw new MinutebookError('store_corrupt', `${name} does not match its schema.`, { cause: error });
  }
}
