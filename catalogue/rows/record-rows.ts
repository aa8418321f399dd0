// Builds all catalogue rows of a record.
import type { MinutesRecord } from '#schemas/record.ts';
import { keywordsOf } from '../facets/keywords.ts';
import type {
  AmountRow,
  BallotRow,
  DecisionRow,
  DissentRow,
  ElectionRow,
  ItemAmountRow,
  VoteRow,
} from '../tables/decisions.ts';
import type { DisputeRow, DocumentRow, FailureRow, IssueRow } from '../tables/documents.ts';
import type { ActionRow, HistoryRow, ReferralRow } from '../tables/handling.ts';
import type { AttachmentRow, ItemRow, PassageRow, SectionRow } from '../tables/items.ts';
import type { AttendanceChangeRow, AttendanceRow, MeetingRow } from '../tables/meetings.ts';
import { uncertainFacts } from '../uncertainty.ts';
import {
  amountRows,
  ballotRows,
  decisionRows,
  dissentRows,
  electionRows,
  itemAmountRows,
  voteRows,
} from './decision-rows.ts';
import { disputeRows, documentRow, issueRows } from './document-rows.ts';
import { actionRows, historyRows, referralRows } from './handling-rows.ts';
import { idsOf } from './ids.ts';
import { attachmentRows, closedItems, itemRow, sectionRows } from './item-rows.ts';
import { attendanceRows, changeRows, meetingRow } from './meeting-rows.ts';
import { subjectsOf } from './subjects.ts';

/** The rows of one document, by table. A document without a record has a row in `documents` and maybe in `failures`. */
export interface DocumentRows {
  readonly documents: readonly DocumentRow[];
  readonly failures: readonly FailureRow[];
  readonly meetings: readonly MeetingRow[];
  readonly attendance: readonly AttendanceRow[];
  readonly attendance_changes: readonly AttendanceChangeRow[];
  readonly items: readonly ItemRow[];
  readonly sections: readonly SectionRow[];
  readonly passages: readonly PassageRow[];
  readonly decisions: readonly DecisionRow[];
  readonly amounts: readonly AmountRow[];
  readonly item_amounts: readonly ItemAmountRow[];
  readonly dissent: readonly DissentRow[];
  readonly elections: readonly ElectionRow[];
  readonly votes: readonly VoteRow[];
  readonly ballots: readonly BallotRow[];
  readonly attachments: readonly AttachmentRow[];
  readonly history: readonly HistoryRow[];
  readonly referrals: readonly ReferralRow[];
  readonly actions: readonly ActionRow[];
  readonly issues: readonly IssueRow[];
  readonly disputes: readonly DisputeRow[];
}

export const noRows: DocumentRows = {
  documents: [],
  failures: [],
  meetings: [],
  attendance: [],
  attendance_changes: [],
  items: [],
  sections: [],
  passages: [],
  decisions: [],
  amounts: [],
  item_amounts: [],
  dissent: [],
  elections: [],
  votes: [],
  ballots: [],
  attachments: [],
  history: [],
  referrals: [],
  actions: [],
  issues: [],
  disputes: [],
};

interface RowOptions {
  readonly withheldItems?: number;
  /** False leaves the keywords and mentions of items empty. Finding them takes most of the time. */
  readonly hasFacets?: boolean;
}

/**
 * The rows of a record, each with all columns. Links between documents (bodies, people, cases) are null: they are found
 * by `links/` when all documents are there. Passages come from the canonical text instead.
 */
export function recordRows(
  record: MinutesRecord,
  version: string,
  sha256: string,
  { withheldItems = 0, hasFacets = true }: RowOptions = {},
): DocumentRows {
  const ids = idsOf(record);
  const { items, language } = record;
  const decisions = items.flatMap((item) => item.decisions);
  const closed = closedItems(items);
  const subjects = subjectsOf(record, closed);
  const uncertain = uncertainFacts(record);
  const keywords = hasFacets ? keywordsOf(record) : [];
  return {
    documents: [documentRow(record, version, sha256, withheldItems)],
    failures: [],
    meetings: [meetingRow(record, ids)],
    attendance: attendanceRows(record, ids),
    attendance_changes: changeRows(record, ids),
    items: items.map((item, index) => itemRow(item, record, ids, closed, keywords[index], subjects.get(item.id))),
    sections: items.flatMap((item) => sectionRows(item, ids)),
    passages: [],
    decisions: items.flatMap((item) => decisionRows(item, ids, uncertain, record.language, subjects.get(item.id))),
    amounts: items.flatMap((item) => item.decisions.flatMap((decision) => amountRows(decision, ids, record.language))),
    item_amounts: items.flatMap((item) => itemAmountRows(item, ids)),
    dissent: decisions.flatMap((decision) => dissentRows(decision, ids, language)),
    elections: decisions.flatMap((decision) => electionRows(decision, ids)),
    votes: items.flatMap((item) => voteRows(item, ids, uncertain)),
    ballots: items.flatMap(({ votes }) => votes.flatMap((vote) => ballotRows(vote, ids, language))),
    attachments: [
      ...attachmentRows(record.attachments, null, record, ids, closed),
      ...items.flatMap((item) => attachmentRows(item.attachments, item, record, ids, closed)),
    ],
    history: items.flatMap((item) => historyRows(item, ids)),
    referrals: items.flatMap((item) => referralRows(item, ids)),
    actions: items.flatMap((item) => actionRows(item, record.attendance, ids)),
    issues: issueRows(record, ids),
    disputes: disputeRows(record, ids),
  };
}

/** Checked before writing, because rolling back half a document would flush the search index buffer. */
export function hasRepeatedIds(rows: DocumentRows): boolean {
  return Object.values(rows).some(
    (group: readonly { readonly id: string }[]) => new Set(group.map(({ id }) => id)).size < group.length,
  );
}
