// Divides a text into passages of bounded size.
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';
import { exportLimits } from '../limits.ts';

const { min, max } = exportLimits.passageCharacters;

/** The spans cover all of the text but the spaces between them. `sections` are the offsets at which one starts. */
export function passageSpans(text: string, sections: readonly number[], language: string): Span[] {
  const boundaries = text.length > max ? [sections, paragraphStarts(text), sentenceStarts(text, language)] : [];
  const spans: Span[] = [];
  for (let start = 0; start < text.length;) {
    const end = text.length - start > max ? cutAfter(text, start, boundaries) : text.length;
    if (/\S/u.test(text.slice(start, end))) spans.push(trimmed(text, { start, end }));
    start = end;
  }
  return spans;
}

const paragraphStarts = (text: string): number[] => Array.from(text.matchAll(/\n/gu), ({ index }) => index);

const sentenceStarts = (text: string, language: string): number[] =>
  sentencesIn(text, { start: 0, end: text.length }, lexiconFor(language)).map(({ start }) => start);

/** Takes the best kind of boundary that leaves no short passage on either side. `boundaries` has the best first. */
function cutAfter(text: string, start: number, boundaries: readonly (readonly number[])[]): number {
  const limit = start + max;
  const lastUpTo = (end: number): number[] => boundaries.map((list) => list.findLast((at) => at <= end) ?? start);
  const balanced = lastUpTo(Math.min(limit, text.length - min)).find((at) => at >= start + min);
  if (balanced !== undefined) return balanced;
  const last = Math.max(...lastUpTo(limit));
  if (last > start) return last;
  const space = text.lastIndexOf(' ', limit);
  if (space > start) return space;
  const splitsCharacter = (text.codePointAt(limit - 1) ?? 0) > 0xffff;
  return splitsCharacter ? limit - 1 : limit;
}
