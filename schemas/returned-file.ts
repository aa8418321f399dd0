// Tells that an imported file had been removed, and is withheld from the public until a person releases it.
import * as z from 'zod';

export const returnedFile = z.strictObject({
  name: z.string().describe('name of the imported file or folder'),
  id: z.string(),
  correction: z.int().describe('the number of the correction that withholds it; undo that to release it'),
});
export type ReturnedFile = z.infer<typeof returnedFile>;
