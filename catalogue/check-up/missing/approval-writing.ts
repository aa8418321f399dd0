// Stores the dates of the earlier minutes that each meeting approves, so that no question has to scan all items.
import type { DatabaseSync } from 'node:sqlite';
import { memoised } from '#catalogue/memoised.ts';
import { wordList } from '#catalogue/word-lists.ts';
import { daysBetween } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { rowsOf } from '../rows.ts';
import { approvedDates, maxDays, namesOther, wordsIn } from './approvals.ts';

/** `dates` is a JSON array. The rows are written when the meetings have their bodies and dates. */
export const approvalsDefinition = `CREATE TABLE link_approvals (meeting TEXT PRIMARY KEY REFERENCES meetings(id) ON DELETE CASCADE,
  dates TEXT NOT NULL) STRICT, WITHOUT ROWID`;

/** By id, with the organization. */
export function fullBodyNames(db: DatabaseSync): Map<unknown, string> {
  const rows = db.prepare("SELECT id, name || ' ' || coalesce(organization, '') AS name FROM bodies").all();
  return new Map(rows.map(({ id, name }) => [id, String(name)]));
}

/** Of the meetings in `link_changes`, and of the bodies that have another name than `before`. */
export function writeApprovals(db: DatabaseSync, before: ReadonlyMap<unknown, string>): void {
  const names = fullBodyNames(db);
  const renamed = JSON.stringify([...names.keys()].filter((id) => names.get(id) !== before.get(id)));
  const stale = `SELECT meeting FROM link_changes
    UNION SELECT m.id FROM json_each(?) j CROSS JOIN meetings m ON m.body_id = j.value`;
  db.prepare(`DELETE FROM link_approvals WHERE meeting IN (${stale})`).run(renamed);
  const meetings = rowsOf<Record<'id' | 'date' | 'body' | 'language' | 'previous', string>>(
    db,
    `SELECT m.id, m.date, m.body_id AS body, d.language, m.previous_meeting AS previous
      FROM (${stale}) s CROSS JOIN meetings m ON m.id = s.meeting CROSS JOIN documents d ON d.id = m.id
      WHERE m.part NOT NULL AND m.date NOT NULL AND m.body_id NOT NULL AND d.language NOT NULL AND d.kind IS NOT 'agenda'`,
    renamed,
  );
  const ownWords = memoised((body) => new Set(wordsIn(fold(String(names.get(body))))));
  const statementFor = memoised((language) => db.prepare(mentionsSql(language)));
  const add = db.prepare('INSERT INTO link_approvals VALUES (?, ?)');
  for (const { id, date, body, language, previous } of meetings) {
    const reader = { language, date, own: ownWords(body) };
    const mentions = statementFor(language).all(id) as unknown as Mention[];
    const dates = mentions
      .filter(({ parent, title }) => !namesOther(`${parent} ${title}`, reader))
      .flatMap(({ title, text, operative, outcome }) =>
        [title, text, operative]
          .flatMap((each) => approvedDates(each, reader))
          // Without an adopted decision, the record must have read the same date as that of the previous meeting.
          .filter((day) => (outcome?.startsWith('adopted') || day === previous) && daysBetween(day, date) < maxDays),
      );
    if (dates.length > 0) add.run(id, JSON.stringify(dates));
  }
}

type Mention = Record<'title' | 'parent' | 'text' | 'operative', string> & { readonly outcome: string | null };

/** Selects the headings and decisions of a meeting's open items that have a word for minutes. */
function mentionsSql(language: string): string {
  const patterns = wordList('minutes', language).map((noun) => `'%${noun.replaceAll(/[^a-z]/g, '_')}%'`);
  const tests = ['i.title', 'x.text', 'x.operative'].flatMap((text) => patterns.map((each) => `${text} LIKE ${each}`));
  return `SELECT i.title, coalesce((SELECT title FROM items WHERE id = i.parent), '') AS parent, x.outcome,
      coalesce(x.text, '') AS text, coalesce(x.operative, '') AS operative
    FROM items i LEFT JOIN decisions x ON x.item = i.id
    WHERE i.meeting = ? AND NOT i.closed AND x.outcome IS NOT 'noted' AND (${tests.join(' OR ') || 'false'})
    ORDER BY i.position, x.position`;
}
