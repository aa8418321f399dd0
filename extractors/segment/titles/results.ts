// Detects an outcome printed at the end of a title.
//
//   (22-37) Resolution No. 15, “Approving the Plan of the City for the Harbour.” Adopted.
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { phraseBook, startsWithPhrase } from '../../text/phrase.ts';
import { partCount } from '../../text/signs.ts';
import type { Span } from '../../text/span.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/** "GRANTED", "Adopted Item …": a bold result is not a heading. */
export const resultMatcher = perLexicon(({ language }: Lexicon) => phraseBook([[true, language.decisions.bare]]));

/** Given the sentences of a numbered block, returns the last if it is a word or two that only state the result. */
export function closingResult(folded: string, sentences: readonly Span[], lexicon: Lexicon): Span | null {
  const last = sentences.at(-1);
  if (!last || sentences.length < 2) return null;
  const said = folded.slice(last.start, last.end);
  return partCount(said) <= t.shortTitle && startsWithPhrase(resultMatcher(lexicon), said) !== null ? last : null;
}
