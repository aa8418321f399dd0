// A page of search results, each with a link target at its evidence.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { decisionSummary, otherVote } from '#schemas/decision-summary.ts';
import { textOrNull } from '../links/values.ts';
import { outcomesFoundBy } from '../outcomes.ts';
import { isPassages } from '../search/definitions.ts';
import { searchLimits } from '../search/limits.ts';
import { type Hit, hitReader, search } from '../search/search.ts';
import { excerpt, fullDecision } from '../search/texts.ts';
import { filtersOf, itemsQuery, matchingItems } from './matching-items.ts';
import { optionalText, pageSize } from './parameters.ts';

export const resultsQuery = itemsQuery.extend({
  cursor: z.coerce.number().int().min(0).max(searchLimits.ranked).default(0).describe('`next` of the previous page'),
  limit: pageSize(25),
});

export const markedText = z.object({
  text: z.string(),
  highlights: z.array(z.array(z.int()).length(2).readonly()).readonly().describe('UTF-16 ranges: [start, end]'),
});
export type MarkedText = z.infer<typeof markedText>;

const result = z.object({
  item: z.string().describe('document id, a full stop, and the id in the record or `text` for text outside the items'),
  document: z.string(),
  paper: z.enum(['agenda', 'other']).optional().describe('the kind of its document, unless that is minutes'),
  number: optionalText,
  title: markedText,
  organization: optionalText,
  body: optionalText,
  date: optionalText,
  closed: z.boolean(),
  caseId: optionalText,
  caseNumber: optionalText,
  outcomes: z.array(z.string()).readonly(),
  decisions: z.array(decisionSummary).readonly(),
  otherVotes: z.array(otherVote).readonly(),
  page: z.int(),
  snippet: markedText
    .extend({
      kind: z.enum(['decision', 'section', 'passage']),
      fact: z.string().describe('JSON Pointer into the record; empty for a passage outside the items'),
      page: z.int().nullable(),
      start: z.int().nullable().describe('offset of the passage in the canonical text'),
      end: z.int().nullable(),
    })
    .nullable()
    .describe('the best matching passage, otherwise the start of the first decision or section'),
});
export type SearchResult = z.infer<typeof result>;

const partialResult = result.extend({
  missing: z.array(z.string()).readonly().describe('the words of the query that it lacks, apart from stop words'),
});

export const resultPage = z.object({
  results: z.array(result),
  next: optionalText,
  suggestion: z.string().optional().describe('if nothing matches: the query with its typing errors corrected'),
  partial: z
    .array(partialResult)
    .optional()
    .describe('if few items have all the words: the best that have some, which fill the last page up to `limit`'),
});
export type ResultPage = z.infer<typeof resultPage>;

/** Characters shown of a passage without a match. */
const excerptLength = 240;

export function resultsOf(db: DatabaseSync, query: z.infer<typeof resultsQuery>): ResultPage {
  const { q, cursor, limit } = query;
  const end = cursor + limit;
  const readHit = hitReader(db, { wanted: [] });
  const found = q ? search(db, q, filtersOf(query), end + 1) : null;
  const hits = found
    ? found.hits.slice(cursor)
    : matchingItems(db, query, end + 1)
        .slice(cursor)
        .map((item) => readHit(item, false));
  const hasMore = hits.length > limit && end < searchLimits.ranked;
  const [read, label] = [resultReader(db, query.outcome ?? null), paperLabeller(db)];
  const room = cursor > 0 && hits.length === 0 ? 0 : Math.max(0, limit - hits.length);
  const partial = (found?.partial ?? []).slice(0, room).map((hit) => ({ ...label(read(hit)), missing: hit.missing }));
  return {
    results: hits.slice(0, limit).map(read).map(label),
    next: hasMore ? String(end) : null,
    ...(found?.suggestion && { suggestion: found.suggestion }),
    ...(partial.length > 0 && { partial }),
  };
}

function paperLabeller(db: DatabaseSync): (found: SearchResult) => SearchResult {
  const kinds = db.prepare('SELECT kind FROM documents WHERE id = ?');
  return (found) => {
    const kind = kinds.get(found.document)?.kind;
    return kind === 'agenda' || kind === 'other' ? { ...found, paper: kind } : found;
  };
}

function resultReader(db: DatabaseSync, outcome: string | null): (hit: Hit) => SearchResult {
  const outcomes = outcome && JSON.stringify(outcomesFoundBy(outcome));
  const items = db.prepare('SELECT position, case_id FROM items WHERE id = ?');
  // The place that the snippet names, otherwise the item's first.
  const passages = db.prepare(
    `WITH quotable AS (SELECT * FROM decisions WHERE item = ?1 AND (?5 IS NULL OR outcome IN (SELECT value FROM json_each(?5))))
      SELECT kind, position, text, p.value ->> 'page' AS page, p.value ->> 'start' AS start, p.value ->> 'end' AS "end"
      FROM (SELECT 'decision' AS kind, position, ${fullDecision} AS text, places, 0 AS operative FROM quotable
        UNION ALL SELECT 'decision', position, operative, operative_places, 1 FROM quotable WHERE operative IS NOT NULL
        UNION ALL SELECT 'section', position, text, places, 0 FROM sections WHERE item = ?1) LEFT JOIN json_each(places) p
      ORDER BY (kind IS ?2 AND page IS ?3 AND p.value -> 'box' IS ?4) DESC, kind, position, operative, p.key LIMIT 1`,
  );
  return (hit) => {
    if (isPassages(hit.item))
      return result.parse({
        ...hit,
        caseId: null,
        snippet: hit.snippet && { ...hit.snippet, ...hit.snippet.span, fact: '' },
      });
    const item = items.get(hit.item);
    const { kind = null, page = null, box = null, text, highlights = [] } = hit.snippet ?? {};
    const passage = passages.get(hit.item, kind, page, box && JSON.stringify(box), outcomes);
    const snippet = passage && {
      ...passage,
      text: text ?? excerpt(String(passage.text), excerptLength),
      highlights,
      fact: `/items/${Number(item?.position) - 1}/${passage.kind}s/${Number(passage.position) - 1}`,
    };
    return result.parse({ ...hit, caseId: textOrNull(item?.case_id), snippet: snippet ?? null });
  };
}
