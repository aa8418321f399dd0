// Finds the wordings that are in doubt in many meetings. Settling one example offers the others as its look-alikes.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import { lowConfidence } from '../../extractors/confidence/low-confidence.ts';
import { sureKind } from '../../schemas/decision.ts';
import type { RecurringDoubt } from '../../schemas/edits/look-alikes.ts';
import { rowsOf } from '../check-up/rows.ts';
import { isInDoubt } from './matching.ts';
import { placesIn } from './places.ts';
import { fixedWords } from './wording.ts';

/** In fewer meetings, a doubt is as quickly settled in each. */
const minMeetings = 3;

const idOf = (key: string): string => hash('sha256', key).slice(0, 10);

/** Those that touch the most facts first. Doubts about people are found by linking instead. */
export function recurringDoubts(db: DatabaseSync): RecurringDoubt[] {
  const scopes = rowsOf<{ scope: string | null }>(
    db,
    'SELECT scope FROM meetings GROUP BY 1 HAVING count(*) >= ?',
    minMeetings,
  );
  const reviewed = new Set(
    rowsOf<{ id: string }>(db, `SELECT id FROM documents WHERE review = 'reviewed'`).map(({ id }) => id),
  );
  const ofFacts = scopes.flatMap(({ scope }) => {
    const places = placesIn(db, scope);
    return (['decision', 'amount', 'heading', 'attachment'] as const).flatMap((role) => {
      const doubtful = places
        .unsureFacts(role, role === 'amount' ? sureKind : lowConfidence)
        .filter((place) => isInDoubt(place) && !reviewed.has(place.document));
      const groups = Map.groupBy(doubtful, ({ wording, before }) => JSON.stringify([scope, role, wording, before]));
      return [...groups].flatMap(([key, group]): RecurringDoubt[] => {
        const [first] = group.sort((a, b) => a.document.localeCompare(b.document) || a.start - b.start);
        if (!first || fixedWords(first.wording).length === 0) return [];
        const { document, text, start, end, before } = first;
        const fact = first.fact?.split('.').slice(1, 3).join('.') ?? null;
        const meetings = new Set(group.map((place) => place.document)).size;
        return [{ id: idOf(key), role, text, before, document, fact, start, end, places: group.length, meetings }];
      });
    });
  });
  const disputes = rowsOf<RecurringDoubt>(
    db,
    `SELECT recurrence AS id, role, text, min(document) AS document, text_start AS start, text_end AS end, count(*) AS places,
      count(DISTINCT document) AS meetings FROM disputes WHERE NOT decided AND recurrence NOT NULL AND start NOT NULL GROUP BY 1`,
  ).map((row) => ({ ...row, id: idOf(row.id), fact: null, before: {} }));
  return [...disputes, ...ofFacts]
    .filter(({ meetings }) => meetings >= minMeetings)
    .sort((a, b) => b.places - a.places || a.id.localeCompare(b.id));
}
