// Writes the links that the minutes print between items, and the cases.
import type { DatabaseSync } from 'node:sqlite';
import { type AnyRow, replaceRows } from '../inserts.ts';
import { memoised } from '../memoised.ts';
import { type CaseRow, cases as casesTable } from '../tables/handling.ts';
import type { ItemIndex } from './business/item-index.ts';
import { type IndexedItem, inOrder, key, keysWith, numberOf } from './business/items.ts';
import { type LinkedCase, linkCases, numberKey } from './cases.ts';
import { type ItemEdit, isDivided, separatedItems } from './edits/matters.ts';
import { mostFrequent } from './frequency.ts';
import { findMentioned, type MeetingOnDay, type Mention } from './item-references.ts';
import { measureGroups, measureLinks } from './measure-groups.ts';
import { choicesOf, textLinks } from './same-text.ts';
import { editedLinks } from './treatment-writing.ts';
import { textOrNull } from './values.ts';

/**
 * Writes the cases that the steps and the case numbers of `connected` make. No other item may share a case with them.
 * `former` are the changed items as they were.
 */
export function writeCases(
  db: DatabaseSync,
  scope: string,
  index: ItemIndex,
  connected: readonly IndexedItem[],
  edits: readonly ItemEdit[],
  former: readonly IndexedItem[] = [],
): void {
  const items = inOrder(connected);
  const [ids, separated] = [new Set(items.map(({ id }) => id)), separatedItems(edits)];
  const steps = items.flatMap(({ id }) => index.stepsFrom(id));
  const { referrals = [], history = [], next = [] } = Object.groupBy(steps, ({ kind }) => kind);
  const edited = editedLinks(index, edits).filter(({ from }) => ids.has(from));
  const alike = items.flatMap(({ id }) => textLinks(index, id));
  const links = [...referrals, ...history, ...edited, ...measureLinks(measureGroups(items)), ...next, ...alike].filter(
    ({ from, to }) => !isDivided(separated, from, to),
  );
  const ends = new Set(links.flatMap(({ from, to }) => [from, to]));
  const linked = linkCases(
    items.filter(({ id, caseNumber }) => caseNumber !== null || ends.has(id) || separated.has(id)),
    links,
    separated,
  );
  const old = casesNamedAfter(db, scope, [...items, ...former]);
  replaceRows(
    db,
    casesTable,
    old,
    linked.map((found) => caseRow(scope, found)),
  );
  const caseOf = new Map(
    linked.flatMap(({ id, items: members }) => members.map(({ item, reason }) => [item, { id, reason }] as const)),
  );
  const update = db.prepare(
    'UPDATE items SET case_id = ?1, case_reason = ?2 WHERE id = ?3 AND (case_id IS NOT ?1 OR case_reason IS NOT ?2)',
  );
  for (const item of items) {
    const { id = null, reason = null } = caseOf.get(item) ?? {};
    update.run(id, reason, item.id);
  }
}

/** The id of a case has the number or the id of one of its items. */
function casesNamedAfter(db: DatabaseSync, scope: string, items: readonly IndexedItem[]): AnyRow[] {
  const ids = items.flatMap((item) => [item.id, numberOf(item) ?? []].flat()).map((name) => `${scope}/${name}`);
  return db.prepare('SELECT * FROM cases WHERE id IN (SELECT value FROM json_each(?))').all(JSON.stringify(ids));
}

/** Returns the ids at the ends of the steps that have changed. */
export const writeChoices = (index: ItemIndex, items: Iterable<IndexedItem>): string[] =>
  [...items].flatMap((item) => index.setSteps(item.id, 'text', choicesOf(index, item)));

/** The columns in which the two tables of mentions differ. */
const mentionTables = {
  referrals: { linked: 'next_item', number: 'NULL', says: 'referred on' },
  history: { linked: 'earlier_item', number: 'x.item_number', says: 'handled before' },
} as const;

/** Links the referrals and the history of the items. Returns the ids at the ends of the steps that have changed. */
export function writeMentions(
  db: DatabaseSync,
  scope: string,
  index: ItemIndex,
  items: Iterable<IndexedItem>,
): string[] {
  const mentioning = [...items].filter((item) => keysWith(item, key.mention).length > 0);
  const meetingsOn = meetingFinder(db, scope, index);
  return (['referrals', 'history'] as const).flatMap((table) => {
    const { linked, number, says } = mentionTables[table];
    const rows = db.prepare(
      `SELECT x.id, x.body, x.date, ${number} AS item_number, x.${linked} AS linked, x.link_reason FROM ${table} x
        WHERE x.item = ? ORDER BY x.position`,
    );
    const update = db.prepare(`UPDATE ${table} SET ${linked} = ?, link_reason = ? WHERE id = ?`);
    return mentioning.flatMap((of) => {
      const links = rows.all(of.id).flatMap((row) => {
        const mention: Mention = {
          of,
          language: of.language,
          body: textOrNull(row.body),
          ownBody: of.body,
          date: textOrNull(row.date),
          itemNumber: textOrNull(row.item_number),
        };
        const others = meetingsOn(mention.date ?? '').filter(({ id }) => id !== of.meeting);
        const { item, reason } = findMentioned(mention, others);
        if (row.linked !== item || row.link_reason !== reason) update.run(item, reason, String(row.id));
        return item === null ? [] : [{ from: of.id, to: item, reason: `${says}: ${reason}` }];
      });
      return index.setSteps(of.id, table, links);
    });
  });
}

function meetingFinder(db: DatabaseSync, scope: string, index: ItemIndex): (date: string) => MeetingOnDay[] {
  const rows = db.prepare(
    'SELECT i.id FROM meetings m CROSS JOIN items i ON i.meeting = m.id WHERE m.date = ? AND +m.scope = ?',
  );
  return memoised((date) => {
    const items = inOrder(rows.all(date, scope).flatMap(({ id }) => index.get(String(id)) ?? []));
    return Array.from(
      Map.groupBy(items, ({ meeting }) => meeting),
      ([id, own]) => ({ id, body: own[0]?.body ?? '', items: own }),
    );
  });
}

function caseRow(scope: string, { id, organizationKey, numberKey: own, items }: LinkedCase): CaseRow {
  const printed = items.flatMap(({ item }) =>
    item.caseNumber !== null && numberKey(item.caseNumber) === own ? [item.caseNumber] : [],
  );
  return {
    id,
    scope,
    organization_key: organizationKey,
    number: own === null ? null : mostFrequent(printed, own),
    number_key: own,
    title: items[0]?.item.title ?? '',
  };
}
