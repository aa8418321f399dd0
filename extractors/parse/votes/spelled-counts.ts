// Rewrites the counts that a tally spells out as digits, so that one parser reads them.
//
//   Ayes: Four (4) Nays: None   →   Ayes: 4 Nays: 0
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { spelledNumbers } from '../../text/number-words.ts';
import type { Span } from '../../text/span.ts';
import { optionsOf } from './options.ts';

interface Replacement extends Span {
  readonly digits: string;
}

export interface Rewritten {
  readonly text: string;
  /** Maps an offset of `text` to one of the original. */
  readonly printedAt: (at: number) => number;
}

const labels = perLexicon((lexicon: Lexicon) => {
  const { source } = optionsOf(lexicon);
  return {
    before: new RegExp(String.raw`(?<!\p{L})(?:${source})\s?[:=]\s{0,2}$`, 'u'),
    after: new RegExp(String.raw`^\s{0,2}(?:[.,;]|$|(?:${source})\s?[:=])`, 'u'),
  };
});

/** Characters next to a count that hold a label. */
const reach = 30;

export function withDigits(folded: string, lexicon: Lexicon): Rewritten {
  const found = /[(:=]/u.test(folded) ? replacementsIn(folded, lexicon) : [];
  return {
    text: found.reduceRight((text, { start, end, digits }) => text.slice(0, start) + digits + text.slice(end), folded),
    printedAt: (at) =>
      found.reduce(
        (place, { start, end, digits }) => (start < place ? place + end - start - digits.length : place),
        at,
      ),
  };
}

function replacementsIn(folded: string, lexicon: Lexicon): Replacement[] {
  const { before, after } = labels(lexicon);
  const isLabelled = ({ start, end }: Span): boolean =>
    before.test(folded.slice(Math.max(0, start - reach), start)) && after.test(folded.slice(end, end + reach));
  const spelled = spelledNumbers(folded, lexicon.numbers).flatMap(({ start, end, value }): Replacement[] => {
    const both = restated({ start, end }, folded);
    // Words and digits that disagree give no count.
    if (both) return [{ ...both, digits: Number(both.digits) === value ? both.digits : '?' }];
    return isLabelled({ start, end }) ? [{ start, end, digits: String(value) }] : [];
  });
  if (spelled.length === 0 && !/\d/u.test(folded)) return [];
  const none = Array.from(folded.matchAll(/(?<=[:=]\s{0,2})\p{L}{2,12}/gu))
    .filter(([word]) => lexicon.language.general.none.includes(word))
    .map(({ 0: word, index: start }) => ({ start, end: start + word.length, digits: '0' }))
    .filter((each) => isLabelled(each) && !spelled.some(({ start }) => start === each.start));
  return [...spelled, ...none].sort((a, b) => a.start - b.start);
}

/** "four (4)" or "4 (four)", given the span of the word. */
function restated({ start, end }: Span, folded: string): Replacement | null {
  const after = /^\s?\((\d{1,4})\)/u.exec(folded.slice(end, end + 7));
  if (after?.[1]) return { start, end: end + after[0].length, digits: after[1] };
  const before = /(?<!\d)(\d{1,4})\s?\($/u.exec(folded.slice(Math.max(0, start - 7), start));
  return before?.[1] && folded[end] === ')'
    ? { start: start - before[0].length, end: end + 1, digits: before[1] }
    : null;
}
