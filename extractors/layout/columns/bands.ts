// The areas of a page that are set in columns of print. Meetings that share such a page are cut and read by them.

import { runsOf } from '#extractors/text/runs.ts';
import type { PageModel, Word } from '#schemas/pages.ts';
import { sizeOf } from '../lines.ts';
import type { ColumnBand } from '../model.ts';
import type { PrintPart } from './print-columns.ts';
import { printThresholds as t } from './print-thresholds.ts';

/** Ems above the baseline: more than capitals, less than the line above. */
const ascentEm = 0.75;

/** Given the parts of a page in reading order, returns its bands from top to bottom. */
export function bandsOf(page: PageModel, parts: readonly PrintPart[]): ColumnBand[] {
  return runsOf(parts, (_, { column }) => Boolean(column?.shift)).flatMap((run) => {
    const columns = run.flatMap(({ column }) => column ?? []);
    const words = run.flatMap((part) => part.words);
    if (columns.length < 2) return [];
    const top = words.reduce((y, word) => Math.min(y, word.baseline - ascentEm * sizeOf(page, word)), Infinity);
    const bottom = words.reduce((y, { baseline }) => Math.max(y, baseline), -Infinity) + t.sameRowPt;
    return { top, bottom, columns };
  });
}

/** A column of a band, with its share of the gutters. The outer ones reach to infinity. */
export interface ColumnArea {
  readonly band: ColumnBand;
  readonly left: number;
  readonly right: number;
}

/** The column at a point of a logical page, if any. */
export function columnAt(bands: readonly ColumnBand[] | undefined, x: number, y: number): ColumnArea | undefined {
  const band = bands?.find(({ top, bottom }) => top <= y && y <= bottom);
  if (!band) return undefined;
  const gutters = band.columns.slice(1).map(({ from }) => from - t.gutterPt / 2);
  const left = gutters.findLast((gutter) => gutter <= x) ?? -Infinity;
  return { band, left, right: gutters.find((gutter) => gutter > x) ?? Infinity };
}

/** Divides words by known bands: what one meeting has of a page is often too little to show its columns. */
export function partsInBands(words: readonly Word[], bands: readonly ColumnBand[]): PrintPart[] {
  const between = (from: number, to: number): PrintPart => ({
    words: words.filter(({ baseline }) => from < baseline && baseline < to),
    column: null,
  });
  const parts = bands.flatMap((band, i) => {
    const inside = words.filter(({ baseline }) => band.top <= baseline && baseline <= band.bottom);
    const indexOf = ({ box }: Word): number =>
      band.columns.findLastIndex(({ from }, k) => k === 0 || from - t.gutterPt / 2 <= box[0]);
    return [
      between(bands[i - 1]?.bottom ?? -Infinity, band.top),
      ...band.columns.map((column, k) => ({ words: inside.filter((word) => indexOf(word) === k), column })),
    ];
  });
  return [...parts, between(bands.at(-1)?.bottom ?? -Infinity, Infinity)].filter((part) => part.words.length > 0);
}
