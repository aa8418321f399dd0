// Detects the line in which an agenda system prints the result of a matter.
//
//   approved.        referred to the Finance Committee        This Ordinance was held in committee.
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { listMatcher, startsWithPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { voteMatchers } from '../votes/matchers.ts';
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

/** Where a labelled result starts in a span, whose end may cut it off: "Lease of the shed ~RESULT: ADOPTED [UNANIMOUS]~". */
export function resultFieldIn({ start, end }: Span, segmented: Segmented): number | undefined {
  const { folded, lexicon } = segmented;
  const colons = [...folded.slice(start, end + 2).matchAll(/(?<!\p{L})(?:(\p{L}{1,30}) )?(\p{L}{1,30}) ?:\s/gu)];
  for (const { 0: field, 1: first = '', 2: last = '', index } of colons) {
    const label = [`${first} ${last}`, last].find(
      (each) => labelRole(each, lexicon) === 'decision' || wholeIn(voteMatchers(lexicon).headings, each),
    );
    const from = start + index + field.length;
    const [value = ''] = folded.slice(from, from + maxLength).split(/[\n\t[(.,]/u);
    if (label && /\p{L}/u.test(value) && lacksSubject(value, lexicon))
      return start + index + field.indexOf(label.trim());
  }
  return undefined;
}
