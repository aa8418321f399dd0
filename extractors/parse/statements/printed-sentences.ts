// Splits item text into sentences, keeping table rows whole, joining broken sentences and separating
// resolutions.
//
//   Bo Ek, A31 ⇥ genvalgt          … the minutes of the ⏎ March 15 meeting        … the quote RESOLVED: That …
//   one sentence                   one sentence                                   two

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { hasCapitals, wordCount } from '#extractors/text/characters.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';

/** Given a span, returns its sentences in printed order. */
export function printedSentences(segmented: Segmented, span: Span): Span[] {
  const { layout, lexicon } = segmented;
  const sentences = joined(segmented, sentencesIn(layout.text, span, lexicon));
  return sentences.flatMap((sentence) => splitAtResolution(segmented, sentence));
}

function joined({ layout, lexicon }: Segmented, sentences: readonly Span[]): Span[] {
  const out: Span[] = [];
  for (const sentence of sentences) {
    const before = out.at(-1);
    const whole =
      before &&
      (isRow(layout.text, before, sentence) ||
        isNumbered(layout.text, before, sentence) ||
        isWrapped(layout, before, sentence) ||
        isBroken(layout.text, before, sentence, lexicon));
    if (whole) out[out.length - 1] = { start: before.start, end: sentence.end };
    else out.push(sentence);
  }
  return out;
}

/** Rejoins a short table row, which sentence splitting cuts at every cell. */
function isRow(text: string, before: Span, sentence: Span): boolean {
  const between = text.slice(before.end, sentence.start);
  if (!/^[ ]*\t[ \t]*$/u.test(between)) return false;
  return (
    isMark(text, before) ||
    wordCount(text, before.start, before.end) + wordCount(text, sentence.start, sentence.end) <= t.rowWords
  );
}

/** "1. To thank the farmers": the number that opens a line is not a sentence of its own. */
function isNumbered(text: string, before: Span, sentence: Span): boolean {
  if (!isMark(text, before)) return false;
  const opensLine = before.start === 0 || /[\n\t]/u.test(text.charAt(before.start - 1));
  return opensLine && /^ {1,4}$/u.test(text.slice(before.end, sentence.start));
}

/** "1." ⇥ "De conclusies …": a number or bullet set apart from its entry. */
function isMark(text: string, { start, end }: Span): boolean {
  return end - start <= 4 && /^\(?(?:\d{1,2}|[a-zA-Z])[.)]{1,2}$/u.test(text.slice(start, end));
}

const functionWords = perLexicon(({ language }: Lexicon) => new Set<string>(language.general.functionWords));

/**
 * A sentence that ends with a function word continues in the next block, unless that starts with a label:
 * "Vote : …".
 */
function isBroken(text: string, before: Span, sentence: Span, lexicon: Lexicon): boolean {
  const last = /(?<![\p{L}.])\p{Ll}{1,6}$/u.exec(text.slice(Math.max(before.start, before.end - 7), before.end))?.[0];
  const near = /^\s{0,3}$/u.test(text.slice(before.end, sentence.start));
  if (/^\p{Lu}\p{Ll}{2,16}\s?:\s/u.test(text.slice(sentence.start, sentence.start + 24))) return false;
  if (!near || last === undefined || !functionWords(lexicon).has(last)) return false;
  // "… the roof. Second by⏎Holm.": a few words are a heading or a cell only if they are all of their line.
  const isShortEnd = text[before.start - 1] === ' ' && lexicon.language.general.leadingWords.includes(last);
  return isShortEnd || wordCount(text, before.start, before.end) >= t.brokenWords;
}

/** "The Council considered the quote RESOLVED: That …": an uppercase resolution keyword starts a new sentence. */
function splitAtResolution({ layout, folded, lexicon }: Segmented, sentence: Span): Span[] {
  if (!hasCapitals(layout.text.slice(sentence.start, sentence.end), t.resolutionCapitals)) return [sentence];
  const found = findPhrases(decisionMatchers(lexicon).resolutions, folded.slice(sentence.start, sentence.end));
  const match = found.find(
    ({ start, end }) => start >= t.resolutionLead && isCapitals(layout.text, sentence, start, end),
  );
  if (!match) return [sentence];
  const at = sentence.start + match.start;
  return [trimmed(layout.text, { start: sentence.start, end: at }), { start: at, end: sentence.end }];
}

function isCapitals(text: string, sentence: Span, start: number, end: number): boolean {
  const printed = text.slice(sentence.start + start, sentence.start + end);
  return printed.toUpperCase() === printed;
}

/** Widely spaced typescript has a block for each line: a full line that continues in lowercase is one sentence. */
function isWrapped(layout: Layout, before: Span, sentence: Span): boolean {
  if (!/^[\p{L}\d,]\n\p{Ll}{2}$/u.test(layout.text.slice(before.end - 1, sentence.start + 2))) return false;
  const [above, below] = linesIn(layout, { start: before.end - 1, end: sentence.start + 1 });
  if (!above || !below || above.words.length < t.fullLineWords) return false;
  return below.box[0] < above.box[0] + below.size && above.box[2] > t.fullLineShare * below.box[2];
}
