// Reports what was published, what was left out, and what to do about it.

import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { type Absence, absences } from '#pipeline/public/missing.ts';
import type { Entries } from '../entries/entries.ts';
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
  rejected: { reason: 'no-record' },
  dismissed: { reason: 'no-record' },
};

/** The reasons of `leftOut` are coarser than those of `missing`. */
export const causeOf = (reason: Absence): Cause => causes[reason] ?? { reason: reason as Cause['reason'] };

interface Row {
  readonly id: string;
  readonly date: string | null;
  readonly withheld: number;
  /** Both are JSON. */
  readonly undecided: string;
  readonly garbled: string;
}

const damage = 'Its record or its history is damaged, or so is a document that may be another version of it.';

export async function reportOn(
  db: DatabaseSync,
  entries: Entries,
  pdfErrors: ReadonlyMap<string, string> = new Map(),
): Promise<Omit<PublishReport, 'written' | 'files' | 'droppedOptions'>> {
  const { onlyCleared, uncleared = 0, undecided: _, ...counts } = entries.summary();
  const files = await entries.fileNames();
  const reported = (id: string): ReportedDocument => ({ id, name: files.get(id)?.name ?? id });
  const byName = <One extends ReportedDocument>(list: One[]): One[] =>
    list.sort((one, other) => (one.name < other.name ? -1 : Number(one.name > other.name)));
  const sql = 'SELECT id, date, withheld, undecided, garbled FROM site_documents JOIN meetings USING (id) ORDER BY id';
  const published = rowsOf<Row>(db, sql).filter(({ id }) => !entries.all.get(id)?.absence);
  const unchecked = entries
    .shown()
    .flatMap(({ id, uncheckedPages: pages }) => (pages ? { ...reported(id), pages } : []));
  return {
    published: published.length,
    unreviewed: onlyCleared ? 0 : uncleared,
    withheld: published.reduce((sum, { withheld }) => sum + withheld, 0),
    ...counts,
    leftOut: counts.missing.flatMap(({ reason }) => {
      const own = [...entries.all.values()].filter(({ absence }) => absence === reason);
      const count = own.length;
      const lacksApproval = ['unanswered', 'not-cleared', 'needs-approval'].includes(reason);
      const lapsed = lacksApproval ? own.filter(({ hasLapsed }) => hasLapsed).length : 0;
      const advice = [
        absences[reason].advice,
        reason === 'not-cleared' && 'Or add --unreviewed.',
        lapsed > 0 && `The approval of ${lapsed} has lapsed, because words have changed.`,
      ];
      const text = lapsed === count ? lapsedAdvice : advice.filter(Boolean).join(' ');
      const documents = own.map(({ id }) => ({
        ...reported(id),
        ...(reason === 'damaged' && { message: files.get(id)?.damage ?? damage }),
      }));
      return count > 0 ? { ...causeOf(reason), advice: text, count, documents: byName(documents) } : [];
    }),
    undecided: byName(
      published.flatMap(({ id, date, undecided }) =>
        undecided === '[]' ? [] : { ...reported(id), date, matches: JSON.parse(undecided) },
      ),
    ),
    garbled: byName(
      published.flatMap(({ id, garbled }) => (garbled === '[]' ? [] : { ...reported(id), pages: JSON.parse(garbled) })),
    ),
    ...(unchecked.length > 0 && { unchecked: byName(unchecked) }),
    withoutPdf: byName(Array.from(pdfErrors, ([id, message]) => ({ ...reported(id), message }))),
  };
}
