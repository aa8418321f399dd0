// Parses selected text as a heading.
import type { HeadingAnnotation } from '../../annotations/annotation.ts';
import type { Segmented } from '../../segment/model.ts';
import { numberMark } from '../../segment/numbering/marks.ts';
import { linesIn, type Span } from '../../text/span.ts';

type Heading = Pick<HeadingAnnotation, 'start' | 'end' | 'from' | 'to' | 'number' | 'level'>;

/** The selection may include or leave out the number or bullet before the title. */
export function headingAt(segmented: Segmented, selection: Span, knownTitle?: string): Heading {
  const { layout } = segmented;
  const { end } = selection;
  const lineStart = linesIn(layout, selection)[0]?.words[0]?.start ?? selection.start;
  const isAfterMarker = markerIn(segmented, { start: lineStart, end }).titleStart >= selection.start;
  const heading = { start: isAfterMarker ? lineStart : selection.start, end };
  const { number, level, titleStart } = markerIn(segmented, heading);
  const printed = layout.text.slice(heading.start, end);
  const known = knownTitle ? heading.start + printed.indexOf(knownTitle) : -1;
  const title =
    knownTitle && known >= heading.start
      ? { start: known, end: known + knownTitle.length }
      : { start: titleStart, end: printed.endsWith(':') ? end - 1 : end };
  return { ...(title.start < title.end ? title : heading), from: heading.start, to: end, number, level };
}

function markerIn(
  { layout, folded, lexicon }: Segmented,
  { start, end }: Span,
): { number: Span | null; level: number; titleStart: number } {
  const found = numberMark(folded.slice(start, end), lexicon, layout.text.slice(start, end));
  // Without punctuation, a letter is a word: "A new roof", "I gang".
  const mark = found && (found.close !== '' || found.word !== '' || /\d/u.test(found.text)) ? found : null;
  const after = start + (mark?.end ?? 0);
  const bullet = /^[^\p{L}\p{N}\p{Sc}"“”„«([¿¡]{0,8}/u.exec(layout.text.slice(after, end))?.[0] ?? '';
  return {
    number: mark && { start: start + mark.numberStart, end: start + mark.numberEnd },
    level: mark?.numeral === 'arabic' && mark.value.length > 1 ? 2 : 1,
    titleStart: after + bullet.length,
  };
}
