// Pairs a stack of labels with the stack of values printed after it.
//
//   Mødedato:           3. maj 2019
//   Til stede:     →    Anna Holm, Bo Ek
//   Fraværende:         Carla Dam

import { isSameRow } from '../lists/list-geometry.ts';
import { attendanceThresholds as t } from '../thresholds.ts';
import type { Chunk } from './chunks.ts';

/** Reorders chunks so that each value follows its label. */
export function unstacked(chunks: readonly Chunk[]): Chunk[] {
  const ordered: Chunk[] = [];
  for (let i = 0; i < chunks.length; ) {
    const labels = chunks.slice(i, stackEnd(chunks, i));
    const values = chunks.slice(i + labels.length, i + 2 * labels.length);
    const paired = labels.length > 1 && isMixed(labels) && isValueRun(chunks, i + labels.length, labels.length);
    if (paired) ordered.push(...labels.flatMap((label, k) => [label, asBeside(label, values[k])]));
    else ordered.push(...labels, ...(labels.length === 0 ? chunks.slice(i, i + 1) : []));
    i += paired ? labels.length + values.length : Math.max(1, labels.length);
  }
  return ordered;
}

/** The end index of a run of valueless labels in one column. */
function stackEnd(chunks: readonly Chunk[], from: number): number {
  let end = from;
  const first = chunks[from];
  for (let chunk = first; chunk && first && isBareLabel(chunk) && isBelow(first, chunk); chunk = chunks[end]) end++;
  return end;
}

function isBareLabel({ label, value, zone }: Chunk): boolean {
  const isGroup = label?.kind === 'list' && (label.status === 'same' || label.of === 'roster');
  return label !== null && !isGroup && !zone.heading && value.end <= value.start + 1;
}

function isBelow(first: Chunk, chunk: Chunk): boolean {
  return (
    first === chunk ||
    (Math.abs(first.left - chunk.left) < t.entryAlignPt && chunk.baseline > first.baseline && chunk.page === first.page)
  );
}

/** The labels must differ in kind; otherwise they are a heading over one list. */
function isMixed(labels: readonly Chunk[]): boolean {
  const lists = labels.filter(({ label }) => label?.kind === 'list');
  return (
    lists.length > 0 &&
    (lists.length < labels.length || new Set(lists.map(({ label }) => JSON.stringify(label))).size > 1)
  );
}

/** Exactly as many paragraphs without a label, one below the other, then something else. */
function isValueRun(chunks: readonly Chunk[], from: number, count: number): boolean {
  const isValue = (chunk: Chunk | undefined) => chunk !== undefined && chunk.label === null && !chunk.zone.heading;
  const run = chunks.slice(from, from + count);
  const isColumn = run.every((chunk, i) => i === 0 || !isSameRow(chunk, run[i - 1]?.baseline ?? 0));
  return run.length === count && isColumn && run.every(isValue) && !isValue(chunks[from + count]);
}

/** The value as if it were on its label's line. */
function asBeside(label: Chunk, value: Chunk | undefined): Chunk {
  return value ? { ...value, page: label.page, baseline: label.baseline, left: label.right + 1 } : label;
}
