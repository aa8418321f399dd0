// Pairs the numbers of a sentence with their labels. In a run of both, either every label precedes its number or every
// label follows it, so a run has two readings.
//
//   Ja: 22 Nein: 0        12 pour 3 contre        Anwesend 15 Ja 11 Nein 4        six members voted against
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { spelledNumbers } from '#extractors/text/number-words.ts';
import { keywordSearch } from '#extractors/text/phrases/keyword-search.ts';
import type { WordKeys } from '#extractors/text/phrases/word-keys.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import { wholeNumber, wholeNumberOf } from '#extractors/text/whole-numbers.ts';
import { type CountKey, countedAs, countersOf, optionsOf, totalsOf } from './options.ts';

export interface LabelledCount extends Span {
  /** Null for a number that counts no votes: "present: 15". */
  readonly key: CountKey | null;
  readonly value: number;
  readonly isLabelFirst: boolean;
  /** A colon, a word such as "votes" or the label itself shows that votes are counted. "For 5" shows nothing. */
  readonly isWorded: boolean;
  /** The clause ends after it: not "for 5 years". */
  readonly isClosed: boolean;
  /** Nothing shows that its thousands are votes: "bought for 4,500". */
  readonly mayBeAmount: boolean;
  /** It is a count even if the sentence has no other. */
  readonly standsAlone: boolean;
  /** 2 with a colon, 0 with a dash, which may also separate two counts. */
  readonly binding: number;
}

type Token = Span & ({ readonly key: CountKey | null } | { readonly value: number });

const patterns = perLexicon((lexicon: Lexicon) => {
  const [options, totals] = [optionsOf(lexicon), totalsOf(lexicon)];
  const counter = countersOf(lexicon).source;
  const counters = String.raw`(?:\s{1,3}(?:${counter})){0,3}`;
  const { and, none, functionWords } = lexicon.language.general;
  const nobody = none.filter((word) => /^(?:[\p{L} ]{2,20}|-)$/u.test(word)).join('|');
  const labels = `${options.source}|${totals.source}`;
  return {
    labels: keywordSearch(labels, [...options.phrases, ...totals.phrases], { reach: 0, characters: null }),
    none: new RegExp(String.raw`(?<!\S)(?:${nobody})(?![\p{L}\d])`, 'gu'),
    afterLabel: new RegExp(String.raw`^"?(${counters})\s{0,3}([-:=(,]?)\s{0,3}\(?$`, 'u'),
    // The first of them may be qualified: "39 board members in favor".
    afterNumber: new RegExp(String.raw`^((?:\s\p{L}{5,12}(?=\s(?:${counter})))?${counters})\s{0,3}(-?)\s{0,3}"?$`, 'u'),
    closing: new RegExp(String.raw`^${counters}\s{0,3}(?:$|[^\s\p{L}]|(?:${and.join('|')})\s|${labels})`, 'u'),
    functionWords: new Set<string>(functionWords),
  };
});

/** Not part of a date, a time, a reference, an amount or a share. */
export const freeNumbers = new RegExp(
  String.raw`(?<![\p{L}\d§#]|\d[-.,:/'])${wholeNumber}(?![-.,:/]\d|\s?[%‰€])`,
  'gu',
);

export const year = /^(?:1[5-9]|20)\d\d$/u;

/** In characters: between a label and its number, and between two counts that only each other's presence shows. */
const reach = { label: 60, neighbour: 12 } as const;

/** The readings of a sentence: one, or two if the numbers fit as well before their labels as after them. */
export function labelledCounts(text: string, lexicon: Lexicon, keys: WordKeys): LabelledCount[][] {
  const tokens = tokensIn(text, lexicon, keys);
  const runs: LabelledCount[][] = [[]];
  for (const [i, token] of tokens.entries()) {
    const pair = pairOf(token, tokens[i + 1], text, lexicon);
    if (pair) runs.at(-1)?.push(pair);
    else runs.push([]);
  }
  const readings = [true, false].map((preferred) =>
    runs.flatMap((run) => {
      const [usual = [], other = []] = [preferred, !preferred].map((side) =>
        run.filter((each) => each.isLabelFirst === side),
      );
      return compare(usual, other) <= 0 ? usual : other;
    }),
  );
  const turns = (pairs: readonly LabelledCount[]) => new Set(pairs.map(({ isLabelFirst }) => isLabelFirst)).size;
  const best = readings.filter((one) => readings.every((other) => turns(one) <= turns(other)));
  return best.map((pairs) => pairs.filter((pair) => isCount(pair, pairs))).filter(({ length }) => length > 0);
}

/** The better reading counts more options, then binds them more firmly. */
function compare(one: readonly LabelledCount[], other: readonly LabelledCount[]): number {
  const options = (pairs: readonly LabelledCount[]) => new Set(pairs.map(({ key, start }) => key ?? start)).size;
  const binding = (pairs: readonly LabelledCount[]) => pairs.reduce((sum, pair) => sum + pair.binding, 0);
  return options(other) - options(one) || binding(other) - binding(one);
}

