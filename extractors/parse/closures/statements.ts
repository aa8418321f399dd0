// Splits text into sentences without cutting an abbreviated citation: "Unnt. Off. jf. offl. § 13".
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';

const endsInAbbreviation = /(?<!\p{L})\p{L}{1,5}\. $/u;
/** A section sign, a number or another abbreviation. */
const continuesCitation = /^(?:[§\d]|\p{L}{1,4}\.)/u;
/** Characters on each side of a sentence's start that these patterns need. */
const reach = 8;

export function statementsIn(text: string, span: Span, lexicon: Lexicon): Span[] {
  const statements: Span[] = [];
  for (const { start, end } of sentencesIn(text, span, lexicon)) {
    const continues =
      endsInAbbreviation.test(text.slice(Math.max(0, start - reach), start)) &&
      continuesCitation.test(text.slice(start, start + reach));
    statements.push({ start: (continues ? statements.pop()?.start : undefined) ?? start, end });
  }
  return statements;
}
