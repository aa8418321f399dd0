// Parses selected text as a heading.
import type { HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { numberMark } from '#extractors/layout/number-marks.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';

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
      : { start: titleStart, end: /[,;:]$/u.test(printed) ? end - 1 : end };
  const named = title.start < title.end ? title : ((number && openingWords(segmented, end)) ?? heading);
  return { ...named, from: heading.start, to: end, number, level };
}

/** The title of a bare number: the first sentence of the next line of text, which stays in the item's body. */
function openingWords(segmented: Segmented, offset: number): Span | null {
  const { layout, lexicon } = segmented;
  const [lead = '', words = ''] =
    /^([\s.:)–-]{0,8})(.{0,120})(?=\s|$)/u.exec(layout.text.slice(offset, layout.bodyEnd))?.slice(1) ?? [];
  const start = offset + lead.length;
  const line = { start, end: start + (words.split('\t')[0] ?? '').length };
  const [sentence] = sentencesIn(layout.text, line, lexicon);
  return sentence && markerIn(segmented, line).number === null ? { start: sentence.start, end: sentence.end } : null;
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
