// Splits text into sentences. A full stop ends one unless it belongs to an abbreviation, number, initial or date.

import { hasWord, isLowercaseAt, isSpaceAt } from './characters.ts';
import type { Calendar } from './dates.ts';
import { fold } from './folding.ts';
import { isSuffix } from './name-suffixes.ts';
import { type Span, spanKey, trimmed } from './span.ts';

/** What a language adds to the splitting. */
export interface SentenceWords {
  /** In lowercase, without their last full stop ("kr", "jf", "f.eks"). */
  readonly abbreviations: ReadonlySet<string>;
  /** A day's full stop before the name of its month ends nothing: "am 31. Januar". */
  readonly calendar: Pick<Calendar, 'months'>;
  /** Words of money, without their full stop: after an amount one may end a sentence, "for 900 kr. Forslaget …". */
  readonly currencies: ReadonlySet<string>;
}

/** Characters after a full stop in which the name of a month is looked for. */
const monthReach = 14;

/** Caches the sentences of the last text, because several rules split the same span. */
const latest = new WeakMap<SentenceWords, { text: string; readonly spans: Map<number, readonly Span[]> }>();

/** Splits a span of canonical text; line feeds and tabs (blocks, cells) always end a sentence. */
export function sentencesIn(text: string, span: Span, words: SentenceWords): readonly Span[] {
  const before = latest.get(words);
  const kept = before?.text === text ? before : { text, spans: new Map<number, readonly Span[]>() };
  if (kept !== before) latest.set(words, kept);
  // An equal copy of the text would be compared character by character on every call.
  kept.text = text;
  const place = spanKey(span);
  const known = kept.spans.get(place);
  if (known) return known;
  const sentences = split(text, span, words);
  kept.spans.set(place, sentences);
  return sentences;
}

const [tab, lineFeed] = [9, 10];
/** Characters that may end a sentence, and a code above them all, which rules out most letters at once. */
const stops = '.!?';
const afterStops = 0x40;

function split(text: string, span: Span, words: SentenceWords): Span[] {
  const sentences: Span[] = [];
  let start = span.start;
  const close = (end: number) => {
    if (hasWord(text, start, end)) sentences.push(trimmed(text, { start, end }));
    start = end;
  };
  for (let i = span.start; i < span.end; i++) {
    const code = text.charCodeAt(i);
    if (code >= afterStops) continue;
    if (code === lineFeed || code === tab) close(i);
    else if (stops.includes(text.charAt(i)) && endsSentence(text, i, span.end, words))
      close(closingEnd(text, i + 1, span.end));
  }
  close(span.end);
  return sentences;
}

/** Characters after a full stop that belong to its sentence. */
const closing = `"”’')].!?`;

function closingEnd(text: string, from: number, end: number): number {
  let i = from;
  while (i < end && closing.includes(text.charAt(i))) i++;
  return i;
}

function endsSentence(text: string, at: number, end: number, words: SentenceWords): boolean {
  const next = nextWord(text, at + 1, Math.min(end, at + 6));
  if (next === null) return false;
  if (text.charAt(at) !== '.') return next < 0 || !isLowercaseAt(text, next);
  if (next >= 0 && isLowercaseAt(text, next)) return false;
  const before = wordBefore(text, at);
  if (text[next - 1] === '(' && isSuffix(before)) return false;
  if (/^\p{Lu}$|^(?:\p{L}{1,3}\.){1,4}\p{L}{1,2}$/u.test(before)) return false;
  // "c. 25"
  if (/^\p{Ll}$/u.test(before) && next >= 0 && text[at - 3] === ',' && /\d/u.test(text.charAt(next))) return false;
  if (isAbbreviation(before.toLowerCase(), words) || /^§{1,2}\d{3}/u.test(before))
    return next < 0 || (isAmount(text, at - before.length, before, words) && /\p{Lu}/u.test(text.charAt(next)));
  if (!/^\d{1,2}$/u.test(before) || next < 0) return true;
  return !(/\d/u.test(text.charAt(next)) || isMonth(text.slice(at + 1, at + monthReach), words));
}

/** "nr", and "CVR-nr" of which it is the last part. */
function isAbbreviation(word: string, { abbreviations }: SentenceWords): boolean {
  return abbreviations.has(word) || abbreviations.has(word.slice(word.lastIndexOf('-') + 1));
}

/** "21.380 kr": a word of money after a number. */
function isAmount(text: string, start: number, word: string, { currencies }: SentenceWords): boolean {
  return (
    currencies.has(word.toLowerCase()) && /\d[\d.,–-]{0,3}\s{0,2}$/u.test(text.slice(Math.max(0, start - 6), start))
  );
}

function isMonth(following: string, { calendar }: SentenceWords): boolean {
  const word = /^\s{1,3}(\p{L}{3,12})/u.exec(following)?.[1];
  return word !== undefined && calendar.months.has(fold(word));
}

/**
 * Given the text between a full stop and `end`, returns where the next word begins, after characters that close and open:
 * -1 where none is in reach, null if the full stop is inside a word.
 */
function nextWord(text: string, from: number, end: number): number | null {
  let at = from;
  while (at < end && at - from < maxRunLength && closing.includes(text.charAt(at))) at++;
  if (at >= end) return -1;
  if (!isSpaceAt(text, at)) return null;
  const spaceStart = at;
  while (at < end && at - spaceStart < maxRunLength && isSpaceAt(text, at)) at++;
  if (at < end && opening.includes(text.charAt(at))) at++;
  return at < end && !isSpaceAt(text, at) ? at : -1;
}

/** Maximum characters of one kind after a full stop. */
const maxRunLength = 3;
const opening = `"“”„'(`;

/** The text before an offset, back to a space, bracket or quote; empty if it is longer than any word. */
function wordBefore(text: string, at: number): string {
  let start = at;
  while (
    start > 0 &&
    at - start <= longestWord &&
    !isSpaceAt(text, start - 1) &&
    !'(„"“'.includes(text.charAt(start - 1))
  )
    start--;
  return at - start > longestWord ? '' : text.slice(start, at);
}

const longestWord = 30;
