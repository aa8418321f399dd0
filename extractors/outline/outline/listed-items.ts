// Takes the items from the outline that the document gives of itself, if that is an outline of its items.
import { type Block, firstLine } from '#extractors/layout/model.ts';
import { bookmarkedEntries, confirmedContents, opensPage } from '#extractors/layout/outline/outline.ts';
import { overlaps, type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { Candidate } from '../headings/heading.ts';
import { namesSession } from '../headings/item-references.ts';
import { compareProminence } from '../headings/prominence.ts';
import type { ItemHeading } from '../items.ts';
import type { SourceText } from '../model.ts';
import { hasDecisionCue } from './decision-cues.ts';
import { isItemLabel } from './labelled-items.ts';
import { type Entry, levelsOf, markAt } from './listed-entries.ts';
import { unlistedLevels } from './unlisted-headings.ts';

/** Before calibration. */
const confidence = 0.998;
/** The share of the entries that has a trait of the whole list. */
const mostEntries = 0.8;
/** Entries of a list that has neither numbers, labels nor pages of its own. Fewer may be the lines of the title. */
const minPlainEntries = 3;

/** In printed order, or empty. `candidates` supply the numbers of headings, and `guessed` is the outline by type and numbers. */
export function listedItems(
  source: SourceText,
  candidates: readonly Candidate[],
  guessed: readonly ItemHeading[],
): ItemHeading[] {
  const { layout } = source;
  for (const read of [confirmedContents, bookmarkedEntries])
    for (const entries of levelsOf(read(layout), source)) {
      const headings = entries.map((entry, i) => {
        const next = entry.start ?? entries.find(({ start }, k) => k > i && start !== null)?.start;
        return (
          printedHeading(entry, source, candidates) ?? unprintedHeading(entry, next ? next - 1 : layout.bodyEnd, source)
        );
      });
      if (areItems(entries, headings, guessed, source)) return headings;
    }
  return [];
}

/** A word processor lists whatever has a heading's style: the title, some of the items, an agenda, or a stray sentence. */
function areItems(
  entries: readonly Entry[],
  headings: readonly ItemHeading[],
  guessed: readonly ItemHeading[],
  source: SourceText,
): boolean {
  const { layout } = source;
  const blocksIn = (span: Span): Block[] => layout.blocks.filter((block) => overlaps(block, span));
  // What was decided above the list shows that it belongs to a paper that is bound in. A column of it may be headed "Decision".
  const front = blocksIn({ start: 0, end: headings[0]?.start ?? 0 });
  const listTable = front.find(({ contents }) => contents)?.cell?.table ?? -1;
  if (front.some((block) => block.cell?.table !== listTable && hasDecisionCue(source, block))) return false;
  const top = entries.filter(({ depth }) => depth === 1);
  const most = (test: (entry: Entry, i: number) => unknown): boolean =>
    top.filter(test).length >= mostEntries * top.length;
  const textOf = ({ printed, start }: Entry, i: number): Block[] =>
    blocksIn({ start: (printed?.end ?? start ?? 0) + 1, end: top[i + 1]?.start ?? layout.bodyEnd });
  if (most(({ row, printed }) => row && (!printed || opensPage(printed.line, layout)))) return true;
  const [first] = top.flatMap(({ printed }) => printed?.line ?? []);
  const areAlike = most(({ printed }) => first && printed && compareProminence(printed.line, first) === 0);
  if (!areAlike || 2 * top.filter((each, i) => textOf(each, i).length > 0).length <= top.length) return false;
  const passedOver = [...unlistedLevels(guessed, headings, source).keys()].filter(({ level }) => level === 1).length;
  const isLabelled = most((each, i) => textOf(each, i).some((block) => isItemLabel(source, block)));
  if (isLabelled && top.length > 1) return 2 * passedOver <= top.length;
  // The numbers of plain minutes show their items better than their bookmarks do.
  if (most(({ mark }) => mark)) return (isLabelled || most(({ row }) => row)) && 2 * passedOver <= top.length;
  return top.length >= minPlainEntries && passedOver === 0 && front.length > 0;
}

function printedHeading(entry: Entry, source: SourceText, candidates: readonly Candidate[]): ItemHeading | null {
  const { printed, row, start, depth } = entry;
  if (!printed || start === null) return null;
  const { text } = source.layout;
  const line = { start: printed.from, end: printed.end };
  const found = candidates.find(({ title, mark }) => mark && overlaps(title, printed));
  const mark = markAt(line, source);
  const own = mark && { start: line.start + mark.numberStart, end: line.start + mark.numberEnd };
  const marked = found?.number ?? own;
  // "2nd reading of the budget" has no number where the other entries have none.
  const numberSpan = marked && (!row || entry.mark || marked.end <= printed.start) ? marked : null;
  const from = numberSpan ? (found?.title.start ?? line.start + (mark?.end ?? 0)) : line.start;
  const heading = { start: numberSpan && found ? found.heading.start : line.start, end: line.end };
  const title = trimmed(text, {
    start: Math.max(line.start, from),
    end: line.end - Number(text[line.end - 1] === ':'),
  });
  const number = numberSpan ? sliceOf(text, numberSpan).replaceAll(/\s/gu, '') : (entry.mark?.text ?? null);
  const above = lineAbove(heading.start, source.layout.blocks, source);
  return {
    start: Math.min(start, above),
    number,
    numberSpan,
    title,
    heading,
    level: depth,
    confidence,
    isListed: true,
  };
}

/** The name of a session, such as "Closed agenda", belongs to the item below it. */
function lineAbove(offset: number, blocks: readonly Block[], { folded, lexicon }: SourceText): number {
  const [above, own] = [blocks.findLast(({ end }) => end <= offset), blocks.find(({ end }) => end > offset)];
  const isOnPage = above && own && firstLine(above).page === firstLine(own).page && !above.contents;
  return isOnPage && namesSession(sliceOf(folded, above), lexicon) ? above.start : offset;
}

/** Its title is its row of the contents. Its heading is the line break at `at`, or empty if it has no text. */
function unprintedHeading({ row, mark, start, depth }: Entry, at: number, { layout }: SourceText): ItemHeading {
  const { title = { start: at, end: at }, lead } = row ?? {};
  return {
    start: at,
    number: mark?.text ?? null,
    numberSpan: null,
    title: trimmed(layout.text, { start: title.start + (lead ? 0 : (mark?.end ?? 0)), end: title.end }),
    heading: { start: at, end: start ?? at },
    level: depth,
    confidence,
    isListed: true,
  };
}
