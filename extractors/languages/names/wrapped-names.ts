// Tells a line break within a name from one between two names, in text that a reviewer has selected.
//
//   Present: Ann Holm, Bo Ek, Cora          Ann Holm
//   Tennant, Dev Marlow                     Bo Ek
import type { Span } from '#extractors/text/span.ts';

/** Characters. A shorter line had room for more words, so it was ended on purpose. */
const minFullLine = 50;
const separator = /[,;:&\t]| \p{Ll}{1,3} /u;

const lineBefore = (text: string, at: number): string => text.slice(text.lastIndexOf('\n', at - 1) + 1, at);
const isOneWord = (entry: string): boolean => /^\p{L}[\p{L}.'’-]{0,40}(?: ?\(.{0,80})?$/u.test(entry.trim());

/** True if a comma or a lowercase word precedes the offset, as in a sentence or a list that runs on. */
export const isInRunningText = (text: string, at: number): boolean =>
  /(?:[,;&]| \p{Ll}{1,30}) $/u.test(text.slice(Math.max(0, at - 32), at));

/** The selected text, with a space for each line break that lies within a name. */
export function unwrapped(text: string, { start, end }: Span): string {
  const selected = text.slice(start, end);
  const entries = selected.split('\n').flatMap((line) => line.split(separator));
  return selected.replaceAll(/(?<=[\p{L}.-])\n(?=\p{L})/gu, (lineBreak, at: number) => {
    const line = lineBefore(text, start + at);
    const [nextLine = ''] = selected.slice(at + 1).split('\n', 1);
    const halves = [lineBefore(selected, at).split(separator).at(-1) ?? '', nextLine.split(separator)[0] ?? ''];
    const lone = halves.filter(isOneWord).length;
    const runsOn = separator.test(line);
    const hasFullNames = 2 * (entries.filter(isOneWord).length - lone) < entries.length - 2;
    const isOneName = lone > 0 ? lone === 1 || runsOn : isInRunningText(text, start) && line.length >= minFullLine;
    const isWithin = entries.length === 2 ? isOneName : lone > 0 && runsOn && hasFullNames;
    const isLabel = nextLine.startsWith(`${halves[1]}:`);
    return !isLabel && (isWithin || /\p{L}-$/u.test(line)) ? ' ' : lineBreak;
  });
}
