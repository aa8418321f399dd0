// Keeps the lines of print among all that PP-OCR has read, and puts them in order.
import { type HocrLine, textOf } from '../engine/hocr.ts';
import { joined } from '../lines/placement.ts';
import { meanConfidence } from '../ocr-page.ts';
import { withoutStrayMarks } from '../postprocess/stray-marks.ts';
import { printing as t } from './thresholds.ts';

export function printedLines(all: readonly HocrLine[]): HocrLine[] {
  const legible = all.filter(isLegible);
  const isLong = ({ bounds: [left, top, right, bottom] }: HocrLine): boolean =>
    right - left >= t.longLine * (bottom - top);
  const parts = legible
    .filter((line) => !isLong(line))
    .sort((one, other) => textOf(other.words).length - textOf(one.words).length);
  return withoutStrayMarks(joined(joined([], legible.filter(isLong)), parts));
}

function isLegible({ words }: HocrLine): boolean {
  const letters = textOf(words).match(/[\p{L}\p{N}]/gu)?.length ?? 0;
  return meanConfidence(words) >= (letters < t.letters ? t.scrap : t.line);
}
