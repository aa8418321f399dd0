// Repairs a text layer with a broken glyph map: positions and styles from the layer, characters from OCR.
//
//   layer       haf  möjligheten  at   39 §     positions, sizes and weights are those of the print, some letters are not
//   OCR         haft möjligheten  att  398      letters are those of the print, but for look-alikes
//   repaired    haft möjligheten  att  39 §
import { garbledWords } from '#extractors/judgement/garbled-fonts.ts';
import { picturesOf } from '#extractors/judgement/pictures.ts';
import { judgementThresholds } from '#extractors/judgement/thresholds.ts';
import { skeletonOf } from '#extractors/text/look-alikes.ts';
import type { PageModel, Word } from '#schemas/pages.ts';
import type { OcrWord } from '../ocr-page.ts';
import { layerRepair as t } from '../thresholds.ts';

/** Words of the layer and OCR words that stand at one place; either may be none. */
interface Place {
  readonly layer: readonly Word[];
  readonly ocr: readonly OcrWord[];
}

export interface RepairedLayer {
  /** Words as the layer has them, and OCR ones in the font style of the layer. */
  readonly words: readonly (Word | OcrWord)[];
  /** OCR words beside the layer, in their own font style. */
  readonly beside: readonly OcrWord[];
}

/** Given a page whose layer has broken letters, and the words read by OCR on it, both as the page is displayed. */
export function repairedLayer(page: PageModel, ocr: readonly OcrWord[]): RepairedLayer {
  const visible = page.words.filter(({ hidden, turned }) => hidden === undefined && !turned);
  const places = placesOf(page, visible, ocr);
  const trusted = trustedLetters(page, places);
  const kept = new Set(places.filter((place) => place.layer.length > 0 && isRight(page, place, trusted)));
  const letters = (some: Iterable<Place>): number =>
    [...some].reduce((sum, { layer }) => sum + joined(layer).length, 0);
  const readable = letters(kept) >= t.readable * letters(places.filter((place) => place.ocr.length > 0));
  const words = places.flatMap((place) => {
    if (kept.has(place)) return place.layer.map(confirmed);
    if (place.ocr.length === 0) return readable ? place.layer : [];
    return place.layer.length === 0 ? [] : inStyleOf(place);
  });
  const alone = places.flatMap(({ layer, ocr: read }) => (layer.length === 0 ? read : []));
  return { words, beside: withoutImages(page, alone) };
}

/** All words of a page whose layer is sound but for its garbled words, which are replaced by what OCR read there. */
export function repairedRuns(page: PageModel, ocr: readonly OcrWord[]): Word[] {
  if (garbledWords(page).length === 0) return page.words;
  const visible = page.words.filter(({ hidden, turned }) => hidden === undefined && !turned);
  const replacements = new Map<Word, readonly Word[]>();
  for (const place of placesOf(page, visible, ocr)) {
    if (place.ocr.length === 0 || !place.layer.some(({ garbled }) => garbled)) continue;
    const words = isRight(page, place, () => null) ? place.layer.map(confirmed) : inStyleOf(withKnownLetters(place));
    for (const [at, word] of place.layer.entries()) replacements.set(word, at === 0 ? words : []);
  }
  return page.words.flatMap((word) => replacements.get(word) ?? word);
}

/** OCR fills only the gaps of a word if it can, because it misreads small capitals and names: `?TH` and `9tH` give `9TH`. */
function withKnownLetters(place: Place): Place {
  const [[word], [read]] = [place.layer, place.ocr];
  if (!word?.unknownAt || !read || place.layer.length + place.ocr.length > 2) return place;
  const { text, unknownAt } = word;
  const digits = /^\d{1,9}/u.exec(read.text)?.[0].length;
  const isLeadingNumber = digits === unknownAt.length && unknownAt.at(-1) === digits - 1;
  if (read.text.length !== text.length && !isLeadingNumber) return place;
  const letters = text.split('').map((letter, at) => (unknownAt.includes(at) ? read.text.charAt(at) : letter));
  return { ...place, ocr: [{ ...read, text: letters.join('') }] };
}

function confirmed({ garbled: _, unknownAt: __, ...word }: Word): Word {
  return word;
}

/** What a small image shows, a logo as a rule, is not read: nor is it on pages with a layer that is right. */
function withoutImages(page: PageModel, words: readonly OcrWord[]): readonly OcrWord[] {
  const images = picturesOf(page);
  if (images.share >= judgementThresholds.mainPicture) return words;
  return words.filter(({ box }) => !images.covers(box));
}

function joined(words: readonly Pick<Word, 'text'>[]): string {
  return words.map(({ text }) => text).join('');
}

