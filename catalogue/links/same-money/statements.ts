// Reads what the words around a sum say: whether it is awarded or paid, to whom, and for what.
import { payeeWords } from '../../../extractors/assemble/details/payees/words.ts';
import { detailWords, hasCue } from '../../../extractors/assemble/details/words.ts';
import { lexiconFor } from '../../../extractors/languages/languages.ts';
import { type Lexicon, perLexicon } from '../../../extractors/languages/lexicon.ts';
import { fold } from '../../../extractors/text/folding.ts';
import { listMatcher } from '../../../extractors/text/phrases/matcher.ts';
import { termsOf } from '../../facets/terms.ts';
import { memoised } from '../../memoised.ts';
import type { Grant } from '../amounts.ts';

const cues = perLexicon((lexicon: Lexicon) => {
  const { awards, instalments, confirming, completing, recurring } = lexicon.language.repeats;
  const { payments, amounts, further, tax } = detailWords(lexicon);
  return {
    ...{ payments, amounts, further, tax },
    awards: listMatcher(awards),
    instalments: listMatcher(instalments),
    confirming: listMatcher(confirming),
    completing: listMatcher(completing),
    recurring: listMatcher(recurring),
  };
});
type Cue = keyof ReturnType<typeof cues>;

export interface Statement {
  readonly grant: Grant;
  /** It is a row in a list of payments. */
  readonly isRow: boolean;
  /** It is such a row, or its decision speaks of paying. */
  readonly isPayment: boolean;
  /** It orders or grants something, which may be paid later. */
  readonly isAward: boolean;
  /** It is called a part of a larger sum. */
  readonly isPart: boolean;
  /** The stems of the payee's name. */
  readonly name: ReadonlySet<string>;
  /** All stems of its line and, unless it is a row, of its item's title. */
  readonly stems: ReadonlySet<string>;
  /** Those of them that say what the money is for. */
  readonly purpose: ReadonlySet<string>;
  /** The stems of the purpose that its decision states right after the sum and the payee: "for the ~summer camp~". */
  readonly statedPurpose: ReadonlySet<string>;
  /** The stems of the report that leads to it. */
  background(): ReadonlySet<string>;
  says(cue: Cue): boolean;
}

type Reader = (id: string) => string;

/** Characters on either side of a sum in which a sentence may call it a part. */
const partReach = 80;
/** Later words may belong to another clause. */
const purposeWords = 3;

