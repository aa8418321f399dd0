// Lists the versions of a meeting, and stores a person's changes to that list.
import type { DatabaseSync } from 'node:sqlite';
import { textOrNull } from '#catalogue/links/values.ts';
import { takenDownIds } from '#catalogue/protection/taken-down.ts';
import { itemCount } from '#catalogue/tables/items.ts';
import { withOrder, withoutApart, withTakenOut } from '#catalogue/versions/changes.ts';
import { overlapOf } from '#catalogue/versions/comparison.ts';
import { haveOneBusiness } from '#catalogue/versions/judge.ts';
import { earlierVersions, lostItems, unorderedVersions } from '#catalogue/versions/lists.ts';
import { byPrecedence } from '#catalogue/versions/order.ts';
import { versionFinder } from '#catalogue/versions/reading.ts';
import { changeVersions, existingIn, idsIn, orderedIn, readVersions } from '#catalogue/versions/repository.ts';
import { arrivalOf, storedVersionsIn } from '#catalogue/versions/tables.ts';
import { afterSaving } from '#pipeline/store/edits/after-saving.ts';
import { noteEditOfMany } from '#pipeline/store/edits/recent.ts';
import { markAsCounting } from '#pipeline/store/edits/take-downs.ts';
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
    const { store } = context;
    const ids = await Array.fromAsync('ids' in request ? request.ids : [request.id], (id) => idOf(context, id));
    const id = ids.at(-1) ?? '';
    // This stores the lists as they are now, and passes on what the versions must share before they part.
    await context.protectAll(null);
    const before = await versionsOf(context, id);
    if ('ids' in request && !request.confirmed) await requireOneBusiness(context, ids, before);
    if (request.action === 'dismiss') {
      const keys = before.lostCorrections.flatMap(({ key }) => (request.keys?.includes(key) === false ? [] : key));
      if (keys.length < Math.max(1, request.keys?.length ?? 0))
        throw new MinutebookError('bad_args', 'This meeting has no such lost correction.');
      await changeVersions(store, (stored) => ({ ...stored, dismissed: [...stored.dismissed, ...keys] }));
    } else if (request.action === 'join') await join(context, await versionsOf(context, ids[0] ?? ''), before);
    else if (before.versions.length === 1 && new Set(ids).size === 1)
      throw new MinutebookError('bad_args', 'This document is the only version of its meeting.');
    else if (request.action === 'order') await changeVersions(store, (stored) => withOrder(stored, ids));
    else {
      const listed = (await readVersions(store)).lists.map(idsIn).filter((list) => list.includes(id));
      const exists = await existingIn(store, listed.flat());
      const leaving = await context.catalogue.read(false, (db) => leavingWith(db, before));
      await changeVersions(store, (stored) => withTakenOut(stored, leaving, exists));
    }
    await afterSaving(applyLists(context));
    await afterSaving(noteCounting(context, [...ids, ...before.versions.map((version) => version.id)]));
    return afterSaving(versionsOf(context, id));
  },
});

async function requireOneBusiness(
  { catalogue }: TaskContext,
  ids: readonly string[],
  { id, versions }: MeetingVersions,
): Promise<void> {
  const [one, other] = await catalogue.read(false, (db) => {
    const versionOf = versionFinder(db);
    const foreign = ids.filter((each) => !versions.some((version) => version.id === each));
    const found = foreign.find((each) => !haveOneBusiness(versionOf(each), versionOf(id)));
    return found ? describe(db, [found, id]) : [];
  });
  if (one && other)
    throw new MinutebookError(
      'conflict',
      `${one.path} and ${other.path} have different business, so they were not joined.`,
      {
        advice: 'Only one of them would be counted and published. If that is right, add --yes, or send `confirmed`.',
      },
    );
}

/** Of two meetings that a person has joined, the one that is taken out keeps its own versions. */
function leavingWith(db: DatabaseSync, { id, versions }: MeetingVersions): string[] {
  const [ids, versionOf] = [versions.map((each) => each.id), versionFinder(db)];
  const share = (one: string, other: string): number => overlapOf(versionOf(one), versionOf(other)).ofShorter;
  const [farthest = id] = ids.filter((each) => each !== id).sort((one, other) => share(one, id) - share(other, id));
  const isJoined = orderedIn(storedVersionsIn(db)).some((each) => ids.includes(each));
  if (!isJoined || haveOneBusiness(versionOf(id), versionOf(farthest))) return [id];
  return ids.filter((each) => each === id || share(each, id) > share(each, farthest));
}

