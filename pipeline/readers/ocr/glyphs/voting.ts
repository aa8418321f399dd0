// Decides the text of doubtful glyphs by comparing their words with what OCR read there.
//
//     layer  Udski�ning   drø�et   e�erretning
//     OCR    Udskiftning  draftet  efterretning      →  ft
import { LevenshteinDistance } from 'natural/lib/natural/distance/index.js';
import { withoutDiacritics } from '#extractors/text/normalisation.ts';
import { ligatures } from '#pipeline/readers/pdf/text/ligatures.ts';
import type { Word } from '#schemas/pages.ts';
import { type Occurrence, replaced } from './occurrences.ts';

export interface Evidence {
  /** The doubtful glyphs of each word. */
  readonly byWord: ReadonlyMap<Word, readonly Occurrence[]>;
  readonly readings: ReadonlyMap<Word, string>;
}

/** Share of the characters of a word that OCR may misread before the reading is ignored. */
const maxMisread = 0.25;
/** A text that is no ligature needs this many votes, as OCR reads some character for any symbol. */
const minVotesForOther = 2;

/** The text of each glyph on which most samples agree. The second round profits from the glyphs found in the first. */
export function votedTexts(samples: readonly (readonly Occurrence[])[], evidence: Evidence): Map<string, string> {
  const texts = new Map<string, string>();
  for (const ofGlyph of [...samples, ...samples]) {
    const votes = ofGlyph.flatMap((sample) => voteOf(sample, evidence, texts) ?? []);
    const [first] = ofGlyph;
    const winner = votes.find((vote) => 2 * votes.filter((other) => other === vote).length > votes.length);
    if (first === undefined) continue;
    const count = votes.filter((vote) => vote === winner).length;
    if (winner !== undefined && (expectedTexts(first).includes(winner) || count >= minVotesForOther))
      texts.set(first.glyph, winner);
    else texts.delete(first.glyph);
  }
  return texts;
}

function ownText({ word, at, length }: Occurrence): string {
  return word.text.slice(at, at + length);
}

function expectedTexts(occurrence: Occurrence): readonly string[] {
  const own = ownText(occurrence);
  if (own === 'ÿ') return ['ß'];
  return occurrence.doubt === 'twin' ? ligatures.filter((ligature) => ligature.includes(own)) : ligatures;
}

/** The one candidate that brings the word closest to its reading; null if there is none or several. */
function voteOf(sample: Occurrence, { byWord, readings }: Evidence, known: ReadonlyMap<string, string>): string | null {
  const reading = readings.get(sample.word);
  const all = byWord.get(sample.word) ?? [];
  if (reading === undefined) return null;
  const filled = (text: string): string =>
    replaced(sample.word, all, ({ glyph }) => (glyph === sample.glyph ? text : known.get(glyph)));
  const candidates = new Set([...expectedTexts(sample), ...literalReadings(sample, filled('\n'), reading)]);
  const own = ownText(sample);
  // The language data reads a foreign `ī` as `i`.
  const distanceOf = (text: string): number =>
    LevenshteinDistance(withoutDiacritics(filled(text)), withoutDiacritics(reading));
  const [best, second] = [...candidates.add(own)]
    .map((text) => ({ text, distance: distanceOf(text) }))
    // A real letter stays unless a ligature fits better.
    .sort((a, b) => a.distance - b.distance || Number(b.text === own) - Number(a.text === own));
  if (best === undefined || best.text === '\ufffd' || (best.text !== own && best.distance === second?.distance))
    return null;
  const unknown = all.filter(({ glyph }) => glyph !== sample.glyph && !known.has(glyph)).length;
  return best.distance <= maxMisread * reading.length + 2 * unknown ? best.text : null;
}

/** For a glyph without any text, what OCR read in its place if the rest of the word agrees exactly. */
function literalReadings({ doubt }: Occurrence, gapped: string, reading: string): string[] {
  const [before = '', after = '', ...more] = gapped.split('\n');
  if (doubt === 'stray' || doubt === 'twin' || more.length > 0) return [];
  const text = reading.slice(before.length, reading.length - after.length);
  // At the start of a word it may be a bullet, which OCR reads as some letter.
  const isPlausible = before === '' ? /^[“„«‘"]$/u : /^.{1,3}$/u;
  return before + text + after === reading && isPlausible.test(text) ? [text] : [];
}
