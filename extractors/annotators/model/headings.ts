// Turns an item of a model's answer into a heading annotation.

import type { HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import { textKey, withPunctuation } from '#extractors/annotations/quotes.ts';
import { headingSpan, hull, indexAfter, overlap } from '#extractors/annotations/spans.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { AnsweredItem } from '#schemas/assist/model.ts';
import { crossesHeading, findWords, type Pointers } from './pointers.ts';
import { fromModel } from './source.ts';

/** Characters between a number and its title: room for a case number. */
const numberReach = 80;
/** Characters before a number that are taken for the word for item. */
const maxKeywordLength = 16;

export function headingOf(item: AnsweredItem, segmented: Segmented, pointers: Pointers): HeadingAnnotation | null {
  const { layout, items } = segmented;
  const pointed = item.title === null ? null : pointers.resolve(item.title);
  if (!pointed) return null;
  const ruled = items.find(({ heading }) => overlap(heading, pointed) > 0);
  const isSameNumber = textKey(ruled?.number ?? '') === textKey(item.number ?? '');
  const number = item.number
    ? pointers.counted((isSameNumber && ruled?.numberSpan) || numberNear(pointed, item.number, layout))
    : null;
  const title = titleIn(layout.text, pointed, number);
  const common = { role: 'heading', number, level: item.level } as const;
  const keyOf = (span: Span): string => textKey(sliceOf(layout.text, span));
  // For a heading that is only a number, the rules take the title from the agenda.
  if (ruled && isSameNumber && (!title || keyOf(title) === keyOf(ruled.title)))
    return { ...fromModel(headingSpan(ruled)), ...common, from: ruled.heading.start };
  const start = Math.min((title ?? pointed).start, number?.start ?? Infinity);
  const blockStart = layout.blocks[indexAfter(layout.blocks, start)]?.start ?? start;
  const from = start - blockStart <= maxKeywordLength ? Math.min(start, blockStart) : start;
  return pointed.start < layout.bodyEnd
    ? { ...fromModel(title ?? openingSentence(pointed, segmented) ?? pointed), ...common, from }
    : null;
}

/** The title of an item whose heading is only a number. Undefined if the next heading follows at once. */
function openingSentence(heading: Span, segmented: Segmented): Span | undefined {
  const { layout, lexicon } = segmented;
  const next = layout.blocks[indexAfter(layout.blocks, heading.end + 1)];
  const rest = next && titleIn(layout.text, { start: Math.max(next.start, heading.end), end: next.end }, null);
  const [sentence] = rest ? sentencesIn(layout.text, rest, lexicon) : [];
  const isText = sentence && !/\d/u.test(layout.text.slice(sentence.start, sentence.start + maxKeywordLength));
  return isText && !crossesHeading(hull([heading, sentence]), segmented) ? sentence : undefined;
}

function numberNear(title: Span, number: string, layout: Layout): Span | undefined {
  const distance = ({ start, end }: Span): number => Math.max(title.start - end, 2 * (start - title.start));
  const near = { start: title.start - numberReach, end: title.end + maxKeywordLength };
  return findWords(layout, near, number).sort((a, b) => distance(a) - distance(b))[0];
}

/** Without number, bullet and closing colon. Null if nothing else is there. */
function titleIn(text: string, pointed: Span, number: Span | null): Span | null {
  let { start, end } = withPunctuation(text, pointed);
  if (number && overlap(number, pointed) > 0 && number.start - start <= maxKeywordLength) start = number.end;
  while (start < end && !/[\p{L}\p{N}\p{Pi}\p{Ps}"§]/u.test(text.charAt(start))) start++;
  while (start < end && /[\s:,]/u.test(text.charAt(end - 1))) end--;
  return start < end ? { start, end } : null;
}
