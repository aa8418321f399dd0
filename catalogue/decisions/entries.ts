// Holds what the filters need of every decision in memory, so that a change of filter reads no table.
import type { DatabaseSync } from 'node:sqlite';
import type { DecisionKind, Outcome } from '#schemas/record.ts';
import type { Topic } from '#schemas/topic.ts';
import { generationOf } from '../database.ts';
import { revisionOf } from '../live/snapshot.ts';
import { type ReadRows, rowsIn, type Within } from './extent.ts';
import type { FlagFilter, MeasureKind } from './filter-names.ts';
import { type MatterSource, matterColumns, matterFinder } from './matters.ts';
import { type Participants, participantFinder } from './participants.ts';
import type { Matter } from './schema.ts';
import { type DecisionVotes, hadTwoSides, voteFinder } from './votes.ts';

export interface Entry extends Participants, DecisionVotes, Readonly<Record<FlagFilter, boolean>> {
  readonly id: string;
  readonly item: string;
  readonly date: string | null;
  readonly scope: string | null;
  /** A joint meeting has several. */
  readonly bodies: readonly string[];
  readonly kind: DecisionKind;
  readonly outcome: Outcome;
  readonly topic: Topic | null;
  readonly measure: string | null;
  readonly measureKind: MeasureKind | null;
  readonly matter: Matter | null;
  /** The largest of its sums. */
  readonly sum: number | null;
  readonly currency: string | null;
  /** The ids of those who receive its sums. */
  readonly payees: readonly string[];
}

interface Row extends MatterSource, Pick<Entry, 'id' | 'date' | 'scope' | 'topic' | 'measure' | 'measureKind'> {
  readonly document: string;
  readonly meeting: string;
  readonly present: string | null;
  readonly votes: string;
  readonly hasDissent: number;
  readonly withAttachments: number;
  readonly closed: number;
  readonly confirmed: number | null;
  readonly uncertain: number;
}

const rowsSql = (
  within: Within,
): string => `SELECT x.id, ${matterColumns}, x.votes, x.uncertain, x.confirmed_by = 'person' AS confirmed,
  x.topic, x.measure, x.measure_kind AS measureKind,
  x.dissent <> '[]' AS hasDissent, i.closed, i.present, m.id AS document, m.meeting_key AS meeting, m.date, m.scope,
  EXISTS (SELECT 1 FROM attachments WHERE item = i.id) AS withAttachments
  FROM decisions x JOIN items i ON i.id = x.item JOIN meetings m ON m.id = i.meeting AND m.preferred
  WHERE ${within('i.meeting', 'documents')} ORDER BY m.date NULLS LAST, m.meeting_key, m.part, m.id, i.position, x.position`;

/** Of the full and the public catalogue. */
const keptCatalogues = 2;
const kept = new Map<string, { readonly revision: string; readonly entries: readonly Entry[] }>();

/** Oldest first and in printed order, with the undated ones last. It is the same array until the catalogue changes. */
export function entriesOf(db: DatabaseSync): readonly Entry[] {
  const file = db.location();
  if (file === null) return readEntries(db);
  const revision = `${generationOf(db)} ${revisionOf(file)}`;
  const known = kept.get(file);
  if (known?.revision === revision) return known.entries;
  kept.delete(file);
  for (const oldest of kept.keys()) if (kept.size >= keptCatalogues) kept.delete(oldest);
  const entries = readEntries(db);
  kept.set(file, { revision, entries });
  return entries;
}

/** Of some documents, without reading the others. Give all the parts of a meeting, because one may have its attendance. */
export function readEntries(db: DatabaseSync, documents?: readonly string[]): Entry[] {
  const read = rowsIn(db, documents);
  const [votesOf, participantsOf] = [voteFinder(read), participantFinder(db, read)];
  const [bodies, matterOf] = [bodiesByDocument(read), matterFinder(db)];
  const ascending = read<{ decision: string; value: number; currency: string | null; payee: string | null }>(
    (within) =>
      `SELECT decision, value, currency, payee_id AS payee FROM amounts
      WHERE ${within('decision', 'decisions')} ORDER BY value, position DESC`,
  );
  const amounts = Map.groupBy(ascending, ({ decision }) => decision);
  return read<Row>(rowsSql).map((row) => {
    const { votes, deciding } = votesOf(row);
    const sums = amounts.get(row.id) ?? [];
    const [sum, matter] = [sums.at(-1), matterOf(row)];
    return {
      id: row.id,
      item: row.item,
      date: row.date,
      scope: row.scope,
      bodies: bodies.get(row.document) ?? [],
      kind: row.kind,
      outcome: row.outcome,
      topic: row.topic,
      measure: row.measure,
      measureKind: row.measureKind,
      matter,
      final: matter?.status === 'final',
      sum: sum?.value ?? null,
      currency: sum?.currency ?? null,
      payees: [...new Set(sums.flatMap(({ payee }) => payee ?? []))],
      divided: row.hasDissent === 1 || hadTwoSides({ votes, deciding }),
      withAttachments: row.withAttachments === 1,
      closed: row.closed === 1,
      confirmed: row.confirmed === 1,
      uncertain: row.uncertain === 1,
      votes,
      deciding,
      ...participantsOf(row, deciding),
    };
  });
}

function bodiesByDocument(read: ReadRows): Map<string, string[]> {
  const rows = read<{ meeting: string; bodies: string }>(
    (within) => `SELECT meeting, json_group_array(body_id) AS bodies FROM meeting_bodies
      WHERE ${within('meeting', 'documents')} GROUP BY meeting`,
  );
  return new Map(rows.map((row) => [row.meeting, JSON.parse(row.bodies)]));
}