/** The cells of a row, without the number of its cheque. */
const cellBreak = /^\p{L}{1,4}\.? ?\d{3,9}(?=\s\p{Lu})|[\t(,:\d]| [-–] /u;
/** The end of a sentence, since "kr." is shorter. */
const fullStop = /(?:\p{L}{3}|\d)\.$/u;

/** `lineOf` takes the id of an amount, and `openingOf` that of an item. Each statement is read once, and only when it is asked for. */
export function statementReader(lineOf: Reader, openingOf: Reader): (grant: Grant) => Statement {
  const known = new Map<string, Statement>();
  return (grant) => {
    const statement = known.get(grant.id) ?? statementOf(grant, lineOf(grant.id), openingOf);
    known.set(grant.id, statement);
    return statement;
  };
}

function has(cue: Cue, text: string, language: string): boolean {
  return hasCue(cues(lexiconFor(language))[cue], fold(text), { start: 0, end: text.length });
}

const legalForms = memoised((language) => {
  const forms = [...payeeWords(lexiconFor(language)).forms].join(' ');
  return new Set(termsOf(forms, language).map(({ stem }) => stem));
});

/** By its decision alone, which is quicker than reading its line. */
export const speaksOfPaying = ({ item, wording }: Grant): boolean =>
  has('payments', `${item.title}. ${wording}`, item.language);

function statementOf(grant: Grant, line: string, openingOf: Reader): Statement {
  const { title, language } = grant.item;
  const stemsOf = (text: string, ...without: Cue[]): Set<string> =>
    new Set(
      termsOf(text, language).flatMap(({ word, stem }) =>
        without.some((cue) => has(cue, word, language)) ? [] : stem,
      ),
    );
  const isPayment = speaksOfPaying(grant);
  const isSentence = fullStop.test(line) || (line.endsWith('.') && line === grant.wording);
  const isRow = isPayment && line !== '' && !isSentence;
  const text = isRow ? line : `${title}. ${line || grant.wording}`;
  const cells = isRow ? line.split(cellBreak) : [];
  const forms = legalForms(language);
  const names = [grant.payee ?? '', ...cells].map((cell) => stemsOf(cell, 'payments', 'amounts').difference(forms));
  const name = names.find(({ size }) => size > 0) ?? new Set();
  const says = (cue: Cue): boolean => has(cue, text, language);
  const isAward = !isRow && (!isPayment || says('awards')) && (grant.period !== null || !says('recurring'));
  const purpose = stemsOf(text, 'payments', 'awards', 'instalments', 'tax')
    .difference(stemsOf(grant.payee ?? ''))
    .difference(name);
  const at = text.lastIndexOf(grant.verbatim);
  const near = isRow ? text : `${title}. ${text.slice(Math.max(0, at - partReach), at + partReach)}`;
  const isPart = has('instalments', near, language) && (isRow || !says('further'));
  const background = (): Set<string> => stemsOf(openingOf(grant.item.id));
  return {
    grant,
    isRow,
    isPayment,
    isAward,
    isPart,
    name,
    stems: stemsOf(text),
    purpose: purpose.difference(forms),
    statedPurpose: stemsOf(isRow ? '' : statedPurposeOf(grant), 'payments', 'awards', 'instalments', 'tax'),
    background,
    says,
  };
}

function statedPurposeOf({ wording, verbatim, payee, item }: Grant): string {
  const ends = [verbatim, payee ?? ''].map((part) =>
    wording.includes(part) ? wording.indexOf(part) + part.length : 0,
  );
  const [clause = ''] = wording.slice(Math.max(...ends)).split(/[.,;]/u, 1);
  const [first = '', ...words] = clause.trim().split(/\s/u);
  return lexiconFor(item.language).language.repeats.purposes.includes(fold(first))
    ? words.slice(0, purposeWords).join(' ')
    : '';
}

/** One of them may have no payee, or a shorter form of the name. Its line must then have the other's name in full. */
export function haveOnePayee(one: Statement, other: Statement): boolean {
  if (one.grant.payeeId !== null && one.grant.payeeId === other.grant.payeeId) return true;
  const isNamedIn = ({ name }: Statement, { stems }: Statement): boolean => name.size > 0 && name.isSubsetOf(stems);
  return isNamedIn(other, one) || (isNamedIn(one, other) && (one.name.size > 1 || other.name.size === 0));
}

export function sharePurpose(one: Statement, other: Statement): boolean {
  return !one.purpose.isDisjointFrom(other.purpose);
}

/** The later one says what it is for, and the earlier one has none of those words. */
export function differInPurpose(earlier: Statement, later: Statement): boolean {
  if (earlier.purpose.size === 0 || later.purpose.size === 0) return false;
  return later.purpose.isDisjointFrom(earlier.stems) && later.purpose.isDisjointFrom(earlier.background());
}

/** "£200 to the Scouts for the camp" and "£200 to the Scouts for tents", under a title that names neither. */
export function stateOtherPurposes(earlier: Statement, later: Statement): boolean {
  const isOwn = ({ statedPurpose }: Statement, other: Statement): boolean =>
    statedPurpose.size > 0 &&
    statedPurpose.isDisjointFrom(other.statedPurpose) &&
    !termsOf(other.grant.item.title, other.grant.item.language).some(({ stem }) => statedPurpose.has(stem));
  return isOwn(earlier, later) && isOwn(later, earlier);
}
