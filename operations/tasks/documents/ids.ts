// How the input of a task names a document.
import * as z from 'zod';

export const documentId = z
  .string()
  .regex(/^[0-9a-f]{64}$/)
  .describe('SHA-256 of the bytes');

export const byId = z.strictObject({ id: documentId });

/** The id, or a unique start of it. */
export const byPrefix = z.strictObject({ id: z.string() });
