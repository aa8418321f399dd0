// Reads the kinds, topics, payees and sums of each item from the catalogue, so that a feed agrees with `decisions` and
// `spending`. They can change with other documents or an edit, while the item's own record stays the same.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { memoised } from '#catalogue/memoised.ts';
import { filtersFinding } from '#catalogue/outcomes.ts';
import { payeeName } from '#catalogue/tables/sums.ts';

/** Each list has a value once. */
export interface DecisionFields {
  readonly decisionKinds: readonly string[];
  /** `business.adopted`. Meilisearch flattens lists of objects, so only one value can tell that one decision is both. */
  readonly kindOutcomes: readonly string[];
  readonly topics: readonly string[];
  /** Likewise: `roads.adopted`. */
  readonly topicOutcomes: readonly string[];
  readonly payees: readonly string[];
  readonly payeeIds: readonly string[];
  /** The amounts of its decisions, whatever their kind and outcome. */
  readonly sums: readonly number[];
  readonly currencies: readonly string[];
  /** The total of the counted amounts. Null if there are none, or if their currencies differ. */
  readonly expenditure: number | null;
}

interface Owned {
  readonly item: string;
}

interface Decision extends Owned {
  readonly kind: string;
  readonly outcome: string;
  readonly topic: string | null;
}

interface Sum extends Owned {
  readonly value: number;
  readonly currency: string | null;
  readonly counted: number;
  readonly payee: string | null;
}

const sumsSql = `SELECT x.item AS item, a.value, a.currency, a.counted, a.payee_id AS payee,
      x.position AS decision, a.position AS place
    FROM amounts a JOIN decisions x ON x.id = a.decision
  UNION ALL SELECT a.item, a.value, a.currency, m.preferred, NULL, NULL, a.position
    FROM item_amounts a JOIN items i ON i.id = a.item JOIN meetings m ON m.id = i.meeting WHERE a.counted
  ORDER BY item, decision, place`;

export const distinct = <Value>(values: readonly (Value | null)[]): Value[] => [
  ...new Set(values.filter((value) => value !== null)),
];

function fieldsOf(
  decisions: readonly Decision[],
  sums: readonly Sum[],
  nameOf: (id: string) => string,
): DecisionFields {
  const payeeIds = distinct(sums.map(({ payee }) => payee));
  const counted = sums.filter((sum) => sum.counted);
  const hasTotal = new Set(counted.map(({ currency }) => currency)).size === 1;
  const pairs = (key: 'kind' | 'topic'): string[] =>
    distinct(
      decisions.flatMap((one) => filtersFinding(one.outcome).map((value) => one[key] && `${one[key]}.${value}`)),
    );
  return {
    decisionKinds: distinct(decisions.map(({ kind }) => kind)),
    kindOutcomes: pairs('kind'),
    topics: distinct(decisions.map(({ topic }) => topic)),
    topicOutcomes: pairs('topic'),
    payees: payeeIds.map(nameOf),
    payeeIds,
    sums: distinct(sums.map(({ value }) => value)),
    currencies: distinct(sums.map(({ currency }) => currency)),
    expenditure: hasTotal ? Number(counted.reduce((total, { value }) => total + value, 0).toFixed(2)) : null,
  };
}

export const withoutDecisions: DecisionFields = fieldsOf([], [], String);

/** By the id of a document, and then by the id of the item in its record. */
export function readDecisionFields(db: DatabaseSync): Map<string, Record<string, DecisionFields>> {
  const byItem = <Row extends Owned>(sql: string): Map<string, Row[]> =>
    Map.groupBy(rowsOf<Row>(db, sql), ({ item }) => item);
  const decisions = byItem<Decision>('SELECT item, kind, outcome, topic FROM decisions ORDER BY item, position');
  const sums = byItem<Sum>(sumsSql);
  const name = db.prepare(`SELECT ${payeeName('?1')} AS name`);
  const nameOf = memoised((id) => String(name.get(id)?.name));
  const documents = new Map<string, Record<string, DecisionFields>>();
  for (const id of new Set([...decisions.keys(), ...sums.keys()])) {
    const [document = '', item = ''] = id.split('.');
    const fields = fieldsOf(decisions.get(id) ?? [], sums.get(id) ?? [], nameOf);
    documents.set(document, Object.assign(documents.get(document) ?? {}, { [item]: fields }));
  }
  return documents;
}
