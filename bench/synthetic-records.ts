// Generates the records of the export and push benchmarks.
import type { Item, MinutesRecord } from '../schemas/record.ts';
import { inventedRecord, item, vote } from '../tests/exports/invented.ts';

export const itemsPerRecord = 20;
const words =
  'the path along the stream is repaired before winter and the cost is met from the budget for roads '.split(' ');

/** A text of `count` words that differs from one `seed` to the next. */
function textOf(seed: number, count: number): string {
  return Array.from(
    { length: count },
    (_, i) => words[(seed * 31 + i * 7 + ((seed >> (i % 8)) & 3)) % words.length],
  ).join(' ');
}

function itemOf(record: number, number: number): Item {
  const seed = record * itemsPerRecord + number;
  const id = `i${number}`;
  return item(id, `${textOf(seed, 6)} ${seed}`, {
    caseNumber: `${seed % 9000}-2024`,
    sections: [
      { role: 'background', heading: 'Background', text: textOf(seed, 60), evidence: [] },
      { role: 'decision', heading: 'Decision', text: textOf(seed + 1, 12), evidence: [] },
    ],
    votes: seed % 10 === 0 ? [vote(`${id}.v1`)] : [],
  });
}

/** As in a store of a country: each with some hundred meetings. */
const organizations = 100;

/** Days from 2000 on, one after the other, each organization its own. */
function dayOf(number: number): string {
  return new Date(Date.UTC(2000, 0, 1 + Math.floor(number / organizations))).toISOString().slice(0, 10);
}

const template = inventedRecord('bench', { items: [], issues: [], attendanceChanges: [] });

export function recordOf(id: string, number: number): MinutesRecord {
  const items = Array.from({ length: itemsPerRecord }, (_, i) => itemOf(number, i + 1));
  const meeting = { ...template.meeting, organization: `Town ${number % organizations}`, date: dayOf(number) };
  return { ...template, id, file: { ...template.file, sha256: id }, meeting, items };
}
