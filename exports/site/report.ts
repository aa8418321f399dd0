// Reports what was published, what was left out, and what to do about it.

import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { type LeftOutCounts, withOmission } from '#pipeline/public/left-out.ts';
import { howToAnswer } from '#pipeline/public/unanswered.ts';
import { isPublished } from './documents/archive.ts';
import type { LeftOut, LeftOutReason, PublishReport, ReportedDocument } from './options.ts';

const approve = 'with `minutebook corrections clear ID` or in `minutebook review`';
const lapsedAdvice = `The approval has lapsed, because words have changed. See and approve them ${approve}.`;

const advice: Readonly<
  Record<LeftOutReason | 'unchecked' | 'needs-approval' | 'taken-down' | 'unanswered' | 'unordered', string>
> = {
  unanswered: `Nobody has said whether the public may see its file. ${howToAnswer} Or approve it ${approve}.`,
  'not-cleared': `Not cleared for publication. Approve it ${approve}, or add --unreviewed.`,
  'needs-approval': `Its file needs approval, so not even --unreviewed publishes it. Approve it ${approve}.`,
  'taken-down': `Its publisher has taken it down. To publish it all the same, approve it ${approve}.`,
  unchecked:
    'Pages were not checked for hidden or blacked-out words. Check and release them in `minutebook review` or with `minutebook corrections release-all`, or for scans run `minutebook reextract --apply` with OCR.',
  'closed-document': 'Marked as closed, or restricted by its metadata.',
  'mask-unanchored':
    'Text that must be hidden was not found in the document, or minutes list the file as closed. Check it and decide in `minutebook review`, or see `minutebook corrections list ID`.',
  unordered:
    'It came with another version of its meeting, and nothing tells which is later. Choose one: `minutebook versions ID`.',
  superseded: 'Another version of the meeting counts instead.',
  filtered: 'Excluded by the filter.',
  'no-record': 'Not read yet, or reading failed. See `minutebook failures`.',
  damaged: 'The stored record or its history is damaged. Run `minutebook verify`.',
  outdated:
    'The record is outdated and may show what the original hides, so it is not published until it is re-extracted. Run `minutebook upgrade`; if that fails, import the file again.',
};

/** Programs know only the reasons of earlier releases. */
function causeOf(reason: keyof typeof advice): Pick<LeftOut, 'reason' | 'unchecked' | 'needsApproval' | 'unanswered'> {
  if (reason === 'unanswered') return { reason: 'not-cleared', unanswered: true };
  if (reason === 'unchecked') return { reason: 'not-cleared', unchecked: true };
  if (reason === 'needs-approval' || reason === 'taken-down' || reason === 'unordered')
    return { reason: 'not-cleared', needsApproval: true };
  return { reason };
}

export const releaseAdvice =
  'Compare their text with the pages, and release them in `minutebook review` or with `minutebook corrections release`.';

export const editedText = ({ paths, copies }: NonNullable<PublishReport['edited']>): string =>
  `Somebody had edited ${paths[0]}${paths.length > 1 ? ` and ${paths.length - 1} more` : ''}. The site no longer has those edits, but they are kept in ${copies}.`;

export function reportOn(
  db: DatabaseSync,
  pdfErrors: ReadonlyMap<string, string>,
): Omit<PublishReport, 'written' | 'files' | 'droppedOptions'> {
  const rows = db
    .prepare(
      `SELECT id, name, m.date, iif(m.id NOT NULL AND NOT ${isPublished}, 'superseded', reason) AS reason, message, cleared, withheld, undecided, garbled, omission
        FROM site_documents LEFT JOIN meetings m USING (id) ORDER BY name, id`,
    )
    .all();
  const byReason = Map.groupBy(rows, ({ reason }) => reason);
  const published = byReason.get(null) ?? [];
  const reported = ({ id, name, message }: Record<string, SQLOutputValue>): ReportedDocument => {
    const error = message ?? pdfErrors.get(String(id));
    return { id: String(id), name: String(name), ...(error !== undefined && { message: String(error) }) };
  };
  const unchecked = published.flatMap(({ id, name, omission }) => {
    const pages: number[] | undefined = JSON.parse(String(omission))?.uncheckedPages;
    return pages ? { id: String(id), name: String(name), pages } : [];
  });
  return {
    published: published.length,
    unreviewed: published.filter(({ cleared }) => cleared === 0).length,
    withheld: published.reduce((sum, { withheld }) => sum + Number(withheld), 0),
    ...rows.reduce<LeftOutCounts>(
      (sum, { omission }) => (omission ? withOmission(sum, JSON.parse(String(omission))) : sum),
      {},
    ),
    leftOut: (Object.keys(advice) as (keyof typeof advice)[]).flatMap((reason) => {
      const lacksApproval = ['unanswered', 'not-cleared', 'needs-approval'].includes(reason);
      const own = byReason.get(reason) ?? [];
      const lapsed = lacksApproval ? own.filter(({ omission }) => JSON.parse(String(omission))?.hasLapsed).length : 0;
      const ofSome = lapsed > 0 ? ` The approval of ${lapsed} has lapsed, because words have changed.` : '';
      const text = lapsed === own.length ? lapsedAdvice : advice[reason] + ofSome;
      return own.length > 0
        ? [{ ...causeOf(reason), advice: text, count: own.length, documents: own.map(reported) }]
        : [];
    }),
    undecided: published.flatMap(({ id, name, date, undecided }) =>
      undecided === '[]'
        ? []
        : {
            id: String(id),
            name: String(name),
            date: date ? String(date) : null,
            matches: JSON.parse(String(undecided)),
          },
    ),
    garbled: published
      .filter(({ garbled }) => garbled !== '[]')
      .map(({ id, name, garbled }) => ({ id: String(id), name: String(name), pages: JSON.parse(String(garbled)) })),
    ...(unchecked.length > 0 && { unchecked }),
    withoutPdf: published.filter(({ id }) => pdfErrors.has(String(id))).map(reported),
  };
}
