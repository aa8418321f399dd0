// Reads the whole row of each listed decision.
import type { DatabaseSync } from 'node:sqlite';
import { shownBodyName } from '../tables/meeting-bodies.ts';
import { payeeName } from '../tables/sums.ts';
import { organizationName } from '../tables/views.ts';
import { citationOf } from './citation.ts';
import type { Entry } from './entries.ts';
import { type ListedDecision, type ListedVote, listedDecision } from './schema.ts';
import type { CountedVote } from './votes.ts';

/** Entry "A" of item 5 is "5.A". A number of several parts, such as "6.3" or "2024/17", is whole under any item. */
const itemNumber = `iif(length(i.number) <= 4 AND p.number NOT NULL AND i.number NOT GLOB '?*[./-]?*'
  AND NOT (instr(i.number, p.number) = 1 AND i.number GLOB '[0-9]*[^0-9]*'), p.number || '.' || i.number, i.number)`;

/** `o` is the decision's own item, and `i` the one that names its subject. */
const headSql = `SELECT x.text, x.operative, x.page, x.rejection, ${itemNumber} AS itemNumber, i.title, coalesce(o.case_number, i.case_number) AS caseNumber,
  m.meeting_key AS meeting, ${organizationName} AS organization, ${shownBodyName('m')} AS body, m.id AS document,
  format('/items/%d/decisions/%d', o.position - 1, x.position - 1) AS fact, d.name AS file, d.source_url AS sourceUrl
  FROM decisions x JOIN items o ON o.id = x.item JOIN items i ON i.id = coalesce(o.subject_item, o.id)
  LEFT JOIN items p ON p.id = i.parent
  JOIN meetings m ON m.id = i.meeting JOIN documents d ON d.id = m.id WHERE x.id = ?`;

const uncited = listedDecision.omit({ citation: true });

export function listedVoteOf(vote: CountedVote, { item, deciding }: Pick<Entry, 'item' | 'deciding'>): ListedVote {
  return {
    ...vote,
    unanimous: vote.majority === 'unanimous',
    deciding: vote === deciding,
    consent: vote.item !== item,
    doubtful: vote.reconciliation === 'mismatch',
  };
}

export function rowReader(db: DatabaseSync): (entry: Entry) => ListedDecision {
  const head = db.prepare(headSql);
  const sums = db.prepare(
    `SELECT value, currency, kind, counted, ${payeeName('a.payee_id')} AS payee, period
      FROM amounts a WHERE decision = ? ORDER BY value DESC, position`,
  );
  const attachments = db.prepare(
    `SELECT a.name, (SELECT min(paper) FROM paper_links WHERE attachment = a.id) AS document
      FROM attachments a WHERE a.item = ? ORDER BY a.position`,
  );
  const readings = db.prepare(
    `SELECT r.id, m.date, m.id AS document, r.page FROM decisions x, json_each(x.earlier_readings) e
      JOIN decisions r ON r.id = e.value JOIN items i ON i.id = r.item JOIN meetings m ON m.id = i.meeting WHERE x.id = ? ORDER BY e.key`,
  );
  return (entry) => {
    const row = uncited.parse({
      ...entry,
      ...head.get(entry.id),
      votes: entry.votes.map((vote) => listedVoteOf(vote, entry)),
      sums: sums.all(entry.id).map((sum) => ({ ...sum, counted: sum.counted === 1 })),
      earlierReadings: entry.measure ? readings.all(entry.id) : [],
      attachments: attachments.all(entry.item),
    });
    return { ...row, citation: citationOf(row) };
  };
}
