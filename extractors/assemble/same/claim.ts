// What the minutes say about one sum or motion, as a plain value that can be stored and compared without its text.

export type Trait =
  /** It orders or grants something, which may be paid later. */
  | 'award'
  /** Its words name an offer, a contract or a grant. */
  | 'offer'
  | 'payment'
  /** It is called a part of a larger sum: a deposit, a pay estimate. */
  | 'part'
  | 'total'
  /** It ends a list, in a row with no other word than "Total". */
  | 'closing'
  /** It is called the value of a contract that is being changed. */
  | 'whole'
  /** It is a row in a list of payments. */
  | 'row'
  /** Its decision approves the bills, which recur each month. */
  | 'bills'
  | 'budget'
  /** It is ratified or signed. */
  | 'confirmation'
  | 'completion'
  | 'replacement'
  | 'further'
  | 'recurring'
  | 'tax'
  | 'voted'
  /** It is printed in the operative text, and not in the decision's own words. */
  | 'operative'
  /** It is printed in neither, as a row of a table is. */
  | 'apart'
  /** The title of its item prints the sum too. */
  | 'titled'
  /** It is the text of a resolution below its carried motion, which it may put in other words. */
  | 'resolution';

/** Folded content words and numbers. */
export type Words = readonly string[];

export interface Claim {
  /** 0 for a motion without a sum. */
  readonly cents: number;
  readonly period?: 'month' | 'year' | undefined;
  readonly traits: readonly Trait[];
  readonly payee: Words;
  /** The words beside the sum that say what it buys, or for whom: "buy a ~bench~ for £90 for the ~churchyard~". */
  readonly purpose: Words;
  /** All words of its paragraph or row. */
  readonly words: Words;
  /** Those of them and of the title that are neither the payee nor words for money. */
  readonly topic: Words;
  readonly title: Words;
  /** The words of its decision. */
  readonly wording: Words;
  /** The first words of the report that leads to an award. */
  readonly background: Words;
  /** The cents of earlier prices that its item says are replaced. */
  readonly replaces: readonly number[];
}

/** A sum of which nothing else is known. */
export function bareClaim(value: number): Claim {
  const words = { payee: [], purpose: [], words: [], topic: [], title: [], wording: [], background: [] };
  return { cents: Math.round(100 * value), traits: [], replaces: [], ...words };
}

export const is = ({ traits }: Claim, trait: Trait): boolean => traits.includes(trait);

/** Letters that two forms of a word share, and letters of the shorter one that may differ. */
const minRoot = 4;
const maxEnding = 2;

/** "bench" and "benches", "repairs" and "repairing". Numbers must be equal. */
function areForms(one: string, other: string): boolean {
  if (one[0] !== other[0] || one < 'a') return one === other;
  const shorter = one.length < other.length ? one : other;
  const root = shorter.slice(0, Math.max(minRoot, shorter.length - maxEnding));
  return one.startsWith(root) && other.startsWith(root);
}

/** Those of the words that none of the other lists has. */
export const without = (words: Words, ...others: Words[]): Words =>
  words.filter((word) => !others.some((list) => list.some((other) => areForms(word, other))));

export const areAmong = (words: Words, ...others: Words[]): boolean =>
  words.length > 0 && without(words, ...others).length === 0;

export const overlap = (words: Words, ...others: Words[]): boolean => without(words, ...others).length < words.length;

/** The share of the shorter list that the other has too. */
export function sharedPart(one: Words, other: Words): number {
  const [few, many] = one.length <= other.length ? [one, other] : [other, one];
  return few.length === 0 ? 0 : 1 - without(few, many).length / few.length;
}
