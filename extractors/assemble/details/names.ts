// Finds the names of people and parties in running text: runs of capitalised words, without titles and common words.

import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { isOldText } from '#extractors/languages/old-spelling.ts';
import { vocabularyOf } from '#extractors/languages/vocabulary.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { attendeeKey, type Scope } from '#extractors/parse/context.ts';
import { isTitle } from '#extractors/parse/votes/names.ts';
import {
  ambiguousGivenNames,
  commonParticles,
  companyWords,
  nameParticles,
  nameSuffixes,
  shortGivenNames,
} from '#extractors/text/international.ts';
import { wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isParty, type PartyScope } from './parties.ts';
import { detailWords } from './words.ts';

export interface Name extends Span {
  readonly text: string;
  /** Where its titles start. */
  readonly from: number;
  /** It follows a title, or is that of an attendee. */
  readonly isPerson: boolean;
}

interface Word extends Span {
  readonly key: string;
  readonly type: 'name' | 'particle' | 'title' | 'other';
}

/** Words of one name. A longer run is a list without commas. */
const maxNameWords = 4;
/** Letters up to which a word of the word lists is as likely a given name: "Mark", "Bill". */
const maxGivenName = 4;
/** Characters in which the word before a name is looked for. */
const maxWordLength = 14;

/** The words in `skipped`, such as offices, are part of no name. */
export function namesIn(span: Span, skipped: readonly Span[], scope: PartyScope): Name[] {
  const { text } = scope.segmented.layout;
  const words = wordsOf(span, skipped, scope.segmented);
  const runs: Word[][] = [];
  for (const [i, word] of words.entries()) {
    const last = runs.at(-1)?.at(-1);
    const joins = last && last === words[i - 1] && isWithinName(last, word, text);
    if (joins && (word.type === 'name' || word.type === 'particle')) runs.at(-1)?.push(word);
    else if (word.type === 'name') runs.push([word]);
  }
  return runs.flatMap((run) => byLine(run, scope)).flatMap((run) => nameOf(run, words, scope) ?? []);
}

/** A full stop may shorten a given name: "Chr. Holm". */
function isWithinName(last: Word, next: Word, text: string): boolean {
  const between = text.slice(last.end, next.start);
  return (
    /^ {0,2}$/u.test(between) ||
    (/^\. ?$/u.test(between) && (shortGivenNames.has(last.key) || /^[b-df-hj-np-tv-xz]{2,4}$/u.test(last.key)))
  );
}

const wordPattern =
  /\p{Lu}\.|\p{L}\/\p{L}(?!\p{L})|[dl]['’](?=\p{Lu})|[\p{L}\d][\p{L}\p{M}\d]{0,40}(?:['’-][\p{L}\p{M}]{1,40}){0,3}/gu;

function wordsOf(span: Span, skipped: readonly Span[], segmented: Segmented): Word[] {
  const { layout, folded, lexicon } = segmented;
  const words: Word[] = [];
  for (const { 0: printed, index } of layout.text.slice(span.start, span.end).matchAll(wordPattern)) {
    const [start, end] = [span.start + index, span.start + index + printed.length];
    const key = folded.slice(start, end).trimEnd();
    const last = words.at(-1);
    const isSkipped = sharedLength(skipped, [{ start, end }]) > 0;
    const own = isOccupation({ start, end }, segmented) ? 'title' : typeOf(printed, key, lexicon);
    const type = isSkipped && own !== 'title' ? 'other' : own;
    // "M Reeve": after an initial, an office is a surname.
    const isSurname =
      type === 'title' &&
      !isSkipped &&
      /^\p{Lu}/u.test(printed) &&
      last?.type === 'name' &&
      /^\p{L}\.?$/u.test(last.key);
    words.push({ start, end, key, type: isSurname ? 'name' : type });
  }
  return words;
}

/** "Lærer Holm", but not the surname in "Ole Smed og Bo Ek". */
function isOccupation({ start, end }: Span, { layout, folded, lexicon }: Segmented): boolean {
  const word = folded.slice(start, end).trimEnd();
  return (
    /^\.? {1,2}\p{Lu}/u.test(layout.text.slice(end, end + 4)) &&
    wholeIn(detailWords(lexicon).occupations, word) !== null
  );
}

