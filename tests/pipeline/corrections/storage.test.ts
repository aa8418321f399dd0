import { expect, it } from 'vitest';
import { correctionHistory, lastUndoable } from '#pipeline/jobs/review/corrections/history.ts';
import {
  addProfiles,
  currentProfiles,
  findProfile,
  replaceProfile,
  rollBackProfile,
} from '#pipeline/stages/profiles/repository.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';

it.each([
  ['2.0.0', 'upgrade_required'],
  ['1.0.0', 'store_corrupt'],
])('refuses an unreadable correction of format %s with %s', async (formatVersion, code) => {
  const [store, id] = [openMemoryStore(), 'a'.repeat(64)];
  await appendInput(store, id, () => ({ kind: 'correction', at: null, data: { formatVersion } }));
  await expect(readInputs(store, id)).rejects.toMatchObject({ code });
});

it("keeps each meeting's history apart, and restores a correction whose undo is undone", () => {
  const at = (page: number) => ({ page, side: 0, y: 0 });
  const input = (number: number, page: number, change: object = { op: 'delete', role: 'date', anchors: [] }) => ({
    number,
    kind: 'correction' as const,
    at: at(page),
    data: { formatVersion: '1.0.0', author: 'Ann', time: '2024-04-01T10:00:00Z', changes: [change] },
  });
  const inputs = [input(1, 1), input(2, 1), input(3, 2), input(4, 1, { op: 'undo', number: 2 })];
  const first = { from: at(1), to: at(2) };
  expect(correctionHistory(inputs, { from: at(2), to: null })).toMatchObject([{ number: 3 }]);
  expect(lastUndoable(correctionHistory(inputs, first))).toBe(1);
  expect(lastUndoable(correctionHistory([...inputs, input(5, 1, { op: 'undo', number: 4 })], first))).toBe(2);
});

it('rolls a profile back one version at a time', async () => {
  const store = openMemoryStore();
  const version = (body: string) => ({ formatVersion: '1.0.0' as const, name: 'council', bodies: [body] });
  for (const body of ['A', 'B', 'C']) await addProfiles(store, [version(body)]);
  await expect(replaceProfile(store, version('D'), null)).rejects.toMatchObject({ code: 'conflict' });
  for (const expected of [[version('B')], [version('A')], []]) {
    await rollBackProfile(store, await findProfile(store, 'council'));
    expect((await currentProfiles(store)).profiles).toEqual(expected);
  }
});
