// Restores the text as OCR read it, so that a corrected spelling cannot take a name out of a mask's reach.
import type { Layout } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';

export interface UncorrectedText {
  readonly text: string;
  /** The place in the layout's text of a span of this text. A corrected word is taken whole. */
  placeOf(span: Span): Span;
}

/** Null if no word was corrected. */
export function uncorrectedText(layout: Layout): UncorrectedText | null {
  const corrected = layout.lines
    .flatMap(({ words }) => words.filter(({ word }) => word.readAs !== undefined && word.corrected === undefined))
    .sort((one, other) => one.start - other.start);
  if (corrected.length === 0) return null;
  let [text, copied] = ['', 0];
  const places = corrected.map(({ word, start, end }) => {
    text += layout.text.slice(copied, start);
    const from = text.length;
    // The text lacks the hyphen of a word that is broken at the end of a line.
    text += end - start < word.text.length ? word.readAs?.slice(0, end - start - word.text.length) : word.readAs;
    copied = end;
    return { from, to: text.length, start, end };
  });
  const offsetOf = (at: number, edge: keyof Span): number => {
    const place = places.findLast(({ from }) => (edge === 'start' ? from <= at : from < at));
    if (!place) return at;
    return at < place.to ? place[edge] : place.end + at - place.to;
  };
  return {
    text: text + layout.text.slice(copied),
    placeOf: ({ start, end }) => ({ start: offsetOf(start, 'start'), end: offsetOf(end, 'end') }),
  };
}
