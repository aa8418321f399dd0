// Each frozen store publishes what it did, once its files have an answer, and `upgrade` adds no word to that.
import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { isCleared } from '#pipeline/public/clearance.ts';
import type { Missing } from '#pipeline/public/missing.ts';
import { publicView } from '#pipeline/public/view.ts';
import { readAnswers } from '#pipeline/store/edits/publication-answers.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { cliFor, copyFrozen, frozen, newFolder } from './frozen-store.ts';
import { type Meeting, publicChanges, readMeetings } from './public-text.ts';

/** The oldest first. */
export const stores = fs
  .readdirSync(path.join(frozen, '..', '..'), { withFileTypes: true })
  .flatMap((entry) => (entry.isDirectory() ? entry.name : []))
  .sort(new Intl.Collator('en', { numeric: true }).compare);

export async function expectSamePublicText(name: string) {
  const { run, json, store: folder } = cliFor(copyFrozen(name), { MINUTEBOOK_PUBLICATION: 'already-public' });
  const store = await openFolderStore(folder, { create: false });
  const [before, answers] = [await readMeetings(store), await readAnswers(store)];
  const hasAnswer = ({ record }: Meeting) => answers.get(record.file.sha256) !== undefined;
  const exported = async () => {
    const out = newFolder();
    const { code, stdout } = await run('export', '--to', 'ndjson', '--json', '--no-remember', '--out', out);
    // Nothing is written while no file has an answer.
    const { missing = [] }: { missing?: Missing[] } = JSON.parse(stdout || '{}');
    const text = stdout && fs.readFileSync(path.join(out, 'records.ndjson'), 'utf8');
    const lines = text.split('\n').filter(Boolean);
    const failures = missing.filter(({ isFailure }) => isFailure).map(({ reason }) => reason);
    const words = new Set(lines.join().match(/\p{L}+/gu));
    return { code, failures, words, ids: lines.map((line) => JSON.parse(line).id) };
  };

  const waiting = before.filter((meeting) => !hasAnswer(meeting) && !isCleared(meeting.record));
  const first = await exported();
  expect(waiting.filter(({ record }) => first.ids.includes(record.id))).toEqual([]);
  if (waiting.length > 0) expect(first.code).toBe(8);

  expect(JSON.parse((await run('upgrade', '--json')).stdout)).toMatchObject({ isFinished: true, answered: 0 });
  const upgraded = await exported();
  expect([upgraded.ids, [...upgraded.words.difference(first.words)]]).toEqual([first.ids, []]);

  const unanswered = before.filter((meeting) => !hasAnswer(meeting)).map(({ record }) => record.id);
  if (unanswered.length > 0) await json('publication', '--by-wording', '--id', ...unanswered);
  const { code, failures, ids } = await exported();
  // Some stores were frozen with such a file.
  expect(['failed', 'held', 'unchecked']).toEqual(expect.arrayContaining(failures));
  expect(code).toBe(failures.length > 0 ? 8 : 0);
  const after = await readMeetings(store);
  expect(publicChanges(before, after)).toEqual([]);
  const due = after.filter((meeting) => !hasAnswer(meeting) && publicView(meeting.record, meeting.text).record);
  // Only the last version of a meeting is exported.
  for (const { id } of due.map(({ record }) => record).filter(({ id }) => !ids.includes(id)))
    expect((await json('versions', id)).versions.at(-1).id, `${id} is left out`).not.toBe(id);
  expect(ids.length).toBeGreaterThan(0);
}
