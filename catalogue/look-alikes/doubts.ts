// Finds the wordings that are in doubt in many meetings. Settling one example offers the others as its look-alikes.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import { lowConfidence } from '#extractors/confidence/low-confidence.ts';
import { sureKind } from '#schemas/decision.ts';
import type { RecurringDoubt } from '#schemas/edits/look-alikes.ts';
import { rowsOf } from '../check-up/rows.ts';
import { paperKinds } from '../links/papers/documents.ts';
import { factReader, isInDoubt } from './facts.ts';
import { fixedWords } from './wording.ts';

/** In fewer meetings, a doubt is as quickly settled in each. */
const minMeetings = 3;

const idOf = (key: string): string => hash('sha256', key).slice(0, 10);

/** Stores the wording of the facts that are in doubt in these documents, so that an update reads no others. */
export function writeDoubtfulFacts(db: DatabaseSync, documents: readonly string[]): void {
  const { factsWhere } = factReader(db);
  const insert = db.prepare('INSERT INTO doubtful_facts VALUES (?, ?, ?, ?, ?, ?, ?, ?)');
  const unreviewed = `document IN (SELECT d.id FROM json_each(?) j CROSS JOIN documents d ON d.id = j.value
    WHERE d.review IS NOT 'reviewed')`;
  for (const role of ['decision', 'amount', 'heading', 'attachment']) {
    const unsure = `confidence < ${role === 'amount' ? sureKind : lowConfidence}`;
    const condition = `${unreviewed} AND (${unsure}${role === 'decision' ? " OR +outcome = 'unknown'" : ''})`;
    const doubtful = factsWhere(role, condition, JSON.stringify(documents)).filter(isInDoubt);
    for (const { document, wording, before, fact, text, start, end } of doubtful)
      if (fixedWords(wording).length > 0)
        insert.run(document, role, wording, JSON.stringify(before), String(fact), text, start, end);
  }
}

/** Each stands for all facts in an organization's minutes that have its wording and were read alike. */
const groupsOfFacts = `SELECT m.scope, f.role, f.wording, f.read_values, f.text, f.document, f.fact, f.text_start AS start,
    f.text_end AS end, count(*) AS places, count(DISTINCT f.document) AS meetings,
    min(printf('%s %012d %s', f.document, f.text_start, f.fact))
  FROM doubtful_facts f CROSS JOIN meetings m ON m.id = f.document CROSS JOIN documents d ON d.id = m.id
  WHERE d.kind NOT IN ${paperKinds} AND f.wording IN (SELECT wording FROM doubtful_facts GROUP BY 1 HAVING count(*) >= ${minMeetings})
  GROUP BY m.scope, f.role, f.wording, f.read_values`;

interface Group extends Omit<RecurringDoubt, 'id' | 'before' | 'fact'> {
  readonly scope: string | null;
  readonly wording: string;
  readonly read_values: string;
  readonly fact: string;
}

/** Those that touch the most facts first. Doubts about people are found by linking instead. */
export function recurringDoubts(db: DatabaseSync): RecurringDoubt[] {
  const ofFacts = rowsOf<Group>(db, groupsOfFacts).map((group): RecurringDoubt => {
    const { scope, role, wording, text, document, start, end, places, meetings } = group;
    const [before, fact] = [JSON.parse(group.read_values), group.fact.split('.').slice(1, 3).join('.')];
    const id = idOf(JSON.stringify([scope, role, wording, before]));
    return { id, role, text, before, document, fact, start, end, places, meetings };
  });
  const disputes = rowsOf<RecurringDoubt>(
    db,
    `SELECT recurrence AS id, role, text, min(document) AS document, text_start AS start, text_end AS end, count(*) AS places,
      count(DISTINCT document) AS meetings FROM disputes WHERE NOT decided AND recurrence NOT NULL AND start NOT NULL
      AND document NOT IN (SELECT id FROM documents WHERE kind IN ${paperKinds}) GROUP BY 1`,
  ).map((row) => ({ ...row, id: idOf(row.id), fact: null, before: {} }));
  return [...disputes, ...ofFacts]
    .filter(({ meetings }) => meetings >= minMeetings)
    .sort((a, b) => b.places - a.places || a.id.localeCompare(b.id));
}
