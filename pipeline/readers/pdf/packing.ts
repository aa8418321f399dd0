// Packs a page model into the number lists that a reader process sends; `packed-page.ts` reverses it.
import type { HiddenReason, PageModel } from '#schemas/pages.ts';

/** A page model with its words as one line of text and its numbers in hundredths of a point. */
export type PackedPage = Omit<PageModel, 'words' | 'rules'> & {
  /** The words, each followed by a space but the last. */
  texts: string;
  /** For each word: x, y, width, height, baseline, style, turn + 4 × hidden + 64 if garbled, and paragraph. */
  wordNumbers: number[];
  /** For each rule: x1, y1, x2, y2, width. */
  ruleNumbers: number[];
};

export const numbersPerWord = 8;
export const numbersPerRule = 5;
export const garbledFlag = 64;
export const turns = [0, 90, 180, 270] as const;

/** Position + 1 of a hidden reason in the schema; 0 for visible words. Repeated here so that readers need no zod. */
const hiddenNumbers: Readonly<Record<HiddenReason, number>> = {
  invisible: 1,
  'same-colour': 2,
  covered: 3,
  tiny: 4,
  'off-page': 5,
  redacted: 6,
};

export function packed({ words, rules, ...page }: PageModel): PackedPage {
  const wordNumbers: number[] = [];
  for (const { box, baseline, style, turned = 0, hidden, garbled, paragraph = 0 } of words) {
    const flags = turns.indexOf(turned) + turns.length * (hidden === undefined ? 0 : hiddenNumbers[hidden]);
    for (const value of box) wordNumbers.push(hundredths(value));
    wordNumbers.push(hundredths(baseline), style, flags + (garbled ? garbledFlag : 0), paragraph);
  }
  const ruleNumbers: number[] = [];
  for (const { x1, y1, x2, y2, width } of rules) ruleNumbers.push(...[x1, y1, x2, y2, width].map(hundredths));
  return { ...page, texts: words.map(({ text }) => text).join(' '), wordNumbers, ruleNumbers };
}

/** In hundredths of a point, 7 km from the corner of the page. */
const maxInt32 = 2 ** 31 - 1;

function hundredths(points: number): number {
  return Math.max(-maxInt32, Math.min(maxInt32, Math.round(points * 100))) || 0;
}
