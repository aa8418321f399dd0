// Describes the numbers that may be sums of money, by words and mentions that are too far away for the convolutions.
//
//   Ek quoted £800 and Lund £950. Resolved to pay Ek for the repair of the roof £800.
//              ^^^ printed again later        ^^^ the nearest word for money     ^^^ printed earlier
import { spansIn } from '#extractors/annotations/spans.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Marked, moneyGroup } from './word-lists.ts';

/** Two or more digits, with the separators of thousands and cents. */
const number = /\d{1,3}(?:[ .,]\d{3}){1,4}(?!\d)(?:[.,]\d\d)?|\d{1,12}[.,]\d\d|\d{2,12}/gu;
const year = /^(?:1[89]|20)\d\d$/u;
/** Shorter numbers are equal by chance. */
const minRepeatedDigits = 3;
/** Characters between two mentions of a number in one item. */
const maxDistance = 2000;

/** `matches` has the phrases of the word lists in each sentence. */
export function numberFeatures(
  text: string,
  sentences: readonly Span[],
  matches: readonly (readonly Marked[])[],
): Marked[] {
  const numbers = sentences.flatMap((sentence, i) => {
    const own = sliceOf(text, sentence);
    if (!/\d/u.test(own)) return [];
    const cues = matches[i]?.filter(({ features }) => features[0]?.startsWith(moneyGroup)) ?? [];
    return Array.from(own.matchAll(number))
      .filter(([printed]) => !year.test(printed))
      .map(({ 0: printed, index }) => {
        const start = sentence.start + index;
        const digits = printed.replace(/[.,]00$/u, '').replaceAll(/\D/gu, '');
        return { start, end: start + printed.length, digits, cues };
      });
  });
  const mentions = Map.groupBy(numbers, ({ digits }) => digits);
  return numbers.map(({ start, end, digits, cues }) => {
    const near = { start: start - maxDistance, end: end + maxDistance };
    const same = digits.length < minRepeatedDigits ? [] : spansIn(mentions.get(digits) ?? [], near);
    const [isEarlier, isLater] = [(same[0]?.start ?? start) < start, (same.at(-1)?.start ?? start) > start];
    return { start, end, features: [`repeated=${isEarlier},${isLater}`, ...nearestBefore(start, cues)] };
  });
}

function nearestBefore(offset: number, cues: readonly Marked[]): string[] {
  const before = cues.filter(({ start }) => start < offset);
  const last = Math.max(...before.map(({ end }) => end));
  return before.filter(({ end }) => end === last).map(({ features }) => `after ${features[0]}`);
}
