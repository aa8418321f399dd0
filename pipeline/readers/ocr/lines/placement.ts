// Places newly read lines among those that a page already has.
import type { HocrLine, HocrWord } from '../engine/hocr.ts';
import { baselineAt, type TextLine } from './text-lines.ts';
import { rereading as t } from './thresholds.ts';

/** Whether some letters stand where the number of a line would. */
export function isBeforeLine(line: TextLine, lines: readonly HocrLine[]): boolean {
  return lines.some((other) => {
    const gap = (other.words[0]?.bounds[0] ?? 0) - line.bounds[2];
    return gap > 0 && gap < t.hanging * line.size && isLevel(line, other, line.size);
  });
}

/** New words join the line that they continue, so that they share its baseline and size. */
export function joined(lines: readonly HocrLine[], added: readonly HocrLine[]): HocrLine[] {
  const result = [...lines];
  for (const line of added) {
    const height = line.bounds[3] - line.bounds[1];
    const at = result.findIndex(
      (other) =>
        isLevel(line, other, height) &&
        Math.max(other.bounds[0] - line.bounds[2], line.bounds[0] - other.bounds[2]) < t.hanging * height &&
        line.bounds[2] - line.bounds[0] < t.longestPart * height,
    );
    const other = result[at];
    if (other) result[at] = { ...other, words: inserted(line, other.words) };
    else result.splice(indexFor(line, result), 0, line);
  }
  return result;
}

function isLevel(line: Pick<TextLine, 'bounds' | 'baseline'>, other: HocrLine, size: number): boolean {
  const x = Math.max(other.bounds[0], Math.min(other.bounds[2], line.bounds[0]));
  return Math.abs(baselineAt(other, x) - line.baseline[0]) < t.footing * size;
}

/** After the nearest line above it in its column. */
function indexFor({ bounds, baseline }: HocrLine, lines: readonly HocrLine[]): number {
  return lines.findLastIndex((other) => other.baseline[0] <= baseline[0] + t.edge && other.bounds[0] < bounds[2]) + 1;
}

function inserted({ bounds, words }: HocrLine, others: readonly HocrWord[]): HocrWord[] {
  return others.toSpliced(others.filter((other) => other.bounds[0] < bounds[0]).length, 0, ...words);
}
