// Joins titles and item numbers into headings.

import type { HeadingAnnotation } from '../../annotations/annotation.ts';
import { headingSpan, indexAfter } from '../../annotations/spans.ts';
import type { Layout } from '../../layout/model.ts';
import { bestValue } from '../../sources/tagger/decode/candidates.ts';
import { accepted, sameVerdict, sourced, type Tagging } from '../../sources/tagger/decode/choice.ts';
import { listEntries } from '../../sources/tagger/features/lists.ts';
import { attributes } from '../../sources/tagger/labels.ts';
import { isSentence } from '../../sources/tagger/tokens.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { constrained, type Reading, type Resolved } from '../constraints.ts';
import { marginHeads } from './margin-headings.ts';

/** Characters between a number and its title: room for a case number. */
const numberReach = 60;
/** Characters between the marker of a list entry and its text. */
const maxMarkGap = 2;
/** Characters at the start of a paragraph that are taken for a bullet or the word for item. */
const maxKeywordLength = 16;

export function resolveHeadings(tagging: Tagging): Resolved<HeadingAnnotation> {
  return constrained(proposedHeadings(tagging), { sentenceIsText, marginHeads }, tagging);
}

function proposedHeadings(tagging: Tagging): Reading<HeadingAnnotation>[] {
  const { items, layout } = tagging.rules.segmented;
  const ruled = new Map(items.map((item) => [headingSpan(item).start, item]));
  const numbers = accepted(tagging, 'itemNumber');
  const titles = accepted(tagging, 'heading').filter(({ start, end }) =>
    /[\p{L}\p{N}]/u.test(layout.text.slice(start, end)),
  );
  return titles.map((title, i): Reading<HeadingAnnotation> => {
    const level = Number(bestValue(attributes.level.values, title.values.level).value);
    const item = ruled.get(sameVerdict(title)?.entry.start ?? -1);
    const previous = titles[i - 1]?.end ?? 0;
    if (item && item.heading.start >= previous && headingSpan(item).end <= (titles[i + 1]?.start ?? Infinity))
      return {
        ...sourced(title, headingSpan(item)),
        candidate: title,
        role: 'heading',
        from: item.heading.start,
        number: item.numberSpan,
        level,
      };
    const before = numbers[indexAfter(numbers, title.start) - 1];
    const isOwn = before && before.start >= Math.max(previous, title.start - numberReach);
    const number = isOwn ? { start: before.start, end: before.end } : listNumber(title, previous, tagging);
    const from = Math.max(previous, headingStart(number ?? title, layout));
    return {
      ...sourced(title, withoutColon(title, layout.text)),
      candidate: title,
      role: 'heading',
      from,
      number,
      level,
    };
  });
}

/** In unnumbered minutes a sentence may open an item. Among numbered items it is the text of one. */
function sentenceIsText(
  headings: readonly Reading<HeadingAnnotation>[],
  { rules }: Tagging,
): Reading<HeadingAnnotation>[] {
  const { layout } = rules.segmented;
  const lastNumbered = headings.findLastIndex(({ number }) => number);
  const firstNumbered = headings.findIndex(({ number }) => number);
  return headings.filter((heading, i) => {
    const previous = headings[i - 1];
    if (heading.number || heading.candidate?.agreement !== 0 || !isSentence(sliceOf(layout.text, heading))) return true;
    const opensItem = previous?.number && heading.from - previous.end <= maxMarkGap;
    return !opensItem && !(firstNumbered < i && i < lastNumbered);
  });
}

/** The number of the list entry that the title opens, if the title above is not in that entry. */
function listNumber(title: Span, previous: number, { rules: { segmented } }: Tagging): Span | null {
  const entries = listEntries(segmented);
  const at = indexAfter(entries, title.start);
  const entry = [entries[at], entries[at - 1]].find(
    (each) => each && each.start >= previous && Math.abs(title.start - each.start - each.mark.end) <= maxMarkGap,
  );
  const number = entry && { start: entry.start + entry.mark.numberStart, end: entry.start + entry.mark.numberEnd };
  return number && entry.list.length > 1 && number.end <= title.start ? number : null;
}

function headingStart({ start }: Span, { blocks }: Layout): number {
  const paragraph = blocks[indexAfter(blocks, start)]?.start ?? start;
  return start - paragraph <= maxKeywordLength ? Math.min(start, paragraph) : start;
}

/** Also without a bullet or dash at either end. */
function withoutColon({ start, end }: Span, text: string): Span {
  const title = text.slice(start, end);
  const [lead = '', trail = ''] = [/^[\s:.,)•●*–—-]{1,6}/u.exec(title)?.[0], /[\s:,–—-]{1,6}$/u.exec(title)?.[0]];
  return { start: start + lead.length, end: end - trail.length };
}
