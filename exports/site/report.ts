// Reports what was published, what was left out, and what to do about it.

import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { type Absence, absences, countLeftOut, lackingAmong } from '#pipeline/public/missing.ts';
import { isPublished } from './documents/archive.ts';
import type { SiteState } from './documents/selection.ts';
import type { LeftOut, PublishReport, ReportedDocument } from './options.ts';

const lapsedAdvice =
  'The approval has lapsed, because words have changed. See and approve them with `minutebook corrections clear ID` or in `minutebook review`.';

type Cause = Pick<LeftOut, 'reason' | 'unchecked' | 'needsApproval' | 'unanswered'>;

const causes: Partial<Record<Absence, Cause>> = {
  unanswered: { reason: 'not-cleared', unanswered: true },
  unchecked: { reason: 'not-cleared', unchecked: true },
  'needs-approval': { reason: 'not-cleared', needsApproval: true },
  'taken-down': { reason: 'not-cleared', needsApproval: true },
  unordered: { reason: 'not-cleared', needsApproval: true },
  closed: { reason: 'closed-document' },
  'listed-closed': { reason: 'mask-unanchored' },
  held: { reason: 'mask-unanchored' },
  unread: { reason: 'no-record' },
  failed: { reason: 'no-record' },
};

/** The reasons of `leftOut` are coarser than those of `missing`. */
export const causeOf = (reason: Absence): Cause => causes[reason] ?? { reason: reason as Cause['reason'] };

interface Row extends Record<'id' | 'name' | 'state', string> {
  readonly date: string | null;
  readonly message: string | null;
  readonly isCopy: number;
  readonly withheld: number;
  /** Both are JSON. */
  readonly undecided: string;
  readonly garbled: string;
}

export function reportOn(
  db: DatabaseSync,
  pdfErrors: ReadonlyMap<string, string>,
  isImporting: boolean,
): Omit<PublishReport, 'written' | 'files' | 'droppedOptions'> {
  const sql = `SELECT id, name, m.date, m.id NOT NULL AND NOT ${isPublished} AS isCopy, message, withheld, undecided, garbled, state
    FROM site_documents LEFT JOIN meetings m USING (id) ORDER BY name, id`;
  const rows = rowsOf<Row>(db, sql).map((row): Row & SiteState => ({
    ...row,
    ...JSON.parse(row.state),
    ...(row.isCopy && { absence: 'superseded' }),
  }));
  const published = rows.filter(({ absence }) => !absence);
  const reported = ({ id, name, message }: Row): ReportedDocument => {
    const error = message ?? pdfErrors.get(id);
    return { id, name, ...(error !== undefined && { message: error }) };
  };
  const unchecked = published.flatMap(({ id, name, uncheckedPages: pages }) => (pages ? { id, name, pages } : []));
  const [counts, lacking] = [countLeftOut(rows, isImporting), lackingAmong(rows)];
  return {
    published: published.length,
    unreviewed: published.filter(({ isUncleared }) => isUncleared).length,
    withheld: published.reduce((sum, { withheld }) => sum + withheld, 0),
    ...counts,
    ...(lacking.length > 0 && { lacking }),
    leftOut: counts.missing.flatMap(({ reason, documents: count }) => {
      const own = rows.filter(({ absence }) => absence === reason);
      const lacksApproval = ['unanswered', 'not-cleared', 'needs-approval'].includes(reason);
      const lapsed = lacksApproval ? own.filter(({ hasLapsed }) => hasLapsed).length : 0;
      const advice = [
        absences[reason].advice,
        reason === 'not-cleared' && 'Or add --unreviewed.',
        lapsed > 0 && `The approval of ${lapsed} has lapsed, because words have changed.`,
      ];
      const text = lapsed === count ? lapsedAdvice : advice.filter(Boolean).join(' ');
      return count > 0 ? { ...causeOf(reason), advice: text, count, documents: own.map(reported) } : [];
    }),
    undecided: published.flatMap(({ id, name, date, undecided }) =>
      undecided === '[]' ? [] : { id, name, date, matches: JSON.parse(undecided) },
    ),
    garbled: published.flatMap(({ id, name, garbled }) =>
      garbled === '[]' ? [] : { id, name, pages: JSON.parse(garbled) },
    ),
    ...(unchecked.length > 0 && { unchecked }),
    withoutPdf: published.filter(({ id }) => pdfErrors.has(id)).map(reported),
  };
}
