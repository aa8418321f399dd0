// Synthetic minutes for building volumes, and the slices and records of a volume.
import { rangesOf } from '#evaluation/volumes.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { sliceDocument } from '#extractors/meetings/slice.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { ReadDocument } from '#schemas/pages.ts';

export const items = [
  '',
  '!1. Harbour wall',
  'The Clerk reported on the state of the wall and on the cost of the repair.',
  'RESOLVED that the lowest of the three tenders be accepted.',
  '',
  '!2. Library roof',
  'The surveyor had been to see the roof and had found it to be sound.',
  'RESOLVED that the report of the surveyor be noted.',
  '',
];
export const closing = ['The meeting closed at 9.30 pm.', '', ''];
export const present = 'Present: Ann Reed, Tom Hale, Mary Lowe';
export const header = (date: string, title = 'Minutes of the Council Meeting') => [
  '!Eastby Town Council',
  `!${title}`,
  date,
  '',
  present,
];
export const meeting = (date: string, title?: string) => [...header(date, title), ...items, ...closing];

export const slicesOf = (volume: ReadDocument) =>
  rangesOf(findBoundaries(layOut(volume))).map((range) => sliceDocument(volume, range));
export const recordsOf = (volume: ReadDocument) =>
  Promise.all(slicesOf(volume).map(async (slice) => (await extractPages(slice)).record));
