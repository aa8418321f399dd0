// Turns the suggestion for a person into edits. The app and the CLI share it.
import type { Edit } from '#schemas/edits/correction.ts';
import type { PersonToProtect } from '#schemas/edits/masks.ts';

/** The edits that protect a person. Send them in one request, so that they are saved and undone together. */
export function masksFor({ parts }: Pick<PersonToProtect, 'parts'>): Edit[] {
  return parts.map(({ selection, everywhere }) => ({ op: 'mask', selection, everywhere }));
}
