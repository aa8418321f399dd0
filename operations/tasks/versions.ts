// Lists the versions of a meeting, and stores a person's changes to that list.
import type { DatabaseSync } from 'node:sqlite';
import { withOrder, withTakenOut } from '#catalogue/versions/changes.ts';
import { earlierVersions, lostItems } from '#catalogue/versions/lists.ts';
import { changeVersions, existingIn, idsIn, readVersions } from '#catalogue/versions/repository.ts';
import { arrivalOf } from '#catalogue/versions/tables.ts';
import { afterSaving } from '#pipeline/store/edits/after-saving.ts';
import { noteEditOfMany } from '#pipeline/store/edits/recent.ts';
import { findDocument } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type MeetingVersions, versionRequest } from '#schemas/versions.ts';
import type { TaskContext } from '../archive/context.ts';
import { lostCorrectionsOf } from '../runs/successors.ts';
import { byPrefix } from './documents/stored.ts';
import { defineTask } from './task.ts';

export const versions = defineTask({
  input: byPrefix,
  run: async (context, { id }) => versionsOf(context, await idOf(context, id)),
});

export const editVersions = defineTask({
  input: versionRequest,
  async run(context, request): Promise<MeetingVersions> {
    const { store, catalogue } = context;
    const ids = await Array.fromAsync(request.action === 'order' ? request.ids : [request.id], (id) =>
      idOf(context, id),
    );
    const id = ids.at(-1) ?? '';
    // This stores the lists as they are now, and passes on what the versions must share before they part.
    await context.protectAll(null);
    const before = await versionsOf(context, id);
    if (request.action === 'dismiss') {
      const keys = before.lostCorrections.flatMap(({ key }) => (request.keys?.includes(key) === false ? [] : key));
      if (keys.length < Math.max(1, request.keys?.length ?? 0))
        throw new MinutebookError('bad_args', 'This meeting has no such lost correction.');
      await changeVersions(store, (stored) => ({ ...stored, dismissed: [...stored.dismissed, ...keys] }));
    } else if (before.versions.length === 1 && new Set(ids).size === 1)
      throw new MinutebookError('bad_args', 'This document is the only version of its meeting.');
    else if (request.action === 'order') await changeVersions(store, (stored) => withOrder(stored, ids));
    else {
      const listed = (await readVersions(store)).lists.map(idsIn).filter((list) => list.includes(id));
      const exists = await existingIn(store, listed.flat());
      await changeVersions(store, (stored) => withTakenOut(stored, id, exists));
    }
    await afterSaving(noteEditOfMany(store).then(() => catalogue.linksEdited()));
    return afterSaving(versionsOf(context, id));
  },
});

async function idOf({ store }: TaskContext, prefix: string): Promise<string> {
  const document = await findDocument(store, prefix);
  if (document?.record) return document.id;
  throw new MinutebookError('bad_args', `No document that has been read has an id that starts with ${prefix}.`);
}

async function versionsOf(context: TaskContext, id: string): Promise<MeetingVersions> {
  const { last, own, ...list } = await context.catalogue.read(false, (db) => {
    const all = earlierVersions(db);
    const last = all.find((each) => each.id === id)?.successor ?? id;
    const own = all.filter(({ successor }) => successor === last);
    const lost = lostItems(db, own).get(last);
    const inOrder = [...own.map((each) => each.id).reverse(), last];
    return { last, own, versions: describe(db, inOrder), ...(lost && { lostItems: lost }) };
  });
  return { id, ...list, lostCorrections: (await lostCorrectionsOf(context, own)).get(last) ?? [] };
}

function describe(db: DatabaseSync, ids: readonly string[]): MeetingVersions['versions'] {
  const select = db.prepare(
    `SELECT id, coalesce(path, name) AS path, nullif(${arrivalOf('d')}, '') AS arrived,
      (SELECT count(*) FROM items WHERE meeting = d.id AND level = 1) AS items FROM documents d WHERE id = ?`,
  );
  return ids.flatMap((id) => select.all(id).map((row) => ({ ...row }))) as MeetingVersions['versions'];
}
