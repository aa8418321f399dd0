// Finds the words that the addresses of a source share, such as "uploads". They say nothing of one file.
import type { DatabaseSync } from 'node:sqlite';
import { partsOfName } from '#pipeline/public/source-names.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { DocumentKind } from '#schemas/record.ts';
import { rowsOf } from '../check-up/rows.ts';

interface Row extends Record<'file' | 'url', string> {
  readonly kind: DocumentKind | null;
}

/** Of each origin's minutes, and of its papers. Ids are digests, so the first ones are a fair sample. */
const sampleSize = 50;

/** By the id of each file from the web: the words that at least two of its origin's files have, and half of the sample. */
export function readSharedParts(db: DatabaseSync): Map<string, readonly string[]> {
  const sql =
    'SELECT id AS file, source_url AS url, kind FROM documents WHERE source_url NOT NULL AND id = file_id ORDER BY id';
  const origins = Map.groupBy(rowsOf<Row>(db, sql), ({ url }) => url.split('/', 3).join('/'));
  return new Map(
    origins.values().flatMap((rows) => {
      const kinds = Map.groupBy(rows, ({ kind }) => isPaperKind(kind));
      const shared = [...new Set([...kinds.values()].flatMap((own) => sharedBy(own.slice(0, sampleSize))))].sort();
      return rows.map(({ file }) => [file, shared] as const);
    }),
  );
}

function sharedBy(rows: readonly Row[]): string[] {
  const words = rows.flatMap(({ url }) => [...new Set(partsOfName(url))]).filter((part) => /\D/u.test(part));
  const least = Math.max(2, rows.length / 2);
  return [...Map.groupBy(words, (word) => word)].flatMap(([word, all]) => (all.length >= least ? word : []));
}
