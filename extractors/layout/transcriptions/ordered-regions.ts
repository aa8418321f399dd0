// The regions of a transcribed page → its columns, in the reading order that the transcription gives.
//
//   ┌ 1 ─────┐ ┌ 3 ─────┐      a region that starts above the end of the one before it starts a column
//   └────────┘ │        │
//   ┌ 2 ─────┐ └────────┘
import type { Word } from '../../../schemas/pages.ts';
import type { PrintPart } from '../columns/print-columns.ts';
import { enclosing, right } from '../model.ts';

/** Smaller columns hold labels, numbers or sums, which belong to the rows beside them. */
const minLines = 4;
const minWordsPerLine = 3;

/** Empty unless the page has several columns of running text. */
export function orderedColumns(words: readonly Word[]): PrintPart[] {
  const columns: Word[][] = [];
  for (const region of Map.groupBy(words, (word) => word.region).values()) {
    const column = columns.at(-1);
    if (column && (region[0]?.baseline ?? 0) >= (column.at(-1)?.baseline ?? 0)) column.push(...region);
    else columns.push(region);
  }
  if (columns.length < 2 || !columns.every(isRunningText)) return [];
  const first = enclosing(columns[0]?.map(({ box }) => box) ?? []);
  return columns.map((own) => {
    const bounds = enclosing(own.map(({ box }) => box));
    return { words: own, column: { from: bounds[0], to: right(bounds), shift: bounds[0] - first[0] } };
  });
}

function isRunningText(words: readonly Word[]): boolean {
  const lines = new Set(words.map(({ baseline }) => baseline)).size;
  return lines >= minLines && words.length >= minWordsPerLine * lines;
}
