// Tells the user which stored documents an import has replaced, and which removed ones it has brought back.
import type { Replacement } from '../../../schemas/replacement.ts';
import type { ReturnedFile } from '../../../schemas/returned-file.ts';
import { notice, oneLine } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

/** Also with --quiet, because the archive has the meeting twice until the user acts. */
export function showReplacements(replacements: readonly Replacement[] = []): void {
  for (const { name, replaces } of replacements) {
    const ids = replaces.map((id) => id.slice(0, shownDigits)).join(' ');
    notice(`${oneLine(name)} is now a new document. Delete what it replaces: minutebook remove ${ids} --whole-file`);
  }
}

export function showReturned(returned: readonly ReturnedFile[] = []): void {
  for (const { name, id, correction } of returned)
    notice(
      `${oneLine(name)} was removed earlier, so it is withheld from the public. Mask or close what must stay hidden, and then release it: minutebook corrections undo ${id.slice(0, shownDigits)} ${correction}`,
    );
}
