// The papers of meetings as OParl files.
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import { type Addresses, type StoredPdf, typeOf } from './addresses.ts';
import type { OParlObject } from './people.ts';

export interface LinkedPaper extends StoredPdf {
  readonly kind: string;
  readonly title: string | null;
  readonly sourceUrl: string | null;
  readonly meeting: string;
  /** As in the catalogue. */
  readonly item: string | null;
  readonly attachment: string | null;
}

/** By meeting. A public catalogue has only the papers that the export may show. */
export async function readLinkedPapers(catalogue: string, isPublic: boolean): Promise<Map<string, LinkedPaper[]>> {
  const sql = `SELECT d.id, d.file_id AS file, d.name AS fileName, d.size, d.kind, p.title, d.source_url AS sourceUrl,
      l.meeting, l.item, l.attachment
    FROM paper_links l JOIN documents d ON d.id = l.paper JOIN meetings p ON p.id = d.id ORDER BY p.preferred DESC, l.id`;
  const found = await requireSnapshot(catalogue, isPublic, (db) => rowsOf<LinkedPaper>(db, sql));
  return Map.groupBy(found, ({ meeting }) => meeting);
}

export function paperFile(
  { title, sourceUrl, ...document }: Omit<LinkedPaper, 'kind' | 'meeting' | 'item' | 'attachment'>,
  addresses: Addresses,
): OParlObject {
  return {
    id: addresses.of('File', document.id),
    type: typeOf('File'),
    ...(title !== null && { name: title }),
    ...addresses.pdf(document),
    ...(sourceUrl !== null && { web: sourceUrl }),
  };
}
