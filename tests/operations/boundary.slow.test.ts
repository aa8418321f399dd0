// What the boundary does when inheritance is repeated, cannot be done, or loses its source.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { publicChanges } from '#exports/changes/public-changes.ts';
import { planRemoval } from '#operations/remove/plan.ts';
import { removeFiles } from '#operations/remove/remove.ts';
import { holdIfRemoved } from '#pipeline/jobs/intake/returned.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { readCurrentView } from '#pipeline/public/view.ts';
import { editedSince, noteEdit } from '#pipeline/store/edits/recent.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { trust } from '../pipeline/profiles/samples.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { draft, mask, openArchive, signed } from './archive.ts';

type Archive = Awaited<ReturnType<typeof openArchive>>;

async function remove({ store, protect }: Archive, id: string) {
  const plan = await planRemoval(store, id);
  await removeFiles(store, plan ? [plan] : [], { wholeFile: true }, protect);
}

const attached = (lines: string[]) => [...lines, 'Attachments', '1. Grievance report.pdf'];
const inApril = (lines: string[]) =>
  lines.map((line) =>
    line
      .replace('9 January', '16 April')
      .replace('hedge', 'ditch')
      .replace('given a final', 'dismissed without another'),
  );
const hidings: [string, Edit][] = [
  ['reprimand', { op: 'close', fact: 'i3' }],
  ['Grievance', { op: 'close', fact: 'i3.a1' }],
  ['Quill', mask('Hester Quill')],
];

it.each(hidings)('hides "%s" in both meetings of a book', async (word, edit) => {
  const archive = await openArchive();
  for (const lines of [draft, inApril(draft)]) await archive.correct(await archive.add(attached(lines)), edit);
  await archive.add(attached(signed), attached(inApril(signed)));
  expect(await meetingsIn(archive.store)).toHaveLength(4);
  expect(await archive.published()).not.toMatch(new RegExp(`${word}|"record":null`));
});

it.each(hidings)('hides "%s" again after an undo, whichever way it is hidden anew', async (word, edit) => {
  const base = await openArchive();
  const [old, id] = [await base.add(attached(draft)), await base.add(attached(signed))];
  await base.correct(old, edit);
  for (const each of [old, id]) {
    await base.inherit();
    await base.correct(each, { op: 'undo', number: 1 });
  }
  for (const each of [old, id]) expect(await base.published(each)).toContain(word);
  for (const each of [old, id])
    for (const again of [edit, { op: 'undo', number: 2 } as const]) {
      const archive = await openArchive(base.place);
      await archive.correct(each, again);
      expect(await archive.published()).not.toMatch(new RegExp(`${word}|"record":null`));
    }
});

it.each(
  ['records/ID/*', 'text/ID/*', 'history/ID/input.*'].flatMap((files) => [
    [files, 'empty'],
    [files, 'gone'],
  ]),
)("withholds the signed version while the draft's %s are %s, and after the draft is removed", async (files, fate) => {
  const archive = await openArchive();
  const old = await archive.add(draft);
  await archive.correct(old, mask('Hester Quill'));
  for (const key of fs.globSync(files.replace('ID', old), { cwd: archive.place })) {
    fs.rmSync(path.join(archive.place, key));
    if (fate === 'empty') fs.writeFileSync(path.join(archive.place, key), '');
  }
  const [id, unrelated] = [await archive.add(signed), await archive.add(trust(2021))];
  expect(await archive.published(id)).toContain('"damaged":true');
  expect(await archive.published(unrelated)).toContain('Thistledown');
  await remove(archive, old);
  expect(await archive.published(id)).toContain('"reason":"mask-unanchored"');
});

it('withholds a record that was made after the check', async () => {
  const archive = await openArchive();
  const before = await archive.protect();
  const id = await archive.add(draft);
  expect(await readCurrentView(before, id)).toMatchObject({ record: null });
  expect(await readCurrentView(await archive.protect(id), id)).toMatchObject({ record: { id } });
});

it('takes both versions out of the public feed while a mask of one is pending', async () => {
  const archive = await openArchive();
  const [old] = [await archive.add(draft), await archive.add(signed)];
  const feed = openChangeFeed(archive.store);
  let cursor = await feed.head();
  const next = async () => {
    const store = await archive.protect();
    const page = await publicChanges(store, await feed.since(cursor, 10, store));
    cursor = page.cursor;
    return page.changes.map(({ op, changed }) => `${op} ${changed.length}`);
  };
  await saveCorrection({ ...archive, rebuilder: { rebuild: async () => undefined } }, old, {
    author: 'Ann',
    edits: [mask('Hester Quill')],
  });
  expect(await next()).toEqual(['delete 0', 'delete 0']);
  expect(await next()).toEqual([]);
  await archive.rebuilder.rebuild(old);
  expect((await next()).sort()).toEqual(['delete 0', 'upsert 3']);
});

it('refuses to remove a mask that cannot be passed on, but removes a file that hides nothing', async () => {
  const archive = await openArchive();
  const [old, other] = [await archive.add(draft), await archive.add(trust(2021))];
  await archive.correct(old, mask('Hester Quill'));
  const broken = { ...archive, protect: () => Promise.reject(new MinutebookError('bad_args', 'No catalogue.')) };
  await expect(remove(broken, old)).rejects.toThrow('Nothing was removed');
  await remove(broken, other);
  expect(await meetingsIn(archive.store)).toMatchObject([{ id: old }]);
});

it('withholds a removed draft that returns, and gives it back what the signed version inherited', async () => {
  const archive = await openArchive();
  const [old, id] = [await archive.add(draft), await archive.add(signed)];
  await archive.correct(old, mask('Hester Quill'));
  await archive.correct(old, { op: 'close', fact: 'i3' });
  await remove(archive, old);
  expect(await holdIfRemoved(archive.store, old)).toBe(1);
  await archive.add(draft);
  expect(await archive.published(old)).toContain('"record":null');
  expect(await archive.published(id)).toContain('shelter');
  await archive.correct(old, { op: 'undo', number: 1 });
  expect(await holdIfRemoved(archive.store, old)).toBeNull();
  expect((await archive.protect()).checked[old]?.hold).toBe('superseded');
  expect(await archive.published(id)).not.toMatch(/Quill|reprimand|"record":null/);
  await remove(archive, id);
  expect(await archive.published()).toContain('shelter');
  expect(await archive.published()).not.toMatch(/Quill|reprimand|"record":null/);
});

it('withholds every meeting of a book that returns, until it is released', async () => {
  const archive = await openArchive();
  const id = await archive.add(draft, inApril(draft));
  await remove(archive, id);
  await holdIfRemoved(archive.store, id);
  await archive.add(draft, inApril(draft));
  expect(await archive.published()).not.toContain('shelter');
  await archive.correct(id, { op: 'undo', number: 1 });
  expect(await archive.published()).not.toContain('"record":null');
});

it('names the files that were edited lately, or admits that it cannot', async () => {
  const [store, id] = [openMemoryStore(), 'a'.repeat(64)];
  expect(await editedSince(store, 0)).toEqual({ last: 0, files: [] });
  for (let count = 0; count < 150; count++) await noteEdit(store, id);
  expect(await editedSince(store, 150)).toEqual({ last: 150, files: [] });
  expect(await editedSince(store, 149)).toEqual({ last: 150, files: [id] });
  for (const seen of [3, 200]) expect(await editedSince(store, seen)).toEqual({ last: 150, files: null });
});
