// Scores the records of whole archive volumes against their lists of meetings. It prints only totals.
import fs from 'node:fs';
import path from 'node:path';
import { requireData } from '#evaluation/data-folder.ts';
import type { PageReader } from '#evaluation/read-pages.ts';
import { type DateScores, scoreDates } from '#evaluation/volumes.ts';
import { extractMeetings } from '#pipeline/jobs/workers/extract-pages.ts';
import { cachedPages } from '../data/page-cache.ts';
import type { Folders } from '../options.ts';
import { markdownTable } from '../score-table.ts';
import openings from './openings.json' with { type: 'json' };

type VolumeSet = 'training' | 'validation';

/** A Markdown table. A volume is for validation if the model has trained on no year of its parish. */
export async function volumeAccuracy(
  { data, work }: Folders,
  reader: PageReader,
  wanted: readonly VolumeSet[] = ['training', 'validation'],
): Promise<string> {
  const folder = path.join('archive', 'volumes');
  const parishOf = (name: string): string => name.replace(/-\d{4}$/u, '');
  const trained = new Set(Object.keys(openings).map(parishOf));
  const sets = new Map<VolumeSet, DateScores[]>(wanted.map((set) => [set, []]));
  for (const line of fs
    .readFileSync(requireData(data, folder, 'dates.tsv'), 'utf8')
    .trim()
    .split('\n')) {
    const [name = '', ...dates] = line.trim().split(/\s/u);
    const scores = sets.get(trained.has(parishOf(name)) ? 'training' : 'validation');
    if (!scores) continue;
    const pdf = path.join(data, folder, `${name}.pdf`);
    const meetings = await extractMeetings(
      await cachedPages(reader, pdf, path.join(work, 'pages', folder, `${name}.json`)),
    );
    const found = meetings.map(({ record }) => record.meeting.date);
    const expected = dates.map((date) => (date === '?' ? null : date));
    scores.push(scoreDates(expected, found));
  }
  const columns = ['meetings', 'dated', 'records', 'spurious'] as const;
  return markdownTable(
    ['volumes', 'meetings', 'with their own dated record', 'records', 'spurious or misdated'],
    Array.from(sets, ([set, scores]) => [
      `${set} (${scores.length})`,
      ...columns.map((column) => scores.reduce((sum, each) => sum + each[column], 0)),
    ]),
  );
}
