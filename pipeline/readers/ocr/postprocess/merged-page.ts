// Merges a page's text layer and its OCR result into one page model; each word keeps its source.
import { garbledWords } from '#extractors/judgement/garbled-fonts.ts';
import type { PageJudgement } from '#extractors/judgement/judgement.ts';
import { isMostlySound } from '#extractors/judgement/page-judgement.ts';
import { centreIn } from '#extractors/judgement/pictures.ts';
import { turnedPage } from '#extractors/layout/geometry/rotation.ts';
import type { Box, PageModel, Rule, TextSource, Word } from '#schemas/pages.ts';
import type { OcrPage, OcrWord } from '../ocr-page.ts';
import { repairedLayer, repairedRuns } from './repaired-layer.ts';

/** Share of an OCR word that must lie under words of the layer to be one of them. */
const sameWord = 0.4;
/** Points: a rule of the image this close to a drawn one is that one. */
const sameRule = 3;

/**
 * Returns the page model for the later stages. `found` is null if the page needed no OCR. With `force`, OCR words
 * replace the text layer however good it is.
 */
export function mergedPage(
  page: PageModel,
  judgement: PageJudgement | null,
  found: OcrPage | null,
  force: boolean,
): PageModel {
  if (found === null || judgement === null) return page;
  if (found.failed !== null && found.words.length === 0) return { ...page, failed: found.failed };
  const layer = turnedPage(page, found.turn);
  const words = wordsOf(layer, judgement, found, force);
  const added = words.filter((word) => 'confidence' in word);
  const visible = words.filter((word) => word.hidden === undefined && !('confidence' in word));
  // OCR has confirmed every word that was in doubt.
  const isSound = isMostlySound(judgement) && added.length === 0 && garbledWords({ ...layer, words }).length === 0;
  const { layerFinding, ...unjudged } = layer;
  return {
    ...(isSound && layerFinding === 'broken-letters' ? unjudged : layer),
    failed: found.failed,
    textSource: sourceOf(visible.length > 0, added.length > 0),
    ocrConfidence: confidenceOf(added),
    ...(found.blank && words.length === 0 ? { layerFinding: 'blank' } : {}),
    ...(found.languages.includes('frk') ? { fraktur: true } : {}),
    ...(found.handwritten && visible.length <= added.length ? { handwritten: true } : {}),
    ...(found.unreadInk && visible.length <= added.length ? { unreadInk: found.unreadInk } : {}),
    ...(found.unreadWords && visible.length <= added.length ? { unreadWords: found.unreadWords } : {}),
    styles: [...layer.styles, ...found.styles],
    words,
    rules: [...layer.rules, ...found.rules.filter((rule) => !layer.rules.some((drawn) => isSameRule(drawn, rule)))],
  };
}

/**
 * The merged words; only OCR words have a confidence. A layer with broken glyphs still supplies positions and styles.
 */
function wordsOf(layer: PageModel, judgement: PageJudgement, found: OcrPage, force: boolean): Word[] {
  const inOwnStyle = (word: OcrWord): Word => ({ ...word, style: word.style + layer.styles.length });
  if (judgement.reason === 'broken-letters' && judgement.layer === 'false' && !force) {
    const { words, beside } = repairedLayer(layer, found.words);
    return [...words, ...beside.map(inOwnStyle)];
  }
  const kept =
    judgement.layer === 'partial' && !force ? repairedRuns(layer, found.words) : keptWords(layer, judgement, force);
  const visible = kept.filter(({ hidden }) => hidden === undefined);
  return [...kept, ...addedWords(layer, judgement, found, visible, force).map(inOwnStyle)];
}

/** The layer's words to keep: none if the layer is wrong, and only hidden ones under forced OCR. */
function keptWords({ words }: PageModel, { layer, reason }: PageJudgement, force: boolean): Word[] {
  if (layer === 'false') return [];
  if (!force) return words;
  return reason === 'hidden-layer' ? [] : words.filter(({ hidden }) => hidden !== undefined);
}

function addedWords(
  { width, height }: PageModel,
  { layer, regions }: PageJudgement,
  { words, turn }: OcrPage,
  visible: readonly Word[],
  force: boolean,
): OcrWord[] {
  // Regions are those of the page before it was rotated: where it was, the whole of it was an image.
  const everywhere = force || layer !== 'partial' || turn !== 0;
  const whole: Box = [0, 0, width, height];
  return words.filter(
    ({ box }) =>
      (everywhere ? [whole] : regions).some((region) => centreIn(box, region)) &&
      visible.reduce((sum, word) => sum + shared(box, word.box), 0) < sameWord * box[2] * box[3],
  );
}

/** Area that two boxes share. */
function shared([x, y, width, height]: Box, [left, top, wide, high]: Box): number {
  const across = Math.min(x + width, left + wide) - Math.max(x, left);
  const down = Math.min(y + height, top + high) - Math.max(y, top);
  return across > 0 && down > 0 ? across * down : 0;
}

function isSameRule(one: Rule, other: Rule): boolean {
  const sameWay = (one.x1 === one.x2) === (other.x1 === other.x2);
  const [across, from, to] = one.x1 === one.x2 ? (['x1', 'y1', 'y2'] as const) : (['y1', 'x1', 'x2'] as const);
  return (
    sameWay &&
    Math.abs(one[across] - other[across]) <= sameRule &&
    Math.min(one[to], other[to]) > Math.max(one[from], other[from])
  );
}

/** A page without any words, such as a blank sheet or a photograph, counts as `ocr`. */
function sourceOf(fromLayer: boolean, fromOcr: boolean): TextSource {
  if (!fromLayer) return 'ocr';
  return fromOcr ? 'mixed' : 'text-layer';
}

/** Mean over the letters, in hundredths; null without words. */
function confidenceOf(words: readonly Word[]): number | null {
  const letters = words.reduce((sum, { text }) => sum + text.length, 0);
  if (letters === 0) return null;
  const weighted = words.reduce((sum, { text, confidence }) => sum + text.length * (confidence ?? 0), 0);
  return Math.round((weighted / letters) * 100) / 100;
}
