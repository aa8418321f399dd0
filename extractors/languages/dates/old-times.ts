// Finds the times of day of older minutes, and the words that put a time before or after noon.
//
//   Kl. 1700   ·   Kl. 7½ Aften   ·   7 3/4 Uhr   ·   halb acht Uhr   ·   half past seven o'clock in the evening

import type { Span } from '#extractors/text/span.ts';
import { clock, type PrintedTime } from '#extractors/text/times.ts';
import { type Lexicon, perLexicon } from '../lexicon.ts';
import { anyOf, compoundNumbersOf } from './compound-numbers.ts';

export interface DayPart extends Span {
  readonly part: 'morning' | 'afternoon' | 'night';
}

interface Patterns {
  readonly clue: RegExp;
  readonly time: RegExp;
  readonly partAfter: RegExp;
  readonly partAtEnd: RegExp;
  readonly partBefore: RegExp;
  readonly parts: ReadonlyMap<string, DayPart['part']>;
}

const fractions: Readonly<Record<string, number>> = { '¼': 15, '½': 30, '¾': 45, '1/4': 15, '1/2': 30, '3/4': 45 };
/** Characters beside a time in which the part of the day is looked for. */
const reach = 45;

const patternsOf = perLexicon((lexicon): Patterns => {
  const { beforeHour, afterHour, hourOffsets, dayParts } = lexicon.language.historical;
  const { hourParts } = lexicon.language.general;
  const parts = new Map(dayParts.flatMap(([part, words]) => words.map((word) => [word, part] as const)));
  const [before, after, part] = [anyOf(beforeHour), anyOf(afterHour), anyOf(parts.keys())];
  const fraction = anyOf(Object.keys(fractions));
  const offset = anyOf(Object.keys(hourOffsets));
  const hour = String.raw`\d{1,2}|${compoundNumbersOf(lexicon).pattern}`;
  const minutes = String.raw` ?(?<fraction>${fraction})|(?<=\d) ?(?<minute>[0-5]\d)| \p{L}{1,2} (?<part>${anyOf(Object.keys(hourParts))})`;
  return {
    clue: new RegExp(String.raw`(?<!\p{L})(?:${before}|${after}|${offset}|${part})(?!\p{L})`, 'u'),
    time: new RegExp(
      String.raw`(?<![\p{L}\d/]|\d[.,:])(?<before>${before}[.:]{0,2}\s{0,3})?(?<time>(?:(?<offset>${offset})\s{0,3})?(?<hour>${hour})(?:${minutes})?)(?![\d/]|[.,:]\d)(?<after>\s{0,3}${after})?(?!\p{L})`,
      'gu',
    ),
    partAfter: new RegExp(String.raw`^((?:\s{0,3}${after})?[\s,]{1,4})(${part})(?!\p{L})`, 'u'),
    partAtEnd: new RegExp(String.raw`(?<!\p{L})${part}$`, 'u'),
    // A date may stand in between, but no other time and no end of a sentence.
    partBefore: new RegExp(
      String.raw`(?<![\p{L}\d]|(?<!\d)\d{1,2}\s)(${part})(?!\p{L})(?:[^.:;]|(?<=\d|\s\p{L}{1,2})[.:](?!\d)){0,32}$`,
      'u',
    ),
    parts,
  };
});

/** Given folded text, returns its times with fractions, without a separator, or in words. */
export function oldTimes(folded: string, lexicon: Lexicon): PrintedTime[] {
  const { clue, time } = patternsOf(lexicon);
  if (!clue.test(folded)) return [];
  return Array.from(folded.matchAll(time)).flatMap(({ groups = {}, index }) => {
    const { before = '', time: printed = '', offset, hour = '', fraction, minute, part = '', after } = groups;
    const span = { start: index + before.length, end: index + before.length + printed.length };
    const { hourOffsets } = lexicon.language.historical;
    const isDigits = /^\d/u.test(hour);
    const isMarked = after !== undefined || (before !== '' && (isDigits || !isArticle(hour, lexicon)));
    // "half past seven" needs no other word, unlike "halv otte". "Two afternoon sessions" are no time.
    const isPhrase = offset?.includes(' ') || followingPart(folded, span, lexicon)?.isPhrase;
    // `1930 Uhr` is a time, but `1930 uur` may be a number of hours and `Saal 2 15 Uhr` a room.
    if (!(isMarked || isPhrase) || (minute !== undefined && before === '')) return [];
    const minutes =
      60 * compoundNumbersOf(lexicon).parse(hour) +
      (fractions[fraction ?? ''] ?? lexicon.language.general.hourParts[part] ?? Number(minute ?? 0)) +
      (hourOffsets[offset?.replace(/\s{1,3}/gu, ' ') ?? ''] ?? 0);
    // Half an hour before one is 12:30.
    const value = clock(Math.floor(minutes / 60) || (offset ? 12 : 0), minutes % 60, undefined);
    return value === null ? [] : [{ ...span, value }];
  });
}

function isArticle(word: string, { language }: Lexicon): boolean {
  return language.general.functionWords.includes(word) && language.general.numberWords[word] === 1;
}

function followingPart(folded: string, { end }: Span, lexicon: Lexicon): (DayPart & { isPhrase: boolean }) | null {
  const { partAfter, parts } = patternsOf(lexicon);
  const [, gap = '', words = ''] = partAfter.exec(folded.slice(end, end + reach)) ?? [];
  const part = parts.get(words.replace(/\s{1,3}/gu, ' '));
  const start = end + gap.length;
  return part ? { start, end: start + words.length, part, isPhrase: words.includes(' ') } : null;
}

/** The words beside a time that name its part of the day: "in the evening", "Fm.", "nachmittags". */
export function dayPartOf(folded: string, time: Span, lexicon: Lexicon): DayPart | null {
  const following = followingPart(folded, time, lexicon);
  if (following) return { start: following.start, end: following.end, part: following.part };
  const { partBefore, parts } = patternsOf(lexicon);
  const from = Math.max(0, time.start - reach);
  const before = partBefore.exec(folded.slice(from, time.start));
  const [words, index] = [before?.[1] ?? '', before?.index ?? 0];
  const part = parts.get(words.replace(/\s{1,3}/gu, ' '));
  // Short abbreviations such as "em" are also words, so they count only after the time.
  return part && words.length > 3 ? { start: from + index, end: from + index + words.length, part } : null;
}

/** The same words at the end of a time that includes them. */
export function dayPartWithin(folded: string, time: Span, lexicon: Lexicon): Span | null {
  const words = patternsOf(lexicon).partAtEnd.exec(folded.slice(time.start, time.end));
  return words && { start: time.start + words.index, end: time.end };
}

/** `HH:MM` of a twelve-hour clock on the 24-hour clock. */
export function inDayPart(value: string, part: DayPart['part']): string {
  const [hour = 0, minute = 0] = value.split(':').map(Number);
  const isLate = part === 'afternoon' || (part === 'night' && hour >= 5 && hour < 12);
  if (hour === 0 || (!isLate && part !== 'night')) return value;
  return clock(hour, minute, isLate ? 'p' : 'a') ?? value;
}
