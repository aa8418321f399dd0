// Reads the number of an ordinance, resolution or other measure.
//
//   Second reading of Ordinance No. 2024-14      Ek moved to adopt Resolution 24-7.      ~Repeal of Ordinance 2019-03~
import { cuesIn } from '#extractors/assemble/details/words.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { kindOf } from '#schemas/decision.ts';
import type { Decision, Item } from '#schemas/record.ts';
import type { MeasureKind } from '../decisions/filter-names.ts';
import { memoised } from '../memoised.ts';
import { wordList } from '../word-lists.ts';

const matchersIn = memoised((language) => {
  const entries = [...wordList('measures', language), ...wordList('bodyMeasures', language)];
  return {
    labels: phraseMatcher(entries.map((entry) => [nameOf(entry), entry.split('=')] as const)),
    leads: listMatcher(wordList('measureLeads', language)),
    enactments: listMatcher(wordList('measureFields', language)),
    changes: listMatcher(wordList('measureChanges', language)),
  };
});

const nameOf = (entry: string): string => entry.split('=')[0] ?? entry;

/** What follows the label: " No. 2024-14", " No. 2024 - 14", " #R-24-7", " nº 5.812/2023", " 050525-A", " No. 3 of 2024". */
const numberAfter =
  /^[ .]{0,2}((?:n[or°º]?|n\.[°º]|nro|num|num[ée]ro|número|number|nummer)[.:]?\s?|#\s?)?((?:\p{L}{1,3}[.-]?)?(?:(?:19|20)\d\d ?[–-] \d{1,4}|\d{1,4} ?[–-] \d{1,4}(?![ \d/–-])|\d{1,8})(?:(?:[./–-]| -(?=\d))(?:\p{L}{1,3}-?)?\d{1,6}){0,3}(?:-?\p{L})?)(?: (?:of|de) ((?:19|20)\d\d))?(?![\p{L}\d]|[,/-][\p{L}\d_])/u;
const yearOrDate = /^(?:(?:19|20)\d\d|\d\d?([./])\d\d?\1(?:\d\d){1,2}|\d\d?-\d\d?-(?:19|20)\d\d)$/u;
const tally = /^\d\d?(?:-\d\d?){1,2}$/u;
const opensClause = /(?:^|[(:;]|\s[-–—]|\p{L}{4}[.,])\s?$/u;

/** A shorter number may start again at every meeting. */
const minDigits = 3;
export const isShort = (number: string): boolean => number.replaceAll(/\D/gu, '').length < minDigits;
/** Characters of a decision that hold its movers and what they moved. */
const openingLength = 260;

interface Measure {
  /** `ordinance 2024-14` */
  readonly key: string;
  /** False if the text may only cite it. */
  readonly isOwn: boolean;
}

/** The first measure that a text names, if that has a number. A short number needs a sign, as in "No. 7". */
export function measureIn(printed: string, language: string, { allowsShort = false } = {}): Measure | null {
  if (!(allowsShort ? /\d/u : /\d\d/u).test(printed)) return null;
  const [text, { labels, leads }] = [fold(printed), matchersIn(language)];
  const [label] = cuesIn(labels, text, { start: 0, end: text.length });
  if (!label) return null;
  const [, sign, serial = '', year] = numberAfter.exec(text.slice(label.end)) ?? [];
  const number = [
    serial.replace(/^(\d)\.(?=\d{3}(?!\d))/u, '$1').replaceAll(/ ?[–-] ?/gu, '-'),
    ...(year ? [year] : []),
  ].join('/');
  if (!number || (isShort(number) && !(allowsShort && sign)) || (!sign && yearOrDate.test(number))) return null;
  // "… approved the resolution 12-3."
  if (!sign && tally.test(number) && printed[label.start] === text[label.start]) return null;
  const before = text.slice(0, label.start);
  const isOwn =
    opensClause.test(before) || findPhrases(leads, before).some(({ end }) => before.slice(end).trim() === '');
  return { key: `${label.meaning} ${number}`, isOwn };
}

/** Takes folded text. */
export const namesMeasure = (text: string, language: string): boolean => hasPhrase(matchersIn(language).labels, text);

/** The measure that the heading has as its subject, or else the only one that the item's decisions have. */
export function ownMeasureOf({ title, sections, decisions }: Item, language: string, options = {}): string | null {
  const [below = ''] = sections[0]?.text.split('\n', 1) ?? [];
  // A short line that ends with the number is a field of the heading, and no sentence.
  const titled = [title, ...(/^.{0,30}\d\S?$/u.test(below) ? [below] : [])]
    .map((text) => measureIn(text, language, options))
    .find((measure) => measure?.isOwn);
  if (titled) return titled.key;
  const moved = decisions.flatMap(openingsOf).flatMap((text) => measureIn(text, language, options) ?? []);
  const [only = null, other] = new Set(moved.filter(({ isOwn }) => isOwn).map(({ key }) => key));
  return other === undefined ? (only ?? enactedIn({ title, sections, decisions }, language)) : null;
}

/** "Enactment No: R-24-031" numbers the kind of measure that the item's decision or title names. */
function enactedIn(item: Pick<Item, 'title' | 'sections' | 'decisions'>, language: string): string | null {
  const { labels, enactments } = matchersIn(language);
  const fields = item.sections.flatMap(({ text }) => {
    const lines = (text.match(/^.{0,200}:\s.{0,12}\d.{0,20}$/gmu) ?? []).map(fold);
    return lines.flatMap((line) => findPhrases(enactments, line).map(({ end }) => line.slice(end).trim()));
  });
  if (fields.length !== 1) return null;
  const named = fold([item.title, ...item.decisions.flatMap(openingsOf)].join('\n'));
  const [label] = cuesIn(labels, named, { start: 0, end: named.length });
  return (label && measureIn(`${label.meaning} #${fields[0]}`, language)?.key) ?? null;
}

const openingsOf = ({ text, operative = [] }: Decision): string[] =>
  [text, operative[0]?.text ?? ''].map((each) => each.slice(0, openingLength));

/**
 * The measure of each decision of an item: the one that it names, or else that of the item. Beside business that names
 * the item's measure, other business is about something else.
 */
export function decisionMeasures(item: Item, language: string): (string | null)[] {
  if (item.decisions.length === 0) return [];
  const options = { allowsShort: true };
  const ofItem = ownMeasureOf(item, language) ?? ownMeasureOf(item, language, options);
  const named = item.decisions.map(
    (decision) =>
      openingsOf(decision)
        .map((text) => measureIn(text, language, options))
        .find((measure) => measure && (measure.isOwn || measure.key === ofItem))?.key,
  );
  const isTaken = item.decisions.some((decision, i) => kindOf(decision) === 'business' && named[i] === ofItem);
  return item.decisions.map((decision, i) => {
    const kind = kindOf(decision);
    return kind === 'procedure' ? null : (named[i] ?? (kind === 'business' && isTaken ? null : ofItem));
  });
}

/** `measure` if a text amends or repeals the measure that it names, and `other` if it has such a word elsewhere. */
export function changeIn(printed: string, language: string): 'measure' | 'other' | null {
  const [text, { labels, changes }] = [fold(printed.slice(0, openingLength)), matchersIn(language)];
  const [change] = findPhrases(changes, text);
  if (!change) return null;
  const [label] = findPhrases(labels, text);
  const isObject = label && change.end <= label.start && !measureIn(printed, language, { allowsShort: true })?.isOwn;
  return isObject ? 'measure' : 'other';
}

/** A resolution states the will of one body. Any measure that makes rules, such as a bylaw or a bill, is an ordinance. */
export function measureKindOf(key: string, language: string): MeasureKind {
  return isNumberedByBody(key, language) || key.includes('resolu') ? 'resolution' : 'ordinance';
}

/** Whether each body of an organization may number measures of this kind by itself. */
export function isNumberedByBody(key: string, language: string): boolean {
  return wordList('bodyMeasures', language).some((entry) => key.startsWith(`${nameOf(entry)} `));
}

/** The reason of a link between two items on one ordinance or resolution. */
export const sameMeasure = 'same number of the measure';
