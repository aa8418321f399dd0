// Refers to an item in a way that survives a new reading of its document, and finds it again.
import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { numberOrNull } from '../values.ts';
import { digestOf, documentAnchor, type ItemReference, type MatterEdit } from './repository.ts';

const columns = 'i.id, i.meeting, i.title, i.number, i.page_start, i.box ->> 1 AS top, i.position';

/** Two readings of one heading begin within so many points, which is less than a line. */
const headingShift = 6;

/** Takes the ids of two items to link, of one to settle, or of those that leave a case. Throws `bad_args` if that would have no effect. */
export function matterEditFor(
  db: DatabaseSync,
  action: Exclude<MatterEdit['action'], 'undo'>,
  ids: readonly string[],
): MatterEdit {
  const targets = ids.map((id) => referenceToItem(db, id));
  const found = db
    .prepare(`SELECT count(*) AS items, count(m.scope) AS scoped, count(DISTINCT m.scope) AS scopes,
        max(i.id IN (SELECT item FROM open_matters)) AS pending, count(i.case_id) AS inCase, count(DISTINCT i.case_id) AS cases,
        max((SELECT count(*) FROM items WHERE case_id = i.case_id)) AS caseSize
      FROM items i JOIN meetings m ON m.id = i.meeting AND m.preferred WHERE i.id IN (SELECT value FROM json_each(?))`)
    .get(JSON.stringify(targets.map((target) => itemOf(db, target))));
  const refusals: [isRefused: boolean, message: string][] = [
    [
      action === 'settle' && !found?.pending,
      'That item is not pending. `minutebook case --pending` lists those that are.',
    ],
    [
      action === 'separate' && (found?.inCase !== ids.length || found.cases !== 1 || found.caseSize === ids.length),
      'Choose some of the items of one case, each once, and leave at least one in it.',
    ],
    [found?.items !== ids.length, 'Choose two different items, each from the version of its minutes that is in use.'],
    [
      found?.scoped !== ids.length || found.scopes !== 1,
      'The items must belong to one known organisation. Name or merge their bodies first, with `minutebook bodies`.',
    ],
  ];
  for (const [isRefused, message] of refusals) if (isRefused) throw new MinutebookError('bad_args', message);
  return { subject: 'matter', action, targets };
}

/** Throws `bad_args` if no item has this id. */
export function referenceToItem(db: DatabaseSync, id: string): ItemReference {
  const item = db.prepare(`SELECT ${columns} FROM items i WHERE i.id = ?`).get(id);
  if (item === undefined) throw new MinutebookError('bad_args', `No item has the id ${id}.`);
  const versions = db.prepare(
    'SELECT id FROM meetings WHERE meeting_key = (SELECT meeting_key FROM meetings WHERE id = ?1) ORDER BY id <> ?1, id',
  );
  return {
    documents: versions.all(String(item.meeting)).map((row) => documentAnchor(String(row.id))),
    title: digestOf(String(item.title)),
    number: item.number === null ? null : digestOf(String(item.number)),
    page: Number(item.page_start),
    top: numberOrNull(item.top),
    position: Number(item.position),
  };
}

/** The id that the item has now, in the version of its meeting that counts if it is there. Null if it is gone. */
export function itemOf(db: DatabaseSync, reference: ItemReference): string | null {
  const rows = db.prepare(
    `SELECT DISTINCT ${columns}, m.preferred FROM json_each(?) a
      CROSS JOIN meetings own ON own.id >= a.value AND own.id < a.value || '~'
      CROSS JOIN meetings m ON m.meeting_key = own.meeting_key CROSS JOIN items i ON i.meeting = m.id ORDER BY i.id`,
  );
  const found = rows.all(JSON.stringify(reference.documents)).flatMap((item) => {
    const isOnPage =
      documentAnchor(String(item.meeting)) === reference.documents[0] && item.page_start === reference.page;
    const shift = Math.abs((numberOrNull(item.top) ?? Number.NaN) - (reference.top ?? Number.NaN));
    const hasPlace = isOnPage && shift <= headingShift;
    const hasTitle = digestOf(String(item.title)) === reference.title;
    const hasNumber = item.number !== null && digestOf(String(item.number)) === reference.number;
    if (!hasTitle && !hasPlace && !(hasNumber && isOnPage)) return [];
    const agreement = 3 * Number(hasTitle) + 2 * Number(hasPlace) + 2 * Number(hasNumber);
    const distance = Math.abs(Number(item.position) - reference.position);
    return [{ id: String(item.id), preferred: Number(item.preferred), agreement, distance }];
  });
  found.sort(
    (one, other) => other.preferred - one.preferred || other.agreement - one.agreement || one.distance - other.distance,
  );
  return found[0]?.id ?? null;
}
