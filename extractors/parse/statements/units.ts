// Splits item text into units (sentences, lines and rows) without bullets and speaker names.
//
//   • The board agreed.        Councillor Ek: I move that …        Bo Ek, A31 ⇥ genvalgt
//     ^ unit                                 ^ unit, said by Ek     one unit
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { isLowercaseAt, wordCount } from '#extractors/text/characters.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { type WordKeys, wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import type { Span } from '#extractors/text/span.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import { bareName } from '../votes/names.ts';
import { optionsOf } from '../votes/options.ts';
import { printedSentences } from './printed-sentences.ts';

export interface Unit extends Span {
  /** Folded words of the unit. */
  readonly folded: string;
  /** Keys of its words: see text/phrases/word-keys.ts. */
  readonly keys: WordKeys;
  readonly words: number;
  /** Whether it starts or ends a block. */
  readonly first: boolean;
  readonly last: boolean;
  /** It begins with a lowercase letter. */
  readonly lowercase: boolean;
  /** It begins a printed line with a label, whatever is above: "In favour: Ek, Lund". */
  readonly labelled: boolean;
  /** It follows a bullet, number or letter of a list. */
  readonly listed: boolean;
  /** Start offset including its number or letter, but not a bullet. */
  readonly numbered: number;
  /** The speaker in a transcript: "Councillor Ek: …". */
  readonly speaker: Span | null;
}

/** Given a span, returns its units in printed order. */
export function unitsIn(segmented: Segmented, span: Span): Unit[] {
  const { layout } = segmented;
  let speaker: Span | null = null;
  return printedSentences(segmented, span).flatMap((sentence) => {
    const first = startsBlock(layout.text, sentence, span);
    const marked = withoutMark(segmented, sentence, first);
    const spoken = first ? speakerOf(segmented, marked) : null;
    if (first) speaker = spoken?.name ?? null;
    const start = spoken?.from ?? marked.start;
    const unit = unitAt(
      segmented,
      { start, end: sentence.end },
      { first, listed: marked.listed, numbered: spoken ? start : marked.numbered, speaker },
    );
    return unit.words > 0 ? [unit] : [];
  });
}

function unitAt(
  segmented: Segmented,
  span: Span,
  traits: Pick<Unit, 'first' | 'listed' | 'numbered' | 'speaker'>,
): Unit {
  const keys = wordKeysWithin(segmented.folded, span.start, span.end);
  const { folded } = keys;
  const last = /^[ ]{0,3}(?:[\n\t]|$)/u.test(segmented.layout.text.slice(span.end, span.end + 4));
  return {
    start: span.start,
    end: span.end,
    first: traits.first,
    listed: traits.listed,
    numbered: traits.numbered,
    speaker: traits.speaker,
    folded,
    keys,
    last,
    lowercase: isLowercaseAt(segmented.layout.text, span.start),
    labelled: /^\p{L}[\p{L} -]{1,24}:\s/u.test(folded) && opensLine(segmented, span.start),
    words: wordCount(folded),
  };
}

function opensLine({ layout }: Segmented, start: number): boolean {
  return linesIn(layout, { start, end: start + 1 })[0]?.words[0]?.start === start;
}

function startsBlock(text: string, sentence: Span, zone: Span): boolean {
  return (
    sentence.start <= zone.start || /[\n\t]\s{0,3}$/u.test(text.slice(Math.max(0, sentence.start - 4), sentence.start))
  );
}

/** Strips bullets and list numbers. */
function withoutMark(
  { layout: { text }, lexicon }: Segmented,
  sentence: Span,
  first: boolean,
): Span & Pick<Unit, 'numbered' | 'listed'> {
  const mark =
    /^(?:[•●○◦▪■□*·\uF0B7\uF0A7\u2023\u200B–—-]\s{0,4}){1,6}/u.exec(
      text.slice(sentence.start, sentence.start + 12),
    )?.[0].length ?? 0;
  const paragraph = first ? paragraphNumber(text, sentence.start + mark) : 0;
  const from = sentence.start + mark + paragraph;
  const number = first
    ? (/^\(?(?:\d{1,2}|[a-zA-Z]|[ivx]{1,4})[.)]{1,2}\s{1,6}(?=\S)/u.exec(text.slice(from, from + 14))?.[0].length ?? 0)
    : 0;
  const counted =
    number > 0 && !isWord(text.slice(from, Math.min(sentence.end, from + number + t.monthLetters)), lexicon);
  const start = Math.min(from + (counted ? number : 0), sentence.end);
  return { start, listed: mark > 0 || counted, numbered: Math.min(from, sentence.end), end: sentence.end };
}

/** "5.1 The minutes were approved.": minutes that number their paragraphs; characters up to the first word. */
function paragraphNumber(text: string, at: number): number {
  return /^\d{1,2}(?:\.\d{1,2}){1,2}\.?[ \t]{1,6}(?=["“„«]?\p{Lu})/u.exec(text.slice(at, at + 20))?.[0].length ?? 0;
}

/** "28. januar …" begins with a day, "M. Dupont …" with a form of address, and "1. og 4. …" with two points. */
function isWord(printed: string, { abbreviations, calendar, language }: Lexicon): boolean {
  const [, mark = '', next = ''] =
    /^\(?([\p{L}\d]{1,4})[.)]{1,2}\s{1,6}(\p{L}{0,20})/u.exec(printed.toLowerCase()) ?? [];
  if (language.general.and.includes(next) && /^\S{1,5} \S{1,5} \d/u.test(printed)) return true;
  return /^\d/u.test(mark) ? calendar.months.has(next) : mark.length === 1 && abbreviations.has(mark);
}

/** `SE ACUERDA: …`, `THE COUNCIL RESOLVED: …`: capitals before a colon that are not a name. */
function decides(label: string, lexicon: Lexicon): boolean {
  return label === label.toUpperCase() && hasPhrase(decisionMatchers(lexicon).formal, fold(`${label}:`));
}

/**
 * "Councillor Ek: I move …": a name with a title or nothing else before a colon, and words after it; not "In
 * Favour: Ek".
 */
function speakerOf(segmented: Segmented, span: Span): { name: Span; from: number } | null {
  const { layout, lexicon } = segmented;
  const label = /^(\p{Lu}[\p{L}.'’-]{0,30}(?:\s\p{Lu}[\p{L}.'’-]{0,30}){0,4}):\s{1,3}(?=[^\s\d])/u.exec(
    layout.text.slice(span.start, Math.min(span.end, span.start + 80)),
  );
  if (!label?.[1] || optionsOf(lexicon).meaning(fold(label[1])) !== null || decides(label[1], lexicon)) return null;
  const name = bareName(layout.text, { start: span.start, end: span.start + label[1].length }, lexicon);
  return name && (label[1].includes(' ') || isInitials(label[1])) ? { name, from: span.start + label[0].length } : null;
}

/** "SR: I am not sure of it.": speakers by their initials. */
const isInitials = (label: string): boolean => /^\p{Lu}{1,3}$/u.test(label);
