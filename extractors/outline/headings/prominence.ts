// Compares the type of two lines: an item's heading outranks its section labels, and those outrank the text.
import type { Line } from '#extractors/layout/model.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/** 1 if the first line stands out more, -1 if less, else 0. Size counts before bold, and bold before underlining. */
export function compareProminence(a: Line, b: Line): number {
  const ratio = a.source === 'ocr' || b.source === 'ocr' ? 1 + t.scannedSize : t.biggerSize;
  const isBold = ({ bold, boldLead }: Line): number => Number(bold || boldLead > 0);
  return (
    Number(a.size > ratio * b.size) - Number(b.size > ratio * a.size) ||
    isBold(a) - isBold(b) ||
    Number(a.underlined) - Number(b.underlined)
  );
}
