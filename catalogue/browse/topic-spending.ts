// Adds up the spending on each topic, and limits the other totals to some topics or an organization.

import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../check-up/rows.ts';
import { noTopic } from '../decisions/filter-names.ts';
import { listOf } from '../decisions/options.ts';
import { inOrganization } from '../organizations.ts';
import { factViews } from '../tables/views.ts';
import { type SpendingScope, type SpendingYears, type TopicTotal, topicTotal } from './spending-schema.ts';

/** Put before a query, it replaces the views of sums by ones that have only these topics and this organization. */
export function withinScope(db: DatabaseSync, scope: Pick<SpendingScope, 'topic' | 'organization'>): string {
  const topics = listOf(scope.topic).map((topic) => `'${topic}'`);
  if (topics.length === 0 && scope.organization === undefined) return '';
  const isOwn = scope.organization
    ? `meeting IN (SELECT id FROM meetings m WHERE ${inOrganization(db, scope.organization, 'm.scope')})`
    : 'true';
  const isChosen = (topic: string): string => (topics.length > 0 ? `${isOwn} AND ${topic} IN (${topics})` : isOwn);
  const totals = factViews.filter(({ name }) => ['expenditure_totals', 'payee_totals', 'topic_totals'].includes(name));
  return `WITH decision_amounts AS (SELECT * FROM main.decision_amounts WHERE ${isChosen(`coalesce(topic, '${noTopic}')`)}),
    amounts_without_decision AS (SELECT * FROM main.amounts_without_decision WHERE ${isChosen(`'${noTopic}'`)}),
    ${totals.map(({ name, sql }) => `${name} AS (${sql})`)} `;
}

/** Largest first within each currency. The sums without a topic are listed whichever topics are chosen. */
export function listTopicSpending(
  db: DatabaseSync,
  { organization, body, from, until, topic }: SpendingScope,
): Pick<SpendingYears, 'topics' | 'withoutTopic' | 'hasTopics'> {
  const sql = `${withinScope(db, { organization })}SELECT topic, currency, round(total(total), 2) AS total, sum(decisions) AS decisions,
      round(total(unknown_total), 2) AS unknownTotal, round(total(confirmed_total), 2) AS confirmedTotal
    FROM topic_totals WHERE (?1 IS NULL OR body_id = ?1) AND (?2 IS NULL OR year >= ?2) AND (?3 IS NULL OR year <= ?3)
    GROUP BY currency, topic ORDER BY currency NULLS LAST, topic IS NULL, 3 DESC, 5 DESC, topic`;
  const all = rowsOf<TopicTotal>(db, sql, body ?? null, from ?? null, until ?? null).map((row) =>
    topicTotal.parse(row),
  );
  const chosen = listOf(topic);
  return {
    topics: all.filter((row) => chosen.length === 0 || row.topic === null || chosen.includes(row.topic)),
    withoutTopic: all.reduce((sum, row) => sum + (row.topic === null ? row.decisions : 0), 0),
    hasTopics: db.prepare('SELECT 1 FROM decisions WHERE topic NOT NULL').get() !== undefined,
  };
}
