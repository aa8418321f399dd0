// Finds the words in which two versions of a meeting differ. It quotes only what the public may see of them.
import { diffArrays } from 'diff';
import { hull, overlapIndex } from '#extractors/annotations/spans.ts';
import { lineSpan } from '#extractors/privacy/publication/open-lines.ts';
import { runsOf } from '#extractors/text/runs.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { followInOrder, type TextWord, wordsIn } from '#extractors/text/word-changes.ts';
import type { PublicPages } from './document.ts';

export interface Removal {
  /** Its place in the later text. */
  readonly at: number;
  /** With its masks applied. */
  readonly text: string;
  /** It began and ended a paragraph, and nothing replaces it. */
  readonly isParagraph: boolean;
}

export interface Differences {
  readonly added: readonly Span[];
  readonly removed: readonly Removal[];
}

/** The time grows with the square of this. Versions that differ in more words are shown whole. */
const maxEditLength = 4_000;

/** The whole texts are compared, so that hiding a word is no difference. */
export function differencesOf(earlier: PublicPages, later: PublicPages): Differences {
  const [before, now] = [comparedWords(earlier), comparedWords(later)];
  const openAt = overlapIndex(Array.from(earlier.open.lines, lineSpan));
  const breaksAt = (index: number): boolean => {
    const [last, next] = [before[index - 1], before[index]];
    return !last || !next || /[\n\f]/u.test(earlier.masked.slice(last.end, next.start));
  };
  const [added, removed]: [Span[], Removal[]] = [[], []];
  for (const { from, to, start, end } of hunksOf(keysOf(before), keysOf(now))) {
    const [lost, gained] = [before.slice(from, to), now.slice(start, end)];
    if (followInOrder(keysOf(lost), keysOf(gained)) && followInOrder(keysOf(gained), keysOf(lost))) continue;
    if (gained.length > 0) added.push(hull(gained));
    const isOpen = (word: Span): boolean => openAt(word).length > 0;
    const passages = runsOf(lost, (one, next) => isOpen(one) === isOpen(next)).filter((run) => run.every(isOpen));
    const endsParagraph = gained.length === 0 && breaksAt(to);
    const text = passages.map((run) => sliceOf(earlier.masked, hull(run))).join(' … ');
    const at = (endsParagraph ? now[start - 1]?.end : now[start]?.start) ?? 0;
    if (text) removed.push({ at, text: text.replaceAll('\f', '\n'), isParagraph: endsParagraph && breaksAt(from) });
  }
  return { added, removed };
}

const keysOf = (words: readonly TextWord[]): string[] => words.map(({ key }) => key);

/** Without page numbers, and with each running header once. */
function comparedWords({ layout }: PublicPages): TextWord[] {
  const margins = layout.furniture.filter(({ kind }) => kind !== 'page-number');
  const distinct = Map.groupBy(margins, ({ kind, line }) =>
    kind === 'running-line' ? line.text.replaceAll(/\d/gu, '') : line,
  );
  const marginAt = overlapIndex([...distinct.values()].flatMap(([first]) => (first ? lineSpan(first.line) : [])));
  return wordsIn(layout.text).filter((word) => word.start < layout.bodyEnd || marginAt(word).length > 0);
}

/** The words of `before` between `from` and `to` have become those of `now` between `start` and `end`. */
type Hunk = Record<'from' | 'to' | 'start' | 'end', number>;

function hunksOf(before: string[], now: string[]): Hunk[] {
  const changes = diffArrays(before, now, { maxEditLength });
  if (!changes) return [{ from: 0, to: before.length, start: 0, end: now.length }];
  let hunk: Hunk = { from: 0, to: 0, start: 0, end: 0 };
  const hunks = [hunk];
  for (const { added, removed, count } of changes)
    if (added) hunk.end += count;
    else if (removed) hunk.to += count;
    else {
      hunk = { from: hunk.to + count, to: hunk.to + count, start: hunk.end + count, end: hunk.end + count };
      hunks.push(hunk);
    }
  return hunks;
}
