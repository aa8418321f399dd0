// The sentences of an item → papers they name as attached.
//
//   Beretningen vedlægges dette referat.                      → Beretningen
//   Anna gennemgik regnskabet, som er vedlagt som bilag.      → regnskabet
//   Financial Reports. See attached.                          → Financial Reports
//   See attached report.                                      → attached report

import { type AttachmentMatchers, attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { isOfOtherPaper } from '#extractors/parse/attachments/citations.ts';
import { attachmentThresholds as t } from '#extractors/parse/attachments/thresholds.ts';
import {
  findPhrases,
  hasPhrase,
  type PhraseMatch,
  startsWithPhrase,
  wholeIn,
} from '#extractors/text/phrases/matcher.ts';
import { wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';

export interface Mention {
  readonly name: Span;
  /** A paper only pointed at, or named by its number alone. */
  readonly vague: boolean;
}

/** Given an item without a list, returns the papers its own text calls attached, in printed order. */
export function mentionsIn(segmented: Segmented, item: Pick<ItemSegment, 'title' | 'body'>): Mention[] {
  const { layout, folded, lexicon } = segmented;
  const matchers = attachmentMatchers(lexicon);
  const region = regionOf(item);
  const all = wordKeysWithin(folded, region.start, region.end);
  if (![matchers.attached, matchers.bracketed].some((matcher) => hasPhrase(matcher, all.folded, all))) return [];
  const own = sentencesIn(layout.text, region, lexicon);
  return own.flatMap((sentence, i) => {
    const text = folded.slice(sentence.start, sentence.end);
    const plain = findPhrases(matchers.attached, text).filter((found) => isPlain(matchers, text, found));
    const match = longest([...plain, ...bracketed(matchers, text)]);
    if (!match || isNegated(matchers, text, match.start)) return [];
    return mentionOf(segmented, sentence, own[i - 1], match);
  });
}

/** Title and text; a title read from the agenda at the head of the minutes has other items between. */
function regionOf({ title, body }: Pick<ItemSegment, 'title' | 'body'>): Span {
  const isApart = body.start - title.end > t.entryChars;
  return { start: isApart ? body.start : title.start, end: Math.max(title.end, body.end) };
}

function longest<T>(matches: readonly PhraseMatch<T>[]): PhraseMatch<T> | undefined {
  return matches.toSorted((a, b) => a.start - b.start || b.end - a.end)[0];
}

/** `(vedlagt)`, `[copy attached]`: with its brackets. */
function bracketed(matchers: AttachmentMatchers, text: string): Match[] {
  return findPhrases(matchers.bracketed, text).flatMap((match) => {
    const inside =
      /[([]\s?$/u.test(text.slice(Math.max(0, match.start - 2), match.start)) &&
      /^\s?[.,]?[)\]]/u.test(text.slice(match.end, match.end + 3));
    if (inside) return [{ ...match, start: match.start - 1, end: match.end + 1 }];
    return closesNote(matchers, text, match) ? [match] : [];
  });
}

/** `Findings of Fact attached.`: a few words without a verb, closed by the word for attached. */
function closesNote(matchers: AttachmentMatchers, text: string, match: Match): boolean {
  const before = text.slice(0, match.start);
  if (startsWithPhrase(matchers.nouns, text.slice(match.start, match.end))) return false;
  if (match.start < 3 || !/^\s?\.?\s?$/u.test(text.slice(match.end)) || before.length > t.noteChars) return false;
  return ![matchers.verbs, matchers.nouns, matchers.negations].some((matcher) => hasPhrase(matcher, before));
}

/** `bilag 2` alone is one only in brackets, on a line of its own or behind the last comma; behind "se" or "jf." anywhere. */
function isPlain(matchers: AttachmentMatchers, text: string, match: Match): boolean {
  if (match.meaning !== 'mention') return true;
  if (isOfOtherPaper(text, match.end)) return false;
  const bare = findPhrases(matchers.nouns, text.slice(match.start, match.end)).some((noun) => noun.start === 0);
  const before = text.slice(Math.max(0, match.start - 2), match.start);
  const behind = text.slice(match.end);
  const isLine = /^(?:|,\s)$/u.test(before) && /^[\s.,;]{0,3}$/u.test(behind);
  const isAside = before === ', ' && /^,\s/u.test(behind);
  return (
    !bare || isLine || isAside || /[([][^()[\]]{0,30}$/u.test(text.slice(Math.max(0, match.start - 32), match.start))
  );
}

function isNegated(matchers: AttachmentMatchers, text: string, at: number): boolean {
  return hasPhrase(matchers.negations, text.slice(Math.max(0, at - t.negationChars), at));
}

type Match = PhraseMatch<'behind' | 'before' | 'pointer' | 'mention'>;

function mentionOf(segmented: Segmented, sentence: Span, before: Span | undefined, match: Match): Mention[] {
  const start = sentence.start + match.start;
  const end = sentence.start + match.end;
  const numbered = match.meaning === 'mention' ? null : numberedAs(segmented, { start, end: sentence.end }, end);
  if (numbered) return [{ name: numbered, vague: true }];
  if (match.meaning === 'mention') return named(segmented, withoutLead(segmented, { start, end }), true);
  if (match.meaning === 'behind')
    return named(segmented, nameBehind(segmented, { start: end, end: sentence.end }), false);
  if (match.meaning === 'pointer') {
    const word = segmented.folded.slice(start, end).lastIndexOf(' ') + 1;
    const behind = nameBehind(segmented, { start: end, end: sentence.end });
    const printed = segmented.layout.text.slice(behind.start, behind.end);
    const from = /^\p{Ll}[^\s]{0,40}\s/u.test(printed) ? behind.start : start + word;
    if (/^\p{Ll}/u.test(printed)) return named(segmented, { start: from, end: behind.end }, true);
  }
  const inFront = nameBefore(segmented, { start: sentence.start, end: start }, isPredicate(segmented, { start, end }));
  const found = named(segmented, inFront, false);
  if (found.length > 0 || !before || start - sentence.start > 3) return found;
  return named(segmented, nameBefore(segmented, before, true), false);
}

/** `… is attached to these minutes as Appendix A`: the minutes call it by its number. */
function numberedAs({ folded, layout, lexicon }: Segmented, span: Span, end: number): Span | null {
  const nouns = findPhrases(
    attachmentMatchers(lexicon).nouns,
    folded.slice(span.start, Math.min(span.end, end + t.asChars)),
  );
  const noun = nouns.find((found) =>
    /^(?:\s|[^.,;:()]{0,40}\s\p{L}{2,4}\s)?$/u.test(folded.slice(end, span.start + found.start)),
  );
  if (!noun) return null;
  const start = span.start + noun.start;
  const number = /^\s(?:\d{1,3}|["“]?\p{Lu}["”]?|[IVX]{2,4})(?=[\s.,;)]|$)/u.exec(
    layout.text.slice(span.start + noun.end, span.end),
  );
  return number ? { start, end: span.start + noun.end + number[0].length } : null;
}

/** `(bilag 2)` → `bilag 2`: from the noun on. */
function withoutLead({ folded, lexicon }: Segmented, span: Span): Span {
  const noun = findPhrases(attachmentMatchers(lexicon).nouns, folded.slice(span.start, span.end)).at(-1);
  return noun ? { start: span.start + noun.start, end: span.end } : span;
}

/** What stands behind "attached is", up to the end of its clause. */
function nameBehind({ folded, lexicon }: Segmented, span: Span): Span {
  const matchers = attachmentMatchers(lexicon);
  const text = folded.slice(span.start, span.end);
  const stops = [...findPhrases(matchers.stops, text), ...findPhrases(matchers.verbs, text)]
    .map((match) => match.start)
    .filter((at) => at > 1);
  const sign = /[.;:,()]/u.exec(text)?.index ?? text.length;
  return trimmed(folded, { start: span.start, end: span.start + Math.min(text.length, sign, ...stops) });
}

/** The subject of what is said to be attached: the last clause, up to its verb, without its maker. */
function nameBefore(segmented: Segmented, span: Span, isSubject: boolean): Span {
  const matchers = attachmentMatchers(segmented.lexicon);
  const clause = lastClause(segmented, span);
  const text = segmented.folded.slice(clause.start, clause.end);
  const active = findPhrases(matchers.actives, text).at(-1)?.end;
  const from = clause.start + (active ?? (isSubject ? undefined : attributedFrom(matchers, text)) ?? 0);
  const rest = segmented.folded.slice(from, clause.end);
  const verb = findPhrases(matchers.verbs, rest)
    .map((match) => match.start)
    .filter((at) => at > 0);
  const end = Math.min(rest.length, ...verb);
  return withoutMaker(segmented, withoutOpening(segmented, { start: from, end: from + end }));
}

/** `… is attached`: said of the subject of the sentence; `…, attached hereto`, `(attached)`: of what stands right before. */
function isPredicate({ folded, lexicon }: Segmented, { start, end }: Span): boolean {
  const { verbs, bracketed: participles } = attachmentMatchers(lexicon);
  const verb = startsWithPhrase(verbs, folded.slice(start, end));
  return verb !== null && wholeIn(participles, folded.slice(start, start + verb.end)) === null;
}

/** `Joan brought the draft of the budget (attached)`: from the last article on that opens what is attached. */
function attributedFrom(matchers: AttachmentMatchers, text: string): number | undefined {
  const joined = new Set(findPhrases(matchers.joining, text).map(({ end }) => end + 1));
  const free = findPhrases(matchers.articles, text).filter(({ start }) => !joined.has(start));
  const from = free.reduce((last, { start }) => Math.max(last, start), -1);
  return from < 0 || hasPhrase(matchers.verbs, text.slice(from)) ? undefined : from;
}

/** Behind the last semicolon, colon or dash that stands outside brackets. */
function lastClause({ layout }: Segmented, span: Span): Span {
  const text = layout.text.slice(span.start, span.end);
  let depth = 0;
  let start = 0;
  for (let i = 0; i < text.length; i++) {
    const sign = text[i] ?? '';
    if (sign === '(' || sign === '[') depth++;
    if (sign === ')' || sign === ']') depth = Math.max(0, depth - 1);
    const parts = /[;:]/u.test(sign) || (/[-–—]/u.test(sign) && /\s/u.test(text[i - 1] ?? '') && i < text.length - 2);
    if (depth === 0 && parts && /[\p{L}\d]/u.test(text.slice(i + 1))) start = i + 1;
  }
  return trimmed(layout.text, { start: span.start + start, end: span.end });
}

/** Without list marks, a sentence's first words such as "copy of", and signs at the ends. */
function withoutOpening(segmented: Segmented, span: Span): Span {
  const { layout, folded, lexicon } = segmented;
  let { start, end } = trimmed(layout.text, span);
  start +=
    /^(?:\(?(?:\d{1,3}|\p{Ll}|[ivx]{2,4})[.)/]\s{1,3}|[•●▪*–-]\s{0,3}){0,6}/u.exec(layout.text.slice(start, end))?.[0]
      .length ?? 0;
  for (let round = 0; round < t.leadRounds; round++) {
    const lead = findPhrases(attachmentMatchers(lexicon).lead, folded.slice(start, end));
    start += Math.max(0, ...lead.filter((match) => match.start <= 1).map((match) => match.end));
  }
  while (end > start && /[\s.,;:(–—-]/u.test(layout.text[end - 1] ?? '')) end--;
  return trimmed(layout.text, { start, end });
}

/** `Formandsberetningen af Anna Holm` → without "af Anna Holm": a person made it. */
function withoutMaker({ layout, folded, lexicon }: Segmented, span: Span): Span {
  const makers = findPhrases(attachmentMatchers(lexicon).makers, folded.slice(span.start, span.end));
  const maker = makers.find(
    (match) => match.start > 0 && /^\s{0,2}\p{Lu}/u.test(layout.text.slice(span.start + match.end, span.end)),
  );
  return maker ? trimmed(layout.text, { start: span.start, end: span.start + maker.start }) : span;
}

/** A name has letters, is no pronoun, no whole sentence, does not end with a small word, and says more than "the attachments". */
function named({ layout, folded, lexicon }: Segmented, name: Span, vague: boolean): Mention[] {
  const words = folded.slice(name.start, name.end).match(/[\p{L}\p{N}][\p{L}\p{N}'’.-]{0,40}/gu) ?? [];
  if (words.length === 0 || words.length > t.nameWords || !/\p{L}{3}/u.test(layout.text.slice(name.start, name.end)))
    return [];
  const only = words.length === 1 ? words[0] : undefined;
  const matchers = attachmentMatchers(lexicon);
  if (only !== undefined && matchers.pronouns.has(only)) return [];
  const text = folded.slice(name.start, name.end);
  const printed = layout.text.slice(name.start, name.end);
  if (hasPhrase(matchers.nouns, text) && !/\d|\s\p{Lu}{1,3}$/u.test(printed)) return [];
  if (matchers.pronouns.has(words[0] ?? '') && !startsWithPhrase(matchers.articles, text)) return [];
  const last = words.at(-1) ?? '';
  const isSmall = last.length <= t.smallWord && lexicon.language.general.functionWords.some((word) => word === last);
  if (words.length > 1 && isSmall && !/\p{Ll}\s\p{Lu}$/u.test(printed)) return [];
  return [{ name, vague }];
}