function typeOf(printed: string, key: string, lexicon: Lexicon): Word['type'] {
  const isFunctionWord = lexicon.language.general.functionWords.includes(key);
  if (/\d|^\p{Lu}['’]\p{Ll}/u.test(printed)) return 'other';
  if (/^\p{Lu}\.?$/u.test(printed)) return key.endsWith('.') && isTitle(key, lexicon) ? 'title' : 'name';
  if (ambiguousGivenNames.has(printed)) return 'name';
  if (commonParticles.has(key) || (nameParticles.has(key) && !isFunctionWord && printed === key)) return 'particle';
  if (isFunctionWord) return 'other';
  if (isTitle(key, lexicon) && (printed !== key || !lexicon.language.details.prepositions.includes(key)))
    return 'title';
  return /^\p{Lu}/u.test(printed) ? 'name' : 'other';
}

/** Splits a run at the ends of lines, if each line has a full name. In old minutes, the first may be a residence. */
function byLine(run: readonly Word[], { segmented: { layout, lexicon } }: Scope): Word[][] {
  if (run.length < 3) return [[...run]];
  const lines = [...Map.groupBy(run, (word) => linesIn(layout, word)[0]).values()];
  const { start } = hull(run);
  const isResidence =
    layout.text.slice(start - 2, start) === ', ' && lines.length > 1 && isOldText(layout.text, lexicon);
  return lines.every(({ length }, i) => length > 1 || (i === 0 && isResidence)) ? lines : [[...run]];
}

function nameOf(run: readonly Word[], words: readonly Word[], scope: PartyScope): Name | null {
  const { segmented, context } = scope;
  const { text } = segmented.layout;
  const printed = (some: readonly Word[]): string => sliceOf(text, hull(some));
  const isKnown = (some: readonly Word[]): boolean => attendeeKey(context, printed(some)) !== null;
  const titles = titlesBefore(run[0], words, text);
  const isWord = (word: Word): boolean => word.type === 'name' && (!isCommon(word, segmented) || isKnown([word]));
  const whole = run.slice(0, run.findLastIndex(({ type }) => type === 'name') + 1);
  if (whole.every(({ key }) => nameSuffixes.has(key))) return null;
  const first = titles.length > 0 || isParty(printed(whole), scope) ? 0 : whole.findIndex(isWord);
  // A surname may be a common word, but a third word is rarely one.
  const own = whole.slice(first, Math.max(first + 2, whole.findLastIndex(isWord) + 1));
  const last = own.at(-1);
  if (first < 0 || !last || own.filter(({ type }) => type === 'name').length > maxNameWords + 1) return null;
  if ((first > 0 && own.length === 1 && !isKnown(own)) || isCompany(last, words, text)) return null;
  const { start, end } = hull(own);
  const span = { start, end: end - (/'s$|\.$/u.exec(last.key)?.[0].length ?? 0) };
  const from = titles[0]?.start ?? start;
  return { ...span, text: sliceOf(text, span), from, isPerson: from < start || isKnown(own) };
}

function isCompany(last: Word, words: readonly Word[], text: string): boolean {
  const next = words[words.indexOf(last) + 1];
  const isSuffix = ({ key, start }: Word): boolean => companyWords.has(key) && /\p{Lu}/u.test(text.charAt(start));
  return isSuffix(last) || (next !== undefined && text.slice(last.end, next.start) === ' ' && isSuffix(next));
}

function titlesBefore(first: Word | undefined, words: readonly Word[], text: string): Word[] {
  const titles: Word[] = [];
  for (let i = first ? words.indexOf(first) : 0; i > 0; i--) {
    const [title, next] = [words[i - 1], words[i]];
    if (title?.type !== 'title' || !/^\.? {0,2}$/u.test(text.slice(title.end, next?.start))) break;
    titles.unshift(title);
  }
  return titles;
}

const lowercaseWords = new WeakMap<Segmented['layout'], ReadonlySet<string>>();

/** A word of the word lists, or one that the document also prints in lowercase. */
function isCommon({ key }: Word, { layout, lexicon }: Segmented): boolean {
  const printed =
    lowercaseWords.get(layout) ?? new Set(layout.text.match(/(?<![\p{L}@./_-])\p{Ll}{3,30}(?![\p{L}@_]|\.\p{L})/gu));
  lowercaseWords.set(layout, printed);
  const { whole, open, endings } = vocabularyOf(lexicon);
  if (lexicon.calendar.months.has(key) || ambiguousGivenNames.has(key.charAt(0).toUpperCase() + key.slice(1)))
    return false;
  return (
    printed.has(key) ||
    (key.length > maxGivenName &&
      (whole.has(key) ||
        open.has(key) ||
        endings.some((ending) => ending.length > maxGivenName && key.endsWith(ending))))
  );
}

/** Unknown capitals after an article name an institution or a thing: "the Parish Council". */
export function followsArticle(name: Name, { segmented: { folded, lexicon } }: Scope): boolean {
  return lexicon.language.meeting.articles.includes(wordBefore(name, folded));
}

export function wordBefore({ from }: Pick<Name, 'from'>, folded: string): string {
  return (
    /(\p{L}{1,12}\u00A0{0,3} |\p{L}')$/u.exec(folded.slice(Math.max(0, from - maxWordLength), from))?.[1]?.trim() ?? ''
  );
}

/** The end of a name with its suffix: "Bo Ek~, Jr.,~ moved". */
export function endWithSuffix({ end }: Span, folded: string): number {
  const [printed = '', word = ''] = /^,? (\p{L}{2,6}\.?),?/u.exec(folded.slice(end, end + 10)) ?? [];
  return nameSuffixes.has(word) && /^,|\./u.test(printed) ? end + printed.length : end;
}

/** Only commas, "and", titles and brackets stand between the two names. */
export function areListed(one: Span, next: Name, { segmented: { folded, lexicon } }: Scope): boolean {
  const between = folded.slice(endWithSuffix(one, folded), next.from).replaceAll(/\([^()]{0,60}\)/gu, ' ');
  const { general, meeting } = lexicon.language;
  return (
    /^[\p{L}\s,;&/+-]{0,20}$/u.test(between) &&
    (between.match(/\p{L}{1,20}/gu) ?? []).every(
      (word) => general.and.includes(word) || meeting.articles.includes(word),
    )
  );
}
