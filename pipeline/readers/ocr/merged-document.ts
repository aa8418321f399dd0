// Merges what OCR has read with the text layers of a document, and corrects the spelling.
import { withEstimatedBoxes } from '#extractors/judgement/estimated-boxes.ts';
import type { JudgedDocument } from '#extractors/judgement/judgement.ts';
import { scanLayer } from '#extractors/judgement/scan-layer.ts';
import { withoutTypedCopies } from '#extractors/judgement/typed-copies.ts';
import { type SpellingRules, withSpellingChecked } from '#extractors/spelling/spelling.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { ocrStages } from '#pipeline/system/config/ocr-version.ts';
import type { PageModel, ReadDocument } from '#schemas/pages.ts';
import type { OcrPage, PageErrorCode } from './ocr-page.ts';
import { betterOf } from './poor-layers.ts';
import { hasMovedLayer } from './postprocess/layer-places.ts';
import { mergedPage } from './postprocess/merged-page.ts';
import type { ScanReading } from './read-pages.ts';
import { wordListOf } from './word-lists.ts';

interface Settings {
  readonly configuration: Configuration;
  readonly isInspected?: boolean | undefined;
}

export function mergedDocument(
  { document, judgements }: JudgedDocument,
  found: readonly OcrPage[],
  reading: ScanReading | null,
  { configuration: { ocr }, isInspected }: Settings,
  reread: ReadonlyMap<number, OcrPage> = new Map(),
): ReadDocument {
  const byPage = new Map(found.map((page) => [page.page, page]));
  const judged = new Map(judgements.map((judgement) => [judgement.page, judgement]));
  const better = betterOf(document.pages);
  const pages = document.pages.map((page) => {
    if (ocr === 'never') return isInspected ? page : markedUnchecked(page, 'ocr-off');
    const read = byPage.get(page.number) ?? null;
    const judgement = judged.get(page.number) ?? null;
    if (read && ocr === 'auto' && judgement?.reason === 'hidden-layer') return better(page, judgement, read);
    const result = mergedPage(page, judgement, read, ocr === 'force');
    // Where OCR fails, the layer that it should have replaced is read.
    return result.failed !== null && !result.unchecked ? markedUnchecked(result, read?.failed ?? null) : result;
  });
  // Forced OCR also replaces the transcriptions of a file.
  const dropsTranscription = ocr === 'force' && document.info.transcriptionInput !== undefined;
  const noted = document.pages.map((before, i): PageModel => {
    const again = reread.get(before.number);
    const page = again ? mergedPage(before, judged.get(before.number) ?? null, again, true) : (pages[i] ?? before);
    const source = again ?? byPage.get(page.number);
    const isSecond = again
      ? again.engine !== 'tesseract'
      : source && !source.isFallback && reading?.engine === 'paddle';
    return {
      ...page,
      ...(isSecond && { secondEngine: true }),
      ...(source?.isFallback && page.ocrConfidence !== null && { fallbackEngine: true }),
      ...((hasMovedLayer(before, page) || (dropsTranscription && !page.transcription)) && { placesChanged: true }),
    };
  });
  const read = withoutTypedCopies(noted.map(withEstimatedBoxes));
  // Kept pages are corrected as they were when they were checked.
  const spellingOf = ({ number }: PageModel): SpellingRules => {
    if ((reread.get(number) ?? byPage.get(number))?.engine) return 'words';
    const stage = reread.has(number) ? ocrStages.withMarkers : (reading?.stage ?? ocrStages.current);
    return stage === ocrStages.first ? 'none' : stage === ocrStages.withMarkers ? 'words and names' : 'words';
  };
  return { info: document.info, pages: withSpellingChecked(read, wordListOf, spellingOf) };
}

/** Only the text layer of a scan can hold words that the page does not show. */
export function markedUnchecked(page: PageModel, cause: PageErrorCode | 'ocr-off' | null): PageModel {
  if (scanLayer(page).length === 0 || (page.machineTranscription && !page.isReimported)) return page;
  if (cause === 'ocr-off') return { ...page, unchecked: cause };
  return { ...page, unchecked: cause === 'limit' ? 'too-large' : 'not-rendered' };
}