/** Words of both kinds by place: those that overlap on one line belong together, however each side splits them. */
function placesOf(page: PageModel, layer: readonly Word[], ocr: readonly OcrWord[]): readonly Place[] {
  const byHeight = layer.toSorted((a, b) => a.baseline - b.baseline);
  const beginnings = byHeight.map(({ baseline }) => baseline);
  const groups = new Map<Word, { layer: Word[]; ocr: OcrWord[] }>();
  for (const word of layer) groups.set(word, { layer: [word], ocr: [] });
  const alone: Place[] = [];
  for (const word of ocr) {
    const reach = t.sameLine * word.box[3];
    const from = firstFrom(beginnings, word.baseline - reach);
    const under: Word[] = [];
    for (let at = from; at < byHeight.length && (beginnings[at] ?? 0) <= word.baseline + reach; at += 1) {
      const other = byHeight[at];
      if (other && overlap(other, word) >= t.samePlace * Math.min(other.box[2], word.box[2])) under.push(other);
    }
    const group = joinedGroup(groups, under);
    if (group) group.ocr.push(word);
    else alone.push({ layer: [], ocr: [word] });
  }
  const order = new Map(page.words.map((word, index) => [word, index]));
  const found = [...new Set(groups.values())];
  for (const group of found) group.layer.sort((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0));
  return [...found, ...alone];
}

/** Index of the first of rising values that is not below `min`. */
function firstFrom(rising: readonly number[], min: number): number {
  let [low, high] = [0, rising.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((rising[middle] ?? 0) < min) low = middle + 1;
    else high = middle;
  }
  return low;
}

function overlap({ box: [left, , width] }: Word, { box: [from, , wide] }: OcrWord): number {
  return Math.min(left + width, from + wide) - Math.max(left, from);
}

type Group = { layer: Word[]; ocr: OcrWord[] };

/** The one group of all these words; null for none. */
function joinedGroup(groups: Map<Word, Group>, words: readonly Word[]): Group | null {
  const [first, ...others] = new Set(words.flatMap((word) => groups.get(word) ?? []));
  if (!first) return null;
  for (const other of others) {
    first.layer.push(...other.layer);
    first.ocr.push(...other.ocr);
    for (const word of other.layer) groups.set(word, first);
  }
  return first;
}

type Agreement = Map<string, { seen: number; same: number }>;

/** A glyph map is broken for one font and letter by letter: the same letter is wrong, or right, wherever it stands. */
function trustedLetters(page: PageModel, places: readonly Place[]): (word: Word, letter: string) => number | null {
  const agreement: Agreement = new Map();
  for (const place of places) {
    const read = [...joined(place.ocr)];
    if (place.layer.length === 0 || read.length !== [...joined(place.layer)].length) continue;
    lettersOf(page, place.layer).forEach(({ key, letter }, at) => {
      const tally = agreement.get(key) ?? { seen: 0, same: 0 };
      agreement.set(key, { seen: tally.seen + 1, same: tally.same + Number(letter === read[at]) });
    });
  }
  return (word, letter) => {
    const tally = agreement.get(keyOf(page, word, letter));
    return tally === undefined || tally.seen < t.letterSample ? null : tally.same / tally.seen;
  };
}

function lettersOf(page: PageModel, words: readonly Word[]): { word: Word; letter: string; key: string }[] {
  return words.flatMap((word) => [...word.text].map((letter) => ({ word, letter, key: keyOf(page, word, letter) })));
}

function keyOf(page: PageModel, { style }: Word, letter: string): string {
  return `${page.styles[style]?.font ?? ''} ${letter}`;
}

/** True if the layer agrees with OCR, apart from typical OCR errors. */
function isRight(
  page: PageModel,
  { layer, ocr }: Place,
  trusted: (word: Word, letter: string) => number | null,
): boolean {
  const [own, read] = [joined(layer), joined(ocr)];
  if (own === read) return true;
  if (read === '' || [...own].length !== [...read].length) return false;
  const others = [...read];
  return lettersOf(page, layer).every(({ word, letter }, at) => {
    const other = others[at] ?? '';
    if (letter === other || (letter === '§' && readForSection.test(other))) return true;
    if (!/[\p{L}\p{N}]/u.test(letter + other)) return skeletonOf(letter) === skeletonOf(other);
    const share = trusted(word, letter);
    if (skeletonOf(letter.toLowerCase()) === skeletonOf(other.toLowerCase()))
      return share === null || share >= t.doubtedLetter;
    return isLetters.test(letter + other) && share !== null && share >= t.trustedLetter;
  });
}

const isLetters = /^\p{L}{2}$/u;

/** What Tesseract reads for § when the language data lacks it. */
const readForSection = /^[3568&$Ss]$/u;

/** OCR words at the height and in the font style of the layer's words under them. */
function inStyleOf({ layer, ocr }: Place): OcrWord[] {
  return ocr.map((word, at) => {
    const under = layer.toSorted((a, b) => overlap(b, word) - overlap(a, word))[0] ?? layer[0];
    if (!under) return word;
    const [x, , width] = layer.length === ocr.length ? (layer[at]?.box ?? word.box) : word.box;
    const box: Word['box'] = [x, under.box[1], width, under.box[3]];
    return { ...word, box, baseline: under.baseline, style: under.style };
  });
}
