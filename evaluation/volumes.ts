// Joins labelled minutes into one volume, splits it again, and compares the result with the separate files.
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { comparePositions, isInRange, startOfFile } from '#extractors/meetings/position.ts';
import { sliceDocument } from '#extractors/meetings/slice.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { MeetingRange, Position } from '#schemas/edits/input.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { compareRecord } from './comparison.ts';
import type { GoldDocument } from './gold-set.ts';
import { overall, sum, type Tallies } from './tally.ts';

export interface VolumeScores {
  /** Places where one file follows another, those found exactly, and other boundaries. */
  readonly joins: number;
  readonly found: number;
  readonly extra: number;
  /** Overall F1. */
  readonly separate: number | null;
  readonly joined: number | null;
}

type PagesOf = (document: GoldDocument) => Promise<ReadDocument>;

/** One volume per folder, in the order given. Each gold record is compared with the meeting that has its first page. */
export async function evaluateVolumes(golds: readonly GoldDocument[], pagesOf: PagesOf): Promise<VolumeScores> {
  const counts = { joins: 0, found: 0, extra: 0 };
  const [separate, joined]: [Tallies[], Tallies[]] = [[], []];
  for (const own of Map.groupBy(golds, ({ folder }) => folder).values()) {
    const { volume, parts } = await join(own, pagesOf);
    const boundaries = findBoundaries(layOut(volume));
    const found = boundaries.filter((at) => parts.some(({ start }) => comparePositions(at, start) === 0)).length;
    counts.joins += parts.length - 1;
    counts.found += found;
    counts.extra += boundaries.length - found;
    for (const { gold, document, start } of parts) {
      const range = rangesOf(boundaries).find((each) => isInRange(start, each));
      separate.push(compareRecord(gold, (await extractPages(document)).record).tallies);
      joined.push(
        compareRecord(gold, (await extractPages(range ? sliceDocument(volume, range) : volume)).record).tallies,
      );
    }
  }
  return { ...counts, separate: overall(sum(separate)), joined: overall(sum(joined)) };
}

export function rangesOf(boundaries: readonly Position[]): MeetingRange[] {
  return [startOfFile, ...boundaries].map((from, i) => ({ from, to: boundaries[i] ?? null }));
}

interface Part extends Pick<GoldDocument, 'gold'> {
  readonly document: ReadDocument;
  readonly start: Position;
}

async function join(
  golds: readonly GoldDocument[],
  pagesOf: PagesOf,
): Promise<{ volume: ReadDocument; parts: Part[] }> {
  const parts: Part[] = [];
  const pages: ReadDocument['pages'] = [];
  for (const each of golds) {
    const document = await pagesOf(each);
    parts.push({ gold: each.gold, document, start: { ...startOfFile, page: pages.length + 1 } });
    for (const page of document.pages) pages.push({ ...page, number: pages.length + 1 });
  }
  const info = parts[0]?.document.info;
  if (!info) throw new Error('A volume needs at least one document.');
  return { volume: { info: { ...info, pageCount: pages.length }, pages }, parts };
}

export interface DateScores {
  readonly meetings: number;
  /** Meetings that have a record of their own with their date. */
  readonly dated: number;
  readonly records: number;
  /** Records that are neither one of those nor a listed fragment. */
  readonly spurious: number;
}

/** Compares the dates of a volume's records with those of its meetings, where null is a fragment without a date. */
export function scoreDates(expected: readonly (string | null)[], found: readonly (string | null)[]): DateScores {
  const meetings = expected.filter((date) => date !== null);
  const left = [...found];
  const dated = meetings.filter((date) => left.includes(date) && left.splice(left.indexOf(date), 1)).length;
  const spurious = Math.max(0, left.length - (expected.length - meetings.length));
  return { meetings: meetings.length, dated, records: found.length, spurious };
}
