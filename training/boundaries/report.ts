// Reports how the boundary model splits the files of organisations that it has not seen.
import { findHeaders } from '#extractors/meetings/boundaries.ts';
import type { SplitModel } from '#extractors/meetings/model/linear.ts';
import { markdownTable } from '../score-table.ts';
import type { LabelledVolume } from './bind.ts';

/** Rows by which a boundary may be off. */
const tolerance = 2;

export function crossValidationTable(
  volumes: readonly LabelledVolume[],
  modelFor: (volume: LabelledVolume) => SplitModel,
): string {
  const countsOf = (volume: LabelledVolume): number[] => {
    const { headers, isPacket, suspected } = findHeaders(volume.text, modelFor(volume));
    const starts = isPacket ? [] : headers.slice(1).map(({ from }) => from);
    const later = volume.meetings.slice(1);
    const found = later.filter(({ row }) => starts.some((from) => Math.abs(from - row) <= tolerance)).length;
    return [1, later.length, found, starts.length - found, Number(suspected.length > 0)];
  };
  const sets = Map.groupBy(volumes, ({ set, meetings }) => `${set}, ${meetings.length > 1 ? 'volumes' : 'single'}`);
  const rows = Array.from(sets, ([set, own]) => [
    set,
    ...own.map(countsOf).reduce((sums, counts) => sums.map((sum, i) => sum + (counts[i] ?? 0))),
  ]);
  return markdownTable(['held out', 'files', 'boundaries', 'found', 'extra', 'warned, not split'], rows);
}
