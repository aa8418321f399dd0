// Links the pending items of a scope to their next treatment.
import type { DatabaseSync } from 'node:sqlite';
import { memoised } from '../memoised.ts';
import { pending, sqlList } from '../outcomes.ts';
import type { ItemLink } from './cases.ts';
import { bodyKey, containsWords } from './item-references.ts';
import { type Treatment, treatmentFinder } from './later-treatment.ts';
import { textOrNull } from './values.ts';

/** Returns the links that were made. */
export function writeTreatments(
  db: DatabaseSync,
  scope: string,
  items: readonly Treatment[],
  links: readonly ItemLink[],
): ItemLink[] {
  const rows = db.prepare(
    `SELECT i.id, i.next_item, i.next_reason, min(x.outcome = 'postponed') AS postponed,
        concat_ws(' ', group_concat(x.text, ' ') FILTER (WHERE x.outcome <> 'postponed'),
          (SELECT group_concat(body, ' ') FROM referrals WHERE item = i.id)) AS recipients
      FROM meetings m CROSS JOIN items i ON i.meeting = m.id CROSS JOIN decisions x ON x.item = i.id
      WHERE m.scope = ? AND m.preferred AND +x.outcome IN ${sqlList(pending)} GROUP BY i.id`,
  );
  const pendingRows = new Map(rows.all(scope).map((row) => [row.id, row]));
  const text = db.prepare("SELECT group_concat(text, ' ') AS text FROM sections WHERE item = ?");
  const find = treatmentFinder(items, links, {
    isPending: ({ id }) => pendingRows.has(id),
    textOf: ({ id }) => textOrNull(text.get(id)?.text) ?? '',
  });
  const bodiesIn = bodyFinder(db, scope);
  const update = db.prepare('UPDATE items SET next_item = ?, next_reason = ? WHERE id = ?');
  return items.flatMap((item) => {
    const row = pendingRows.get(item.id);
    if (row === undefined) return [];
    const bodies = bodiesIn(textOrNull(row.recipients) ?? '', item.language).filter((id) => id !== item.bodyId);
    const { item: next, reason } = find(item, { isPostponed: row.postponed === 1, bodies });
    if (row.next_item !== next || row.next_reason !== reason) update.run(next, reason, item.id);
    return next === null ? [] : [{ from: item.id, to: next, reason: `taken up again: ${reason}` }];
  });
}

/** Returns a search for the bodies of a scope that a text names. */
function bodyFinder(db: DatabaseSync, scope: string): (text: string, language: string) => string[] {
  const bodies = db
    .prepare('SELECT b.id, n.value AS name FROM bodies b JOIN json_each(b.names) n WHERE b.scope = ?')
    .all(scope);
  const keysIn = memoised((language) =>
    bodies.map(({ id, name }) => ({ id: String(id), key: bodyKey(String(name), language) })),
  );
  return (text, language) => {
    if (text === '') return [];
    const words = text
      .split(/\s/)
      .map((word) => bodyKey(word, language))
      .join(' ');
    return keysIn(language).flatMap(({ id, key }) => (containsWords(words, key) ? id : []));
  };
}
