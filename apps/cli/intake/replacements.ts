// Tells the user which stored documents an import has replaced, and which removed ones it has brought back.
import pc from 'picocolors';
import type { Replacement, SourceChanges } from '../../../schemas/replacement.ts';
import type { ReturnedFile } from '../../../schemas/returned-file.ts';
import { counted, notice, oneLine } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

/** Also with --quiet, because the archive has the meeting twice until the user acts. */
export function showReplacements(replacements: readonly Replacement[] = []): void {
  for (const { name, replaces, earlierNames, notCarried = [] } of replacements) {
    const ids = replaces.map(short);
    const earlier = earlierNames?.map((path, at) => `${oneLine(path)} (${ids[at]})`).join(', ');
    notice(
      earlier
        ? `${oneLine(name)} replaces ${earlier}.`
        : `${oneLine(name)} is now a new document. Delete what it replaces: minutebook remove ${ids.join(' ')} --whole-file`,
    );
    for (const [document, own] of Map.groupBy(notCarried, (each) => each.document))
      notice(
        `${pc.yellow('warning')} ${counted(own.length, 'correction')} (${own.map(({ correction }) => correction).join(', ')}) did not carry over to ${oneLine(name)}. See \`minutebook corrections list ${short(document)}\`, and repeat what is still needed.`,
      );
  }
}

const short = (id: string): string => id.slice(0, shownDigits);

/** A folder that is emptied after each import would otherwise fill the screen. */
const maxNamed = 5;

export function showSourceChanges({ replacements, renamed = [], gone = [] }: SourceChanges): void {
  showReplacements(replacements);
  for (const { from, to } of renamed.slice(0, maxNamed)) notice(`${oneLine(from)} is now called ${oneLine(to)}.`);
  if (renamed.length > maxNamed) notice(`${counted(renamed.length, 'file')} in all have new names.`);
  if (gone.length === 0) return;
  const names = gone.slice(0, maxNamed).map(({ id, path }) => `${oneLine(path)} (${short(id)})`);
  notice(
    `${counted(gone.length, 'file is gone from its folder, and stays', 'files are gone from their folders, and stay')} in the archive: ${names.join(', ')}${gone.length > maxNamed ? ', …' : '.'} To erase one, run \`minutebook remove ID\`.`,
  );
}

export function showReturned(returned: readonly ReturnedFile[] = []): void {
  for (const { name, id, correction } of returned)
    notice(
      `${oneLine(name)} was removed earlier, so it is withheld from the public. Mask or close what must stay hidden, and then release it: minutebook corrections undo ${id.slice(0, shownDigits)} ${correction}`,
    );
}
