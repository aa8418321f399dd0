// Scores whom the catalogue shows as the chair on the date of each meeting. Showing nobody counts half.
import type { DatabaseSync } from 'node:sqlite';
import { wordsOf } from './matching.ts';
import { type Finding, finding } from './scores.ts';

export interface ChairedMeeting {
  readonly file: string;
  readonly date: string;
  /** The ways in which the chair's name is printed. */
  readonly spellings: readonly string[];
}

export function checkChairs(db: DatabaseSync, meetings: readonly ChairedMeeting[]): Finding[] {
  const bodies = db.prepare('SELECT d.name, m.body_id FROM meetings m JOIN documents d USING (id) WHERE m.preferred');
  const byFile = Map.groupBy(bodies.all(), ({ name }) => String(name).normalize());
  const holders = db.prepare(
    `SELECT name FROM offices WHERE office_key = 'chair' AND body_id = :body AND coalesce(first_date, '') <= :date
      AND (succeeded_on IS NULL OR :date < succeeded_on)`,
  );
  return meetings.flatMap(({ file, date, spellings }) => {
    const shown = byFile.get(file.normalize())?.flatMap(({ body_id: body = null }) => holders.all({ body, date }));
    if (!shown) return [];
    const fits = (name: Set<string>): boolean =>
      spellings.map(wordsOf).some((spelling) => name.isSubsetOf(spelling) || spelling.isSubsetOf(name));
    const isRight = shown.every(({ name }) => fits(wordsOf(String(name))));
    return [finding('chairs', shown.length === 0 ? 'half' : isRight ? 'right' : 'false', date)];
  });
}