/** The version that now counts takes over the corrections and metadata of the others at once. */
async function applyLists({ store, catalogue, protectAll }: TaskContext): Promise<void> {
  await noteEditOfMany(store);
  await catalogue.linksEdited();
  await protectAll(null);
}

/** One that its publisher had overwritten may count now, and is still not public. */
async function noteCounting({ store, catalogue }: TaskContext, ids: readonly string[]): Promise<void> {
  const sql = 'SELECT file_id FROM documents JOIN meetings USING (id) WHERE id = ? AND preferred';
  const rows = await catalogue.read(false, (db) => ids.flatMap((id) => db.prepare(sql).all(id)));
  await markAsCounting(store, new Set(rows.map((row) => String(row.file_id))));
}

async function join(context: TaskContext, one: MeetingVersions, other: MeetingVersions): Promise<void> {
  const { store, catalogue } = context;
  const [own = [], others = []] = [one, other].map(({ versions }) => versions.map(({ id }) => id));
  if (own.includes(other.id)) throw new MinutebookError('bad_args', 'These are versions of one meeting already.');
  // What a person has told apart may join by itself again, in the order that it had.
  await changeVersions(store, (stored) => withoutApart(stored, own, others));
  await applyLists(context);
  if ((await versionsOf(context, one.id)).versions.some(({ id }) => id === other.id)) return;
  const last = await catalogue.read(false, (db) => {
    const found = [other, one].map(({ versions }) => versions.at(-1)?.id ?? '').map(versionFinder(db));
    // A misread body or date is a common reason for the two meetings, and says nothing of their order.
    const ranked = found.map((each) => ({ ...each, isStray: false }));
    return ranked.sort((left, right) => Number(left.isPaper) - Number(right.isPaper) || byPrecedence(left, right));
  });
  await changeVersions(store, (stored) => withOrder(stored, last.map(({ id }) => id).reverse()));
}

async function idOf({ store }: TaskContext, prefix: string): Promise<string> {
  const document = await findDocument(store, prefix);
  if (document?.record) return document.id;
  throw new MinutebookError('bad_args', `No document that has been read has an id that starts with ${prefix}.`);
}

async function versionsOf(context: TaskContext, id: string): Promise<MeetingVersions> {
  const { last, own, stored, ...list } = await context.catalogue.read(false, (db) => {
    const all = earlierVersions(db);
    const last = all.find((each) => each.id === id)?.successor ?? id;
    const own = all.filter(({ successor }) => successor === last);
    const lost = lostItems(db, own).get(last);
    const inOrder = [...own.map((each) => each.id).reverse(), last];
    const told = storedVersionsIn(db).apart.filter((pair) => pair.some((each) => inOrder.includes(each)));
    const others = told.flat().map((other) => all.find((each) => each.id === other)?.successor ?? other);
    const apart = describe(db, [...new Set(others).difference(new Set(inOrder))]).map(({ id, path }) => ({ id, path }));
    const isUnordered = unorderedVersions(db).some((each) => each.id === last) || undefined;
    const row = db.prepare('SELECT file_id, version FROM documents WHERE id = ?').get(last);
    const stored = { file: String(row?.file_id), version: textOrNull(row?.version) };
    const versions = describe(db, inOrder);
    return { last, own, stored, versions, isUnordered, apart, ...(lost && { lostItems: lost }) };
  });
  const isTakenDown = (await takenDownIds(context.store, { [last]: stored })).length > 0 || undefined;
  return { id, ...list, isTakenDown, lostCorrections: (await lostCorrectionsOf(context, own)).get(last) ?? [] };
}

function describe(db: DatabaseSync, ids: readonly string[]): MeetingVersions['versions'] {
  const select = db.prepare(
    `SELECT id, coalesce(path, name) AS path, nullif(${arrivalOf('d')}, '') AS arrived,
      ${itemCount} AS items FROM documents d WHERE id = ?`,
  );
  return ids.flatMap((id) => select.all(id).map((row) => ({ ...row }))) as MeetingVersions['versions'];
}
