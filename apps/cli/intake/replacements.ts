// Tells the user which stored documents an import has replaced, and which removed ones it has brought back.
import pc from 'picocolors';
import type { LostItems, Replacement, SourceChanges } from '#schemas/replacement.ts';
import type { ReturnedFile } from '#schemas/returned-file.ts';
import { counted, oneLine } from '../terminal.ts';
import { lostCorrectionText, unorderedText } from '../views/news-view.ts';
import { shownDigits } from '../views/report-view.ts';

export const lostItemsText = ({ now, before }: LostItems): string =>
  `has ${now} of the ${before} items of the version before it, which is no longer counted or public.`;

/** Also with --quiet, because the user may have to act. */
function replacementLines({ name, id, replaces, earlierNames, notCarried = [], lostItems }: Replacement): string[] {
  const ids = replaces.map(short);
  const earlier = earlierNames?.map((path, at) => `${oneLine(path)} (${ids[at]})`).join(', ');
  return [
    earlier
      ? `${oneLine(name)} replaces ${earlier}.`
      : `${oneLine(name)} is now a new document. Delete what it replaces: minutebook remove ${ids.join(' ')} --whole-file`,
    ...(lostItems
      ? [
          `${pc.yellow('warning')} ${oneLine(name)} ${lostItemsText(lostItems)} To choose, run \`minutebook versions ${short(id)}\`.`,
        ]
      : []),
    ...notCarried.map(
      (each) =>
        `${pc.yellow('warning')} A correction did not carry over to ${oneLine(name)}: ${lostCorrectionText(each)}. Repeat it, or run \`minutebook versions dismiss ${short(id)} ${each.key}\`.`,
    ),
  ];
}

const short = (id: string): string => id.slice(0, shownDigits);

/** A folder that is emptied after each import would otherwise fill the screen. */
const maxNamed = 5;

export function sourceChangeLines(changes: SourceChanges): string[] {
  const { replacements = [], restored = [], renamed = [], unchecked = [], gone: all = [] } = changes;
  const gone = all.filter(({ state }) => state !== 'taken-down');
  const names = gone.slice(0, maxNamed).map(({ id, path }) => `${oneLine(path)} (${short(id)})`);
  return [
    ...replacements.flatMap(replacementLines),
    ...(changes.unordered ?? []).map((each) => `${pc.yellow('warning')} ${unorderedText(each)}`),
    ...restored.map(({ id, path, counts }) =>
      counts
        ? `Its publisher shows ${oneLine(path)} (${short(id)}) instead of the last version, so it counts now.`
        : `${pc.yellow('warning')} ${oneLine(path)} is an earlier version again, but the later one still counts. To let it count: minutebook versions order ${short(id)}`,
    ),
    unchecked.length > 0 &&
      `${pc.yellow('warning')} For a month, nobody could tell whether the publisher still shows ${counted(unchecked.length, 'file')}. \`minutebook sources\` lists them.`,
    ...renamed.slice(0, maxNamed).map(({ from, to }) => `${oneLine(from)} is now called ${oneLine(to)}.`),
    renamed.length > maxNamed && `${counted(renamed.length, 'file')} in all have new names.`,
    ...all
      .filter(({ isNew }) => isNew)
      .map(
        ({ id, path }) =>
          `${pc.yellow('warning')} Its publisher has taken down ${oneLine(path)}, so it is not public until it returns or is approved: minutebook corrections clear ${short(id)}`,
      ),
    gone.length > 0 &&
      `${counted(gone.length, 'file is gone from its folder, and stays', 'files are gone from their folders, and stay')} in the archive: ${names.join(', ')}${gone.length > maxNamed ? ', …' : '.'} To erase one, run \`minutebook remove ID\`.`,
  ].filter((line) => line !== false);
}

export const returnedLines = (returned: readonly ReturnedFile[] = []): string[] =>
  returned.map(
    ({ name, id, correction }) =>
      `${oneLine(name)} was removed earlier, so it is withheld from the public. Mask or close what must stay hidden, and then release it: minutebook corrections undo ${short(id)} ${correction}`,
  );
