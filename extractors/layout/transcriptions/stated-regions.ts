// The regions of a transcribed page → its parts, in the reading order that the transcription gives.
//
//   ┌ 1 ─────┐ ┌ 3 ─────┐      a region that starts above the end of the one before it starts a column
//   └────────┘ │        │
//   ┌ 2 ─────┐ └────────┘

import { lexicons } from '#extractors/languages/languages.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { listMatcher, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import type { PageModel, Word } from '#schemas/pages.ts';
import type { PrintPart } from '../columns/print-columns.ts';
import { enclosing, right } from '../model.ts';
import type { Inset } from './margins.ts';
import { transcriptionThresholds as t } from './transcription-thresholds.ts';

/** Smaller columns hold labels, numbers or sums, which belong to the rows beside them. */
const minLines = 4;
const minWordsPerLine = 3;

const labelsOf = perLexicon(({ language }) => listMatcher(language.attendance.labels.flatMap((row) => row[2])));
const regionsOf = (words: readonly Word[]): Word[][] => [...Map.groupBy(words, ({ region }) => region).values()];
const lineCount = (words: readonly Word[]): number => new Set(words.map(({ baseline }) => baseline)).size;
const topOf = (words: readonly Word[]): number => words.reduce((top, word) => Math.min(top, word.baseline), Infinity);

/** Empty unless the page has text in its margin, a table of running text or lists side by side. */
export function statedParts(
  { transcription, machineTranscription }: PageModel,
  words: readonly Word[],
  margin: readonly Inset[],
): PrintPart[] {
  if (!transcription) return [];
  const free = new Set(words);
  const names = machineTranscription ? nameColumnsOf(words) : [];
  const insets = [...names, ...margin, ...cellsOf(words), ...listsOf(words.filter(({ row }) => row === undefined))]
    .map((inset) => ({ ...inset, parts: inset.parts.map((part) => part.filter((word) => free.delete(word))) }))
    .filter(({ parts }) => names.length === 0 || parts.flat().length > 0)
    .sort((a, b) => a.top - b.top);
  if (insets.length === 0) return [];
  const text = (from = -Infinity, to = Infinity): PrintPart => ({
    words: [...free].filter(({ baseline }) => baseline >= from && baseline < to),
    column: null,
  });
  const parts = insets.flatMap(({ top, parts: own, heading }, i) => [
    ...own.map((part, k) => ({ words: part, column: null, heading: heading === true && k === own.length - 1 })),
    text(top, insets[i + 1]?.top),
  ]);
  return [text(undefined, insets[0]?.top), ...parts].filter((part) => part.words.length > 0);
}

/** Where the cells have one line each, the layout finds their rows itself. */
function cellsOf(words: readonly Word[]): Inset[] {
  const cells = words.filter(({ row }) => row !== undefined);
  const rows = Array.from(Map.groupBy(cells, ({ row }) => row).values(), (own) => ({
    top: topOf(own),
    parts: regionsOf(own),
  }));
  const wrapped = rows.filter(({ parts }) => parts.some((cell) => lineCount(cell) > 1));
  return wrapped.length >= t.wrappedShare * rows.length ? rows : [];
}

function hasLabel(region: readonly Word[]): boolean {
  const first = region.filter(({ baseline }) => baseline === region[0]?.baseline).map(({ text }) => text);
  return lexicons.some((lexicon) => startsWithPhrase(labelsOf(lexicon), fold(first.join(' '))));
}

/** A model gives a column of names as one region, in reading order. Its lines stay apart, and out of the text beside it. */
function nameColumnsOf(words: readonly Word[]): Inset[] {
  const regions = regionsOf(words).sort(([one], [other]) => (one?.region ?? 0) - (other?.region ?? 0));
  const lists = regions.filter((own) => lineCount(own) >= minLines && !isRunningText(own) && hasLabel(own));
  return lists.map((own) => {
    const next = regions.slice(regions.indexOf(own)).find((other) => !lists.includes(other));
    return { top: topOf(next ?? own), parts: [...Map.groupBy(own, ({ baseline }) => baseline).values()] };
  });
}

/** Regions that begin level with each other, each with a label such as `Present` above its names. */
function listsOf(words: readonly Word[]): Inset[] {
  const regions = regionsOf(words).filter((own) => lineCount(own) > 1);
  const isLevel = ([one]: readonly Word[], [other]: readonly Word[]): boolean =>
    one !== other && Math.abs((one?.baseline ?? 0) - (other?.baseline ?? 0)) < t.pitchEm * (one?.box[3] ?? 0);
  const lists = regions.filter((own) => regions.some((other) => isLevel(own, other)) && hasLabel(own));
  return lists.flatMap((own) => {
    const level = lists.filter((other) => other === own || isLevel(own, other));
    const isFirst = level.length > 1 && level[0] === own;
    return isFirst ? { top: topOf(level.flat()), parts: level } : [];
  });
}

/** Empty unless the page has several columns of running text. */
export function orderedColumns(words: readonly Word[]): PrintPart[] {
  const columns: Word[][] = [];
  for (const region of regionsOf(words)) {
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
  const lines = lineCount(words);
  return lines >= minLines && words.length >= minWordsPerLine * lines;
}
