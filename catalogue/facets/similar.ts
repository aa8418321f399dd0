// Finds similar items by the cosine of their TF-IDF vectors over the whole catalogue. Nothing is stored.

import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { rules } from '../links/rules.ts';
import { textOrNull } from '../links/values.ts';
import { memoised } from '../memoised.ts';
import { passagesSuffix } from '../search/definitions.ts';
import { shownBodyName } from '../tables/meeting-bodies.ts';
import { organizationName } from '../tables/views.ts';
import { itemTerms } from './terms.ts';
import { type Corpus, type CountedTerm, countTerms, termWeights } from './weights.ts';

export interface SimilarItem {
  readonly item: string;
  readonly document: string;
  readonly title: string;
  readonly organization: string | null;
  readonly body: string | null;
  readonly date: string | null;
  readonly page: number;
  /** From 0 to 1. */
  readonly similarity: number;
}

/** The search index proposes candidates for this many of the item's highest-weighted stems. */
const queryStems = 12;

/** Below `minSimilarity`, items share a word or two by chance. */
const anyItems = { condition: '1', minCandidates: 100, minSimilarity: 0.25 };

/** It does not depend on the match, so SQLite evaluates it once. */
const ofOwnMeeting = (value: string): string =>
  `(SELECT ${value} FROM meetings WHERE id = (SELECT meeting FROM items WHERE id = ?3))`;

/** The items of the same organization that follow. A matter may come back as a few lines among other business. */
export const laterItems: typeof anyItems = {
  // Most matches are of other years, and the keys exclude them without reading a row.
  condition: `+f.rowid IN (SELECT key FROM search_items WHERE date > ${ofOwnMeeting('date')}
      AND date <= ${ofOwnMeeting(`date(date, '+${rules.returnDays} days')`)})
    AND (SELECT scope FROM meetings WHERE id = s.meeting) = ${ofOwnMeeting('scope')}`,
  minCandidates: 12,
  minSimilarity: 0.15,
};

/** Preferred items of the same language, most similar first. Throws `bad_args` for an unknown item id. */
export function similarItems(
  db: DatabaseSync,
  item: string,
  limit: number,
  among = anyItems,
  corpusIn = corporaOf(db),
): SimilarItem[] {
  const language = textOrNull(db.prepare('SELECT language FROM search_items WHERE item = ?').get(item)?.language);
  if (language === null) throw new MinutebookError('bad_args', `There is no item ${item}.`);
  const corpus = corpusIn(language);
  const termsOf = termReader(db, language);
  const own = termWeights(termsOf(item), corpus);
  const stems = [...own.keys()].filter((stem) => corpus.frequencyOf(stem) > 1).slice(0, queryStems);
  const forms = db
    .prepare('SELECT word FROM search_words WHERE language = ? AND stem IN (SELECT value FROM json_each(?))')
    .all(language, JSON.stringify(stems));
  if (forms.length === 0) return [];
  return db
    .prepare(
      `SELECT i.id, i.meeting, i.title, i.page_start, ${organizationName} AS organization,
        ${shownBodyName('m')} AS body, m.date FROM (
        SELECT s.item FROM search_index f CROSS JOIN search_items s ON s.key = f.rowid
          WHERE search_index MATCH ?1 AND s.language = ?2 AND s.preferred AND ${among.condition}
            AND s.item NOT IN (?3, s.meeting || '${passagesSuffix}') AND s.meeting IS NOT
            (SELECT superseded_by FROM meetings WHERE id = (SELECT meeting FROM items WHERE id = ?3))
          ORDER BY f.rank, s.item LIMIT ?4
      ) c JOIN items i ON i.id = c.item JOIN meetings m ON m.id = i.meeting ORDER BY i.id`,
    )
    .all(forms.map(({ word }) => `"${word}"`).join(' OR '), language, item, Math.max(limit, among.minCandidates))
    .map((row) => ({
      item: String(row.id),
      document: String(row.meeting),
      title: String(row.title),
      organization: textOrNull(row.organization),
      body: textOrNull(row.body),
      date: textOrNull(row.date),
      page: Number(row.page_start),
      similarity: cosine(own, termWeights(termsOf(String(row.id)), corpus)),
    }))
    .filter(({ similarity }) => similarity >= among.minSimilarity)
    .sort((one, other) => other.similarity - one.similarity)
    .slice(0, limit);
}

/** By language. Several searches in one state of the catalogue can share them. */
export const corporaOf = (db: DatabaseSync): ((language: string) => Corpus) =>
  memoised((language) => corpusOf(db, language));

function corpusOf(db: DatabaseSync, language: string): Corpus {
  const frequency = db.prepare('SELECT total(items) AS n FROM search_words WHERE language = ? AND stem = ?');
  return {
    size: Number(db.prepare('SELECT count(*) AS n FROM search_items WHERE language = ?').get(language)?.n),
    frequencyOf: memoised((stem) => Number(frequency.get(language, stem)?.n)),
  };
}

function termReader(db: DatabaseSync, language: string): (item: string) => Iterable<CountedTerm> {
  const joined = (table: string): string =>
    `(SELECT group_concat(text, ' ' ORDER BY position) FROM ${table} WHERE item = i.id)`;
  const texts = db.prepare(
    `SELECT title, coalesce(${joined('sections')}, ${joined('decisions')}, '') AS text FROM items i WHERE id = ?`,
  );
  return (item) =>
    countTerms(texts.all(item).flatMap(({ title, text }) => itemTerms(String(title), String(text), language))).values();
}

function cosine(one: ReadonlyMap<string, number>, other: ReadonlyMap<string, number>): number {
  const dot = (left: typeof one, right: typeof one): number =>
    left.entries().reduce((sum, [stem, weight]) => sum + weight * (right.get(stem) ?? 0), 0);
  return Math.round((1000 * dot(one, other)) / Math.sqrt(dot(one, one) * dot(other, other) || 1)) / 1000;
}
