// Resolves masks in the current text.
import type { Anchor } from '../../../schemas/anchor.ts';
import type { Mask } from '../../../schemas/correction.ts';
import type { MeetingRange } from '../../../schemas/input.ts';
import { resolveAnchor, wordsAt } from '../../annotations/anchor.ts';
import { hull } from '../../annotations/spans.ts';
import { merged, occurrencesIn, wholeWords } from '../../masks/occurrences.ts';
import type { Segmented } from '../../segment/model.ts';
import { isInRange } from '../../split/position.ts';
import type { Span } from '../../text/span.ts';

/** Characters between two lines of a mask that it covers too, since new OCR may find another word at a line's end. */
const maxGap = 40;

/** `isLost` if a selected line of this meeting is not found. */
export function locateMask(
  { layout, language }: Segmented,
  { quote, lines, everywhere }: Mask,
  range: MeetingRange | null,
): { spans: Span[]; isLost: boolean } {
  const locate = (anchor: Anchor): Span | null => {
    const span = resolveAnchor(layout, anchor);
    if (!span || layout.text.slice(span.start, span.end) === anchor.quote) return span;
    // An approximate match may leave out the words that were misread.
    const near = [...wordsAt(layout, anchor), ...wordsAt(layout, anchor.last)].filter(
      (word) => Math.max(word.start - span.end, span.start - word.end) <= maxGap,
    );
    return hull([span, ...near]);
  };
  const found = lines.map(({ anchor }) => locate(anchor));
  const selected = found.flatMap((span, i) => {
    const next = found[i + 1];
    if (!span) return [];
    return next && next.start >= span.end && next.start - span.end <= maxGap ? hull([span, next]) : span;
  });
  const others = everywhere
    ? [...everywhere.flatMap((anchor) => locate(anchor) ?? []), ...occurrencesIn(layout.text, [quote], language)]
    : [];
  return {
    spans: merged([...selected, ...others].map((span) => wholeWords(layout.text, span))),
    isLost: lines.some(({ at }, i) => !found[i] && (!range || isInRange(at, range))),
  };
}