function isCount(pair: LabelledCount, all: readonly LabelledCount[]): boolean {
  const confirms = (other: LabelledCount): boolean => {
    if (other.key === null || other.key === pair.key) return false;
    if (pair.mayBeAmount && other.isLabelFirst !== pair.isLabelFirst) return false;
    const isNear = Math.max(other.start - pair.end, pair.start - other.end) < reach.neighbour;
    return [pair, other].every(({ isWorded, isClosed }) => isWorded || isClosed) && (isNear || other.isWorded);
  };
  return pair.key !== null && (pair.standsAlone || all.some(confirms));
}

function tokensIn(text: string, lexicon: Lexicon, keys: WordKeys): Token[] {
  const { labels, none } = patterns(lexicon);
  const spanOf = (match: RegExpExecArray): Span => ({ start: match.index, end: match.index + match[0].length });
  const found = labels(text, keys);
  if (found.length === 0) return [];
  const options = found.map((match) => optionsOf(lexicon).meaning(match[0]));
  // "Present: 7, Ayes: 5" gives the number present; after the ayes, it counts those who voted "present".
  const isTotal = (word: string, i: number) =>
    totalsOf(lexicon).meaning(word) !== null && !options.slice(0, i).includes('yes');
  const nobody = [...text.matchAll(none)].map((match) => ({ ...spanOf(match), value: 0 }));
  const byPrecedence: Token[] = [
    ...nobody.filter(({ start, end }) => text.slice(start, end).includes(' ')),
    ...found.map((match, i) => ({ ...spanOf(match), key: isTotal(match[0], i) ? null : countedAs(options[i]) })),
    ...[...text.matchAll(freeNumbers)].flatMap((match) => {
      const value = wholeNumberOf(match[0]);
      return value === null ? [] : { ...spanOf(match), value };
    }),
    ...spelledNumbers(text, lexicon.numbers),
    ...nobody.filter(
      ({ start, end }) => text[start] !== '-' || /:\s{1,3}-(?!\s{0,3}\d)/u.test(text.slice(start - 2, end + 4)),
    ),
  ];
  const tokens: Token[] = [];
  for (const token of byPrecedence) if (!tokens.some((other) => overlaps(other, token))) tokens.push(token);
  return tokens.sort((a, b) => a.start - b.start);
}

function pairOf(first: Token, second: Token | undefined, text: string, lexicon: Lexicon): LabelledCount | null {
  const { afterLabel, afterNumber, closing, functionWords } = patterns(lexicon);
  const isLabelFirst = 'key' in first;
  const [label, number] = isLabelFirst ? [first, second] : [second, first];
  if (!second || !label || !number || !('key' in label) || !('value' in number)) return null;
  const between = text.slice(first.end, Math.min(second.start, first.end + reach.label));
  const [, counter, sign] = (isLabelFirst ? afterLabel : afterNumber).exec(between) ?? [];
  const word = text.slice(label.start, label.end);
  if (counter === undefined) return null;
  // A comma binds only in a clause of its own: "Ayes, 11; noes, 4."
  const around = `${text.slice(Math.max(0, first.start - 2), first.start)}|${text.charAt(second.end)}`;
  if (sign === ',' && !/^(?:[.:;] )?\|[.;]?$/u.test(around)) return null;
  const isDigits = /\d/u.test(text.charAt(number.start));
  const isClosed = closing.test(text.slice(second.end, second.end + reach.label));
  const isSigned = sign === ':' || sign === '=';
  const isQuoted = between.endsWith('"');
  const isLong = word.length > 3 && !functionWords.has(word);
  const isPhrase = counter !== '' || /[ -]/u.test(word);
  // A label of two letters may be an abbreviation: "No: 250408".
  const mayBeAmount = !isPhrase && number.value > 999 && (!isSigned || (word.length <= 2 && number.value > 9999));
  const isYear = mayBeAmount && year.test(text.slice(number.start, number.end));
  // "For one year" has no count.
  if (isYear || (isLabelFirst && !isDigits && !isClosed)) return null;
  const opensRow = isDigits && label.start === 0;
  // "pour 9" is a count only if nothing follows, because its label is also an ordinary word.
  const isStated = isLabelFirst && (isLong ? sign !== '' || opensRow : opensRow && number.end === text.length);
  return {
    start: first.start,
    end: second.end,
    key: label.key,
    value: number.value,
    isLabelFirst,
    isClosed,
    mayBeAmount,
    isWorded: isSigned || isQuoted || isPhrase || isLong || (isLabelFirst && sign === '-'),
    standsAlone:
      label.key !== 'absent' && !mayBeAmount && (isDigits || number.value > 0) && (isStated || (isPhrase && isClosed)),
    binding: isSigned ? 2 : Number(sign !== '-' && (isLabelFirst || text[label.end] !== ':')),
  };
}
