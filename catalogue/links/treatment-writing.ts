// Links the pending items and the readings of a scope to their next treatment.
import type { DatabaseSync } from 'node:sqlite';
import { memoised } from '../memoised.ts';
import { linkedByUser, pending, settledByUser, sqlList } from '../outcomes.ts';
import type { ItemLink } from './cases.ts';
import { type ItemEdit, isDivided, separatedItems } from './edits/matters.ts';
import { bodyKey } from './item-references.ts';
import { type Next, type Treatment, treatmentFinder } from './later-treatment.ts';
import { measureGroups, measureLinks } from './measure-groups.ts';
import { textOrNull } from './values.ts';

/** Returns the links that were made. */
export function writeTreatments(
  db: DatabaseSync,
  scope: string,
  printed: readonly Treatment[],
  links: readonly ItemLink[],
  edits: readonly ItemEdit[],
): ItemLink[] {
  const separated = separatedItems(edits);
  // Separated items find each other as if they had a case number of their own.
  const items = printed.map((item) =>
    separated.has(item.id) ? { ...item, caseNumber: `#${separated.get(item.id)}#` } : item,
  );
  const rows = db.prepare(
    `SELECT i.id, min(x.outcome = 'postponed') AS postponed,
        concat_ws(' ', group_concat(x.text, ' ') FILTER (WHERE x.outcome <> 'postponed'),
          (SELECT group_concat(body, ' ') FROM referrals WHERE item = i.id)) AS recipients
      FROM meetings m CROSS JOIN items i ON i.meeting = m.id CROSS JOIN decisions x ON x.item = i.id
      WHERE m.scope = ? AND m.preferred AND +x.outcome IN ${sqlList(pending)} GROUP BY i.id`,
  );
  const pendingRows = new Map(rows.all(scope).map((row) => [row.id, row]));
  const text = db.prepare("SELECT group_concat(text, ' ') AS text FROM sections WHERE item = ?");
  const bodiesIn = bodyFinder(db, scope);
  const joint = jointMeetings(db, scope, bodiesIn);
  const measures = measureGroups(items);
  const measureOf = new Map(measures.flatMap((group) => group.map((item) => [item, group] as const)));
  const find = treatmentFinder(items, links, {
    isPending: ({ id }) => pendingRows.has(id),
    textOf: ({ id }) => textOrNull(text.get(id)?.text) ?? '',
    bodiesOf: ({ meeting, bodyId }) => joint.get(meeting) ?? [bodyId],
    withMeasure: (item) => measureOf.get(item) ?? [],
  });
  const edited = editedLinks(items, edits).filter(({ from, to }) => !isDivided(separated, from, to));
  const given = new Map<string, Next>(edited.map(({ from, to, reason }) => [from, { item: to, reason }]));
  const settled = new Set(edits.flatMap(({ action, ids }) => (action === 'settle' ? ids : [])));
  const found = items.flatMap((item) => {
    const row = pendingRows.get(item.id);
    const wording = textOrNull(row?.recipients) ?? '';
    const bodies = bodiesIn(wording, item.language).filter((id) => id !== item.bodyId);
    const best = given.get(item.id) ?? find(item, row && { isPostponed: row.postponed === 1, bodies, wording });
    const next = best?.item && isDivided(separated, item.id, best.item) ? undefined : best;
    const isSettled = !next?.item && settled.has(item.id);
    return isSettled ? { from: item.id, item: null, reason: settledByUser } : next ? { from: item.id, ...next } : [];
  });
  writeNextItems(db, scope, new Map(found.map((next) => [next.from, next])));
  const inferred = found.flatMap(({ from, item: to, reason, ...more }) =>
    to === null || given.has(from) ? [] : { from, to, reason: `taken up again: ${reason}`, ...more },
  );
  return [...edited, ...measureLinks(measures), ...inferred];
}

/** Each leads from the earlier item to the later one, whichever the user named first. */
function editedLinks(items: readonly Treatment[], edits: readonly ItemEdit[]): ItemLink[] {
  const pairs = edits.flatMap(({ action, ids }) => (action === 'link' ? [ids] : []));
  const named = new Set(pairs.flat());
  const edited = items.filter(({ id }) => named.has(id));
  return pairs.flatMap((ids) => {
    const [from, to] = edited.filter(({ id }) => ids.includes(id));
    return from && to ? { from: from.id, to: to.id, reason: linkedByUser, joinsCases: true } : [];
  });
}

function writeNextItems(db: DatabaseSync, scope: string, found: ReadonlyMap<string, Next>): void {
  const stored = db.prepare(
    `SELECT i.id, i.next_item, i.next_reason FROM meetings m CROSS JOIN items i ON i.meeting = m.id
      WHERE m.scope = ? AND i.next_reason NOT NULL`,
  );
  const old = new Map(stored.all(scope).map((row) => [String(row.id), row]));
  const update = db.prepare('UPDATE items SET next_item = ?, next_reason = ? WHERE id = ?');
  for (const id of new Set([...old.keys(), ...found.keys()])) {
    const { item = null, reason = null } = found.get(id) ?? {};
    if (old.get(id)?.next_item !== item || old.get(id)?.next_reason !== reason) update.run(item, reason, id);
  }
}

/** The bodies of each joint meeting, by its key. One that is not marked as joint must name two bodies beside its own. */
function jointMeetings(db: DatabaseSync, scope: string, bodiesIn: BodyFinder): Map<string, (string | null)[]> {
  const meetings = db.prepare(
    `SELECT m.meeting_key, m.body_id, m.classification IS 'joint' AS joint, d.language,
        concat_ws(' ', m.body, iif(m.classification = 'joint', m.title, NULL)) AS name
      FROM meetings m JOIN documents d ON d.id = m.id WHERE m.scope = ? AND m.preferred`,
  );
  return new Map(
    meetings.all(scope).flatMap(({ meeting_key, body_id, joint, language, name }) => {
      const bodies = new Set([textOrNull(body_id), ...bodiesIn(String(name), String(language))]);
      return joint || bodies.size > 2 ? [[String(meeting_key), [...bodies]]] : [];
    }),
  );
}

type BodyFinder = (text: string, language: string) => readonly string[];

/** Returns a search for the bodies of a scope that a text names. */
function bodyFinder(db: DatabaseSync, scope: string): BodyFinder {
  const bodies = db
    .prepare('SELECT b.id, n.value AS name FROM bodies b JOIN json_each(b.names) n WHERE b.scope = ?')
    .all(scope);
  const keysIn = memoised((language) =>
    bodies.map(({ id, name }) => ({ id: String(id), key: bodyKey(String(name), language).split(' ') })),
  );
  const keyOf = memoised((language) => memoised((word) => bodyKey(word, language)));
  const finderFor = memoised((language) =>
    memoised((text) => {
      const words = new Set(text.split(/\s/).map(keyOf(language)).join(' ').split(' '));
      return keysIn(language).flatMap(({ id, key }) => (key[0] && key.every((word) => words.has(word)) ? id : []));
    }),
  );
  return (text, language) => (text === '' ? [] : finderFor(language)(text));
}
