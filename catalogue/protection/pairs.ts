// The queries for the documents of one meeting that may have to inherit from each other.
import { paperKinds } from '../links/papers/documents.ts';
import { isHeld } from '../tables/views.ts';

export const relations = { rival: 0, version: 1, sibling: 2 } as const;

/** A record without inputs has no mask, and none of the closures of a person. Its prompts show possibly closed items. */
export const pairsSql = `WITH days AS (SELECT id, coalesce(superseded_by, id) AS main, meeting_key, extract, extract_of FROM meetings
    WHERE extract OR superseded_by NOT NULL OR id IN (SELECT superseded_by FROM meetings)
      OR meeting_key IN (SELECT meeting_key FROM meetings WHERE extract) AND part NOT NULL),
  pairs AS (SELECT a.id, b.id AS source, iif(a.extract AND b.extract
        AND coalesce(a.extract_of <> b.extract_of, a.main <> b.main OR a.extract_of IS NOT b.extract_of),
      ${relations.sibling}, a.main = b.main) AS relation FROM days a JOIN days b USING (meeting_key)
      WHERE a.id <> b.id AND (a.main = b.main OR a.extract OR b.extract)
    UNION SELECT id, same_day_as, 0 FROM meetings WHERE same_day_as NOT NULL
    UNION SELECT same_day_as, id, 0 FROM meetings WHERE same_day_as NOT NULL
    UNION SELECT earlier, later, 0 FROM link_successions WHERE NOT is_sure
    UNION SELECT later, earlier, 0 FROM link_successions WHERE NOT is_sure
    UNION SELECT paper, meeting, 0 FROM paper_links
    UNION SELECT p.id, m.id, 0 FROM documents d JOIN meetings p USING (id) JOIN meetings m USING (body_id, date)
      WHERE d.kind = 'other' AND m.id NOT IN (SELECT id FROM documents WHERE kind IN ${paperKinds}))
  SELECT pairs.*, fingerprint FROM pairs JOIN documents d ON d.id = source JOIN document_inputs i ON i.document = source
    WHERE version GLOB '*-i*' OR fingerprint GLOB '*unsettled*'
      OR (relation = ${relations.version} OR relation = ${relations.rival} AND EXISTS (SELECT 1 FROM meetings
        WHERE id IN (pairs.id, source) AND extract)) AND (EXISTS (SELECT 1 FROM items WHERE meeting = source AND closed)
        OR EXISTS (SELECT 1 FROM attachments WHERE meeting = source AND public = 0))
      OR relation <> ${relations.sibling} AND source IN (SELECT id FROM days WHERE NOT extract
          AND meeting_key IN (SELECT meeting_key FROM days WHERE extract))
        AND EXISTS (SELECT 1 FROM privacy_prompts WHERE document = source AND kind = 'closure')
    ORDER BY 1, 2`;

export const extractsSql = `SELECT m.id, m.extract_of, EXISTS (SELECT 1 FROM meetings o CROSS JOIN documents d ON d.id = o.id
    CROSS JOIN items i ON i.meeting = o.id WHERE o.meeting_key = m.meeting_key AND NOT o.extract AND ${isHeld('d')}
      AND NOT i.closed AND i.title = (SELECT title FROM items WHERE id = m.extract_of)) AS is_open
  FROM meetings m WHERE m.id = ? AND m.extract`;
