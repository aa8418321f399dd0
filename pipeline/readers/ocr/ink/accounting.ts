// Accounts for all ink of a page, whichever engine has read it. Ink that no word covers is read once more, and is
// reported if it stays unread. A lost "not" or digit changes a fact, and no confidence shows that.
import { boundsOf, type HocrLine, type HocrWord, liesIn, type PixelBounds } from '../engine/hocr.ts';
import { isPrint } from '../lines/page-lines.ts';
import { joined } from '../lines/placement.ts';
import type { TextLine } from '../lines/text-lines.ts';
import { meanConfidence } from '../ocr-page.ts';
import type { GreyImage } from '../preprocess/grey-image.ts';
import type { Reading } from '../preprocess/orientation.ts';
import { isListed } from '../word-lists.ts';
import { crowdedWords } from './crowded-words.ts';
import { mayBeFraction } from './fractions.ts';
import { capitalHeight, leftoverInk } from './leftover.ts';
import { byImportance, isReadAs, isWorthReading, mayBeText, type Patch, patchOf } from './patches.ts';
import { readPatch } from './read-patch.ts';
import { paleInkOf } from './show-through.ts';
import { withSpacedWordsJoined } from './spaced-words.ts';
import { secondReading, leftover as t } from './thresholds.ts';

export interface Account {
  readonly lines: readonly HocrLine[];
  /** Whole lines of print without words. */
  readonly unreadLines: readonly PixelBounds[];
  /** Shorter ink without words, illegible words, and words whose place in their sentence is unknown. */
  readonly unreadWords: readonly PixelBounds[];
}

/** `page` is on white paper, and what is blacked out has been erased. */
export async function accountForInk(page: GreyImage, read: readonly HocrLine[], reading: Reading): Promise<Account> {
  const capital = capitalHeight(read) || t.capital * reading.resolution;
  const leftover = leftoverInk(page, read, capital);
  const { pale, foreign, uncertain } = paleInkOf(page, read, leftover, capital);
  const own = replacing(read, (word) => (foreign.has(word) ? [] : [word]));
  const patches = leftover
    .flatMap((ink) => (foreign.has(ink) ? [] : patchOf(ink, pale.has(ink), own, capital)))
    .filter(isWorthReading)
    .sort(byImportance);
  const { lines: patched, unread } = await readPatches(page, own, patches, reading);
  const joinedUp = withSpacedWordsJoined(patched, (text) => isListed(text, reading.languages));
  const lines = await readIllegible(page, joinedUp, reading);
  const doubtful = [...illegibleWords(lines, reading), ...wordsOf(lines).filter((word) => mayBeFraction(word, page))];
  return {
    lines,
    unreadLines: [...unread.filter(isPrint), ...uncertain].map(({ bounds }) => bounds),
    unreadWords: [...unread.filter((ink) => !isPrint(ink)), ...doubtful]
      .map(({ bounds }) => bounds)
      .concat(crowdedWords(lines)),
  };
}

const wordsOf = (lines: readonly HocrLine[]): HocrWord[] => lines.flatMap(({ words }) => words);

function replacing(lines: readonly HocrLine[], replace: (word: HocrWord) => readonly HocrWord[]): HocrLine[] {
  return lines.map((line) => ({ ...line, words: line.words.flatMap(replace) })).filter(({ words }) => words.length > 0);
}

async function readPatches(
  page: GreyImage,
  read: HocrLine[],
  patches: readonly Patch[],
  reading: Reading,
): Promise<{ lines: HocrLine[]; unread: TextLine[] }> {
  let lines = read;
  const unread: TextLine[] = [];
  for (const [at, patch] of patches.entries()) {
    const { ink, bounds, touched } = patch;
    const words = at < secondReading.maxPatches ? await readPatch(page, bounds, reading, touched) : [];
    // Ink beside a word with an inexact box must not bring that word in twice.
    const isNew = (word: HocrWord): boolean =>
      wordsOf(lines).every((other) => touched.includes(other) || !liesIn(word, other));
    if (isReadAs(words, patch, (text) => isListed(text, reading.languages)) && words.every(isNew)) {
      const added = joined(lines, [{ bounds: boundsOf(words), baseline: ink.baseline, words }]);
      lines = replacing(added, (word) => (touched.includes(word) ? [] : [word]));
    } else if (mayBeText(patch)) unread.push(ink);
  }
  return { lines, unread };
}

/** An engine makes noise of a word whose ink it has seen only in part. */
async function readIllegible(page: GreyImage, lines: readonly HocrLine[], reading: Reading): Promise<HocrLine[]> {
  const read = new Map<HocrWord, HocrWord[]>();
  for (const word of illegibleWords(lines, reading).slice(0, secondReading.maxIllegible)) {
    const words = await readPatch(page, word.bounds, reading);
    const isWords = words.every(({ text }) => text.length > 1 && isListed(text, reading.languages));
    if (isWords && meanConfidence(words) >= secondReading.other) read.set(word, words);
  }
  return replacing(lines, (word) => read.get(word) ?? [word]);
}

/** Unlike a name or an abbreviation, noise is not read the same way twice. */
function illegibleWords(lines: readonly HocrLine[], { languages }: Reading): HocrWord[] {
  return [...Map.groupBy(wordsOf(lines), ({ text }) => text).values()]
    .flatMap((same) => (same.length === 1 ? same : []))
    .filter(({ text, confidence }) => confidence < secondReading.illegible && text.length > 1)
    .filter(({ text }) => /[\p{L}\p{N}]/u.test(text) && !isListed(text, languages));
}
