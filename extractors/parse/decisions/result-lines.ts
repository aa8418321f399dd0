// Detects the line in which an agenda system prints the result of a matter.
//
//   approved.        referred to the Finance Committee        This Ordinance was held in committee.
import { perLexicon } from '../../languages/lexicon.ts';
import type { Segmented } from '../../outline/model.ts';
import { listMatcher, startsWithPhrase } from '../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { decisionMatchers } from './matchers.ts';
import { lacksSubject } from './subjectless.ts';

/** Characters, with room for a committee and a date. */
const maxLength = 160;

const formulas = perLexicon(({ language }) => listMatcher(language.results.resultLines ?? []));

export function isResultLine(span: Span, { folded, lexicon }: Segmented): boolean {
  if (span.end - span.start > maxLength) return false;
  const words = sliceOf(folded, span);
  if (startsWithPhrase(formulas(lexicon), words)) return true;
  const isBare = !/[:\d]/u.test(words) && startsWithPhrase(decisionMatchers(lexicon).bare, words) !== null;
  return isBare && lacksSubject(words, lexicon);
}
