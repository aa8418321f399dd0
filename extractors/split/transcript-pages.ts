// Finds the pages that repeat the scan before them in type, as the PDFs of transcription platforms do.
import type { PageModel } from '../../schemas/pages.ts';
import { diceCoefficient } from '../text/similarity.ts';
import { splitThresholds as t } from './thresholds.ts';

/** Their numbers in the PDF. A meeting that starts in the middle of a page would otherwise start twice. */
export function transcriptPages(pages: readonly PageModel[]): Set<number> {
  const isScan = ({ images, width, height }: PageModel): boolean =>
    images.some(({ box }) => box[2] * box[3] > (width * height) / 2);
  const wordsOn = ({ words }: PageModel): string[] => words.map(({ text }) => text);
  const copies = pages.filter((page, i) => {
    const scan = pages[i - 1];
    if (!scan || !isScan(scan) || isScan(page) || page.words.length === 0) return false;
    return diceCoefficient(wordsOn(scan), wordsOn(page)) >= t.transcriptShare;
  });
  return new Set(copies.map(({ number }) => number));
}
