// Ranks the names in the sentence of a recommended or decided sum. `npm run train:sums` fits the weights.
import { overlaps, type Span } from '#extractors/text/span.ts';
import { tokensOf } from '../amounts/proposed/features.ts';
import type { PrintedSum } from '../amounts/sums.ts';
import type { ItemScope } from '../place.ts';
import { type Choice, choicesFor } from './choices.ts';
import weights from './proposed-weights.json' with { type: 'json' };
import { bestName } from './ranker.ts';
import { payeeWords } from './words.ts';

/** The probability from which a name is given. */
export const minProposed = 0.4;
/** Characters on either side of a name that hold the words beside it. */
const reach = 40;
/** Letters of a neighbouring word, and at the end of the name, which tell a club from a fund and give away no name. */
const [stemLength, endingLength] = [5, 4];
/** A year is none. */
const postcode = / (?!20)\d{4} $/u;
const houseNumber = / \d{1,3}\p{L}$/u;

/** The whole names among the ranker's choices within the sentence, with the words beside each as further features. */
export function proposedChoices(sum: PrintedSum, sums: readonly PrintedSum[], scope: ItemScope): Choice[] {
  const { text } = scope.segmented.layout;
  const { ownNames } = payeeWords(scope.segmented.lexicon);
  const stemsIn = (start: number, end: number): string[] =>
    tokensOf(text.slice(Math.max(0, start), end)).map((token) => token.slice(0, stemLength));
  const all = choicesFor(
    { ...sum, tagged: undefined },
    sums.filter((each) => each !== sum),
    [],
    scope,
  );
  return all.flatMap((choice) => {
    const { name, words, features } = choice;
    if (!name) return choice;
    const [before, after] = [text.slice(Math.max(0, name.start - 6), name.start), text.slice(name.end, name.end + 2)];
    // A part of an address, the municipality itself, and a name with the words that lead on to its sum.
    const isOther =
      postcode.test(before) ||
      houseNumber.test(words) ||
      ownNames.has(words.slice(words.indexOf(' ') + 1)) ||
      (/ \p{Ll}{1,20}$/u.test(text.slice(name.start, name.end)) && features.includes('longer') && /^ \d/u.test(after));
    if (!overlaps(name, sum.sentence) || features.includes('part') || isOther) return [];
    const [, article = ''] = /[\p{Ll},] (\p{Lu}\p{Ll}{1,2} )$/u.exec(before) ?? [];
    const [last, second] = stemsIn(name.start - reach, name.start).reverse();
    const [next] = stemsIn(name.end, name.end + reach);
    const side = name.start < sum.start ? 'first' : 'last';
    const lead = stemsIn(Math.max(sum.sentence.start, sum.start - 2 * reach), sum.start);
    const beside = [
      ...[`word before ${last}`, `${side}, word before ${last}`, `words before ${second} ${last}`],
      ...[`word after ${next}`, `${side}, word after ${next}`, `ending ${words.slice(-endingLength)}`],
      ...new Set(lead.flatMap((stem) => (stem.length === stemLength ? `lead ${stem}` : []))),
    ];
    return { name: { ...name, start: name.start - article.length }, words, features: [...features, ...beside] };
  });
}

export function proposedPayee(sum: PrintedSum, sums: readonly PrintedSum[], scope: ItemScope): Span | undefined {
  return bestName(proposedChoices(sum, sums, scope), weights, minProposed);
}
