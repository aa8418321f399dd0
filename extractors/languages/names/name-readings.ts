// Classifies one piece of a list of people as a name with its titles, a title, a party, a remark or other text.

import { partCount } from '#extractors/text/characters.ts';
import { degrees, nameParticles } from '#extractors/text/international.ts';
import { firstPhrase, longestAt, openingOf, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { noKeys, type WordKeys, wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { afterHouseNumber, type Piece } from './name-pieces.ts';
import { isCallSign, isInitial, isInitials, isRemainder, isTooBare, nameLength, wordsIn } from './name-shape.ts';
import { applicableWords, type ListWords, lastStop, type NameWords } from './name-words.ts';
import type { Reading, Rest } from './reading.ts';
import { representingEnd } from './representing.ts';

/** A piece with what is needed to read it. */
interface Source {
  readonly text: string;
  readonly folded: string;
  readonly piece: Piece;
  /** The piece up to its first bracket. */
  readonly core: Span;
  readonly words: NameWords;
  /** The piece's word keys; `noKeys` if no phrase can match. */
  readonly keys: WordKeys;
}

/** Classifies a piece. */
export function readingOf(text: string, folded: string, whole: Piece, all: ListWords): Reading {
  const piece = afterHouseNumber(text, whole);
  const core = { start: piece.start, end: piece.brackets[0] ? piece.brackets[0].start - 1 : piece.end };
  const bare = folded.slice(core.start, core.end).trim().replace(/[.:]$/u, '');
  if (bare === '') return { kind: piece.brackets.length ? 'remark' : 'other', piece };
  if (all.none.has(bare)) return { kind: 'none', piece };
  if (all.honours.has(bare)) return { kind: 'honour', piece };
  const signed = /\d/u.test(bare) ? signedReading(text, folded, piece, core, all) : null;
  if (signed) return signed;
  if (/^(?:\p{L}{1,2})?\d/u.test(bare) && isAddress(bare)) return { kind: 'address', piece };
  const printed = wordKeys(folded.slice(piece.start, piece.end));
  const held = applicableWords(all, printed);
  const [words, keys] = held ? [held, printed] : [all, noKeys];
  const source = { text, folded, piece, core, words, keys };
  const numbered = /^\d/u.test(bare);
  const ranked = numbered && rankedOffice(source) > core.start;
  if (numbered && !ranked) return { kind: 'aside', piece };
  const remark = isRemark(source) || isClause(source);
  const contact = !ranked && /[\d@]/u.test(bare) && partCount(bare) <= mostContactWords;
  if (contact && !(remark && !reachable.test(bare))) return { kind: 'contact', piece };
  if (remark) return { kind: 'remark', piece };
  if (keys === noKeys) return personReading(source);
  const represented = representingEnd(text, folded, core, words, keys);
  if (represented > core.start && !isAddressed(source, represented)) return { kind: 'organization', piece };
  return personReading(source);
}

/** `K2ABC` is a name, and so is what precedes it in `Ann Holm K2ABC`. In `Chairman K2ABC`, that is its title. */
function signedReading(text: string, folded: string, piece: Piece, core: Span, words: ListWords): Reading | null {
  const tokens = wordsIn(text, core);
  const [before, last] = [tokens.at(-2), tokens.at(-1)];
  const sign = last && { start: last.start, end: last.end - Number(text[last.end - 1] === '.') };
  if (!sign || !isCallSign(sliceOf(text, sign))) return null;
  if (!before) return { kind: 'name', piece, prefixes: [], name: sign, rest: null };
  const lead = { start: core.start, end: before.end };
  if (/\d/u.test(sliceOf(text, lead))) return null;
  const reading = readingOf(text, folded, { ...piece, ...lead, brackets: [] }, words);
  if (reading.kind === 'title') return { kind: 'name', piece, prefixes: [lead], name: sign, rest: null };
  return reading.kind === 'name' && !reading.rest ? { ...reading, piece } : null;
}

/** An e-mail address or telephone number, unlike remarks such as "§§ 41-50" or "until 4 pm". */
const reachable = /@|\d{5}|\d\s\d{2}/u;

/** Maximum words in a street address, telephone number or e-mail address. */
const mostContactWords = 4;

/** `F5`, `2R`, `A25`, `3. tv`: where someone lives. */
function isAddress(bare: string): boolean {
  return /^(?:\p{L}{1,2}\s?\d{1,4}\p{L}?|\d{1,4}\s?\p{L}{1,2}(?:[\s.].{0,8})?)$/u.test(bare);
}

/** "alternate for Bo Ek", "arrived at 6:17": a remark in lowercase, or nothing but one. */
function isRemark(source: Source): boolean {
  const { text, core, words } = source;
  const end = phraseEnd(source, words.remarks, core.start, core.end);
  if (end === core.start) return false;
  return /^\p{Ll}/u.test(text.slice(core.start, core.end)) || end === core.end;
}

/** "der havde meldt afbud": a clause about the person before. */
function isClause(source: Source): boolean {
  const { core, words } = source;
  return phraseEnd(source, words.relatives, core.start, core.end) > core.start;
}

/** See `longestAt`. */
function phraseEnd({ folded, keys }: Source, matcher: PhraseMatcher<true>, at: number, end: number): number {
  return keys === noKeys ? at : longestAt(matcher, folded, at, end, keys);
}

/** "do Senhor Vereador Holm": a form of address follows the particle, so it is not an organisation. */
function isAddressed(source: Source, end: number): boolean {
  const { text, core, words } = source;
  const isParticle = nameParticles.has(text.slice(core.start, end).trim());
  return isParticle && phraseEnd(source, words.prefixes, end + 1, core.end) > end + 1;
}

function personReading(source: Source): Reading {
  const { text, folded, piece, core, words } = source;
  const prefixes = prefixesOf(source);
  const tokens = wordsIn(text, { start: prefixes.end, end: core.end });
  const first = tokens[0];
  if (!first) return { kind: 'title', piece };
  const length = nameLength(text, tokens, words);
  if (length === 0) return { kind: withoutName(source), piece };
  const name = { start: first.start, end: tokens[length - 1]?.end ?? first.end };
  const prefixed = prefixes.end > core.start;
  if (length === 1 && isInitial(text.slice(name.start, name.end))) return { kind: prefixed ? 'other' : 'party', piece };
  return named(source, prefixes, name, folded.slice(core.start, core.end));
}

/** Forms of address, offices and titles in lowercase at the start, each by itself, as long as they follow one another. */
function prefixesOf(source: Source): { spans: Span[]; end: number } {
  const { text, folded, core, words, keys } = source;
  const compound = compoundTitle(source);
  if (compound) return { spans: [compound], end: compound.end + 1 };
  const spans: Span[] = [];
  let at = core.start;
  for (let i = 0; i < mostPrefixes; i++) {
    const office = phraseEnd(source, words.prefixes, at, core.end);
    const lowercase = office === at && keys !== noKeys && /^\p{Ll}/u.test(text.slice(at, core.end));
    const known = lowercase ? longestAt(words.titles, folded, at, core.end, keys) : office;
    const unknown = known === at && i === 0;
    const end = unknown ? unknownEnd(source) : known;
    if (end === at || (i > 0 && isInitial(text.slice(at, end)))) break;
    spans.push({ start: at, end });
    at = end;
    while (at < core.end && /[\s,.:/–-]/u.test(folded[at] ?? '')) at++;
  }
  return { spans, end: at };
}

/** "~Stabs- og Servicechef~ Ann Holm": a title with a shortened compound ends with that, if a whole name follows. */
function compoundTitle({ text, folded, core, words, keys }: Source): Span | null {
  const printed = keys === noKeys ? '' : sliceOf(text, core);
  const [title] = /^.{0,60}\p{L}- \p{Ll}{2,3} \p{L}{4,40}(?=(?: \p{Lu}[\p{L}.'’-]{0,30}){2,5} ?$)/u.exec(printed) ?? [];
  const span = { start: core.start, end: core.start + (title?.length ?? 0) };
  return title && firstPhrase(words.titles, sliceOf(folded, span), keys) ? span : null;
}

/** The end of a title that is in no word list; the start if there is none. */
function unknownEnd(source: Source): number {
  const { text, core, words, keys } = source;
  const word = core.start + unknownTitle(text.slice(core.start, core.end), words);
  return keys === noKeys ? word : Math.max(word, qualifiedTitle(source), rankedOffice(source));
}

/** `1. Bürgermeister Ek`, `2nd deputy leader Ek`, `1er adjoint`, `1:e vice ordförande`: a number that ranks the office after it; else the start. */
function rankedOffice(source: Source): number {
  const { folded, core, words } = source;
  const rank = /^\d{1,2}(?:\.?[ºª°]|\.|:?\p{Ll}{1,4})\s{1,3}/u.exec(folded.slice(core.start, core.start + rankLetters));
  if (!rank) return core.start;
  const from = core.start + rank[0].length;
  const end = phraseEnd(source, words.titles, from, core.end);
  return end > from ? end : core.start;
}

/** Characters of the longest rank, with the spaces after it: `12.º `. */
const rankLetters = 10;

/** Letters of a word in lowercase, and nothing else, before a whole name: "dekan Ann Holm". */
function unknownTitle(printed: string, { functionWords }: NameWords): number {
  const word = /^(\p{Ll}[\p{Ll}-]{3,30}|\p{Lu}\.\p{Lu}{3}\.)(?=(?:\s\p{Lu}[\p{L}'’.-]{0,30}){2,4}\s{0,2}$)/u.exec(
    printed,
  )?.[1];
  return word !== undefined && !functionWords.has(word) ? word.length : 0;
}

/** "Technical director Ann Holm", "teknisk sjef Ann Holm", "a Senhora Vereadora Ana Ramos": a word before an office and a whole name; else the start. */
function qualifiedTitle({ text, folded, core, words, keys }: Source): number {
  const word = /^(\p{L}[\p{L}-]{0,20})\s(?=\p{L})/u.exec(text.slice(core.start, core.end));
  if (!word?.[1]) return core.start;
  const from = core.start + word[0].length;
  const isArticle = /^\p{Ll}{1,2}$/u.test(word[1]) || words.functionWords.has(word[1]) || nameParticles.has(word[1]);
  const isAdjective = /^\p{L}\p{Ll}{3}/u.test(word[1]) && /^\p{Ll}/u.test(text.slice(from, core.end));
  if (!isArticle && !isAdjective) return core.start;
  const first = longestAt(isArticle ? words.prefixes : words.titles, folded, from, core.end, keys);
  const next = /^\s\p{Ll}/u.test(text.slice(first, core.end)) ? first + 1 : first;
  const end =
    isArticle && next > first ? Math.max(first, longestAt(words.titles, folded, next, core.end, keys)) : first;
  return end > from && /^\.?\s\p{Lu}/u.test(text.slice(end, core.end)) ? end : core.start;
}

/** "The Honourable Madam Speaker Councillor": more than four offices in a row are a list of offices. */
const mostPrefixes = 4;

function withoutName(source: Source): 'title' | 'aside' | 'other' {
  const { text, core } = source;
  const printed = text.slice(core.start, core.end);
  if (isTitle(source, core)) return 'title';
  return partCount(printed) <= 3 && /^\p{L}/u.test(printed) ? 'aside' : 'other';
}

/** Longest title in words; a longer text with a title word in it is prose. */
const mostTitleWords = 9;

/** A title word among few words, most of them in capitals, or the first of them a title word. */
function isTitle({ text, folded, words, keys }: Source, span: Span): boolean {
  if (keys === noKeys) return false;
  const printed = text.slice(span.start, span.end).trim();
  const plain = folded.slice(span.start, span.end).trim();
  if (partCount(printed) > mostTitleWords || /\d/u.test(printed) || !firstPhrase(words.titles, plain, keys))
    return false;
  const all = printed.split(/\s+/u);
  const lowercase = all.filter((word) => /^\p{Ll}(?!['’]\p{Lu})/u.test(word)).length;
  const opens = openingOf(words.titles, plain, keys) !== null || /^\p{Ll}{2,30}-\s/u.test(printed);
  return lowercase <= all.length / 2 || (/^\p{Ll}/u.test(printed) && opens);
}

/** A run of capitalised words: all of it a name, a title before a name, or a title and no name. */
function named(source: Source, prefixes: { spans: Span[]; end: number }, run: Span, folded: string): Reading {
  const { text, piece, core, words, keys } = source;
  const prefixed = prefixes.end > core.start;
  const stop = keys === noKeys ? null : lastStop(words, source.folded.slice(run.start, run.end), keys);
  const titleEnd = stop === null ? prefixes.end : run.start + stop;
  const nameTokens = wordsIn(text, { start: titleEnd, end: run.end });
  const first = nameTokens[0];
  const other = (): Reading => ({ kind: isTitle(source, core) ? 'title' : 'other', piece });
  if (!first || isRemainder(text, nameTokens)) return other();
  const before = folded.slice(0, titleEnd - core.start);
  if (stop !== null && !firstPhrase(words.titles, before, keys)) return { kind: 'other', piece };
  const name = withoutHonours({ start: first.start, end: run.end }, nameTokens, source);
  const rest = restOf(source, { start: run.end, end: piece.end });
  if (rest?.kind === 'title') name.end = beforeAcronym(text, nameTokens, name.end);
  const sure = prefixed || stop !== null || nameTokens.length > 1;
  if (rest && !sure && rest.kind !== 'remark') return other();
  const isBare = !prefixed && nameTokens.length === 1 && isTooBare(text.slice(name.start, name.end));
  if (isBare) return { kind: 'party', piece };
  const title = stop === null ? null : trimmedPrefix(text, { start: prefixes.end, end: first.start });
  const ahead = title ?? prefixes.spans.at(-1);
  if (ahead && endsOpen(text.slice(ahead.start, ahead.end), words)) return { kind: 'title', piece };
  return { kind: 'name', piece, prefixes: [...prefixes.spans, ...(title ? [title] : [])], name, rest };
}

/** "Director of" Care: the words after a function word continue the title. */
function endsOpen(title: string, { functionWords }: NameWords): boolean {
  const last = /\s(\p{Ll}{1,3})\s{0,2}$/u.exec(title)?.[1];
  return last !== undefined && functionWords.has(last);
}

/** "Hank Holm HAB member": capitals before a title belong to it. */
function beforeAcronym(text: string, tokens: readonly Span[], end: number): number {
  const last = tokens.at(-1);
  const before = tokens.at(-2);
  return last && before && tokens.length > 2 && isInitials(text.slice(last.start, last.end)) ? before.end : end;
}

function withoutHonours(
  name: Span,
  tokens: readonly Span[],
  { text, folded, words }: Source,
): { start: number; end: number } {
  let count = tokens.length;
  while (count > 1) {
    const token = tokens[count - 1];
    if (!token || !(words.postNominals.has(sliceOf(folded, token)) || (count > 2 && degrees.has(sliceOf(text, token)))))
      break;
    count--;
  }
  return { start: name.start, end: tokens[count - 1]?.end ?? name.end };
}

function trimmedPrefix(text: string, span: Span): Span | null {
  const printed = text.slice(span.start, span.end).replace(/[\s,:–-]{1,5}$/u, '');
  return printed ? { start: span.start, end: span.start + printed.length } : null;
}

/** The text after the name. The caller handles brackets. */
function restOf(source: Source, span: Span): Rest | null {
  const { text, folded, words, keys } = source;
  let { start } = span;
  while (start < span.end && /[\s"“”'*.]/u.test(text[start] ?? '')) start++;
  const bracketed = '([{'.includes(text[start] ?? ' ');
  if (bracketed) start = afterBracket(text, start, span.end);
  if (start >= span.end) return null;
  const rest = { start, end: span.end };
  const begins = (matcher: PhraseMatcher<true>) => phraseEnd(source, matcher, start, span.end) > start;
  if (begins(words.relatives) || begins(words.remarks)) return { kind: 'remark', span: rest };
  if (bracketed) return null;
  const representing = representingEnd(text, folded, rest, words, keys);
  if (representing > start) return { kind: 'organization', span: { start: representing, end: span.end } };
  return { kind: isTitle(source, rest) ? 'title' : 'other', span: rest };
}

/** `(S) for Ann Holm`: after the bracket, where no other follows. */
function afterBracket(text: string, start: number, end: number): number {
  const bracket = /^[([{][^()[\]{}]{0,60}[)\]}]\s{1,3}(?=\p{Ll})/u.exec(text.slice(start, end))?.[0].length;
  return bracket === undefined ? end : start + bracket;
}
