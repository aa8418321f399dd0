// The rows of a search download: one per item, with the full text of its decisions.

import type { DatabaseSync } from 'node:sqlite';
import { numberOrNull, textOrNull } from '../links/values.ts';
import { shownBodyName } from '../tables/meeting-bodies.ts';
import { organizationName } from '../tables/views.ts';

const columns = {
  date: 'm.date',
  organization: organizationName,
  body: shownBodyName('m'),
  number: 'i.number',
  title: 'coalesce(i.title, m.title)',
  outcomes: "(SELECT group_concat(outcome, '; ' ORDER BY position) FROM decisions WHERE item = i.id)",
  decisions: '(SELECT group_concat(text, char(10) ORDER BY position) FROM decisions WHERE item = i.id)',
  case_number: 'i.case_number',
  keywords: "(SELECT group_concat(value, '; ') FROM json_each(i.keywords))",
  closed: 'i.closed',
  file: 'd.name',
  page: 'i.page_start',
  item: 's.item',
  operative: '(SELECT group_concat(operative, char(10) ORDER BY position) FROM decisions WHERE item = i.id)',
} as const;

export const itemColumns: readonly string[] = Object.keys(columns);

export function itemRows(db: DatabaseSync, items: readonly string[]): (string | number | null)[][] {
  return db
    .prepare(
      `SELECT ${Object.values(columns).join(', ')} FROM json_each(?) hit CROSS JOIN search_items s ON s.item = hit.value
        LEFT JOIN items i ON i.id = s.item JOIN meetings m ON m.id = s.meeting JOIN documents d ON d.id = m.id ORDER BY hit.key`,
    )
    .all(JSON.stringify(items))
    .map((row) => Object.values(row).map((value) => textOrNull(value) ?? numberOrNull(value)));
}
