// Removes the closed items of a record, and every fact that was read from closed text.
import { recordFacts } from '#extractors/assemble/record-facts.ts';
import { borrowedTitleRule } from '#extractors/assemble/titles.ts';
import { overlaps } from '#extractors/text/span.ts';
import type { Issue } from '#schemas/codes.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Amount, Attachment, Decision, Item, Meeting, MinutesRecord } from '#schemas/record.ts';

type IsClosed = (evidence: Evidence) => boolean;

export function openParts(record: MinutesRecord, closedItems: ReadonlySet<string>, isClosed: IsClosed): MinutesRecord {
  // The first evidence is the entry that `verbatim` quotes.
  const attendance = record.attendance.filter(({ evidence }) => !evidence.slice(0, 1).some(isClosed));
  const closedPeople = new Set(record.attendance.filter((person) => !attendance.includes(person)).map(({ id }) => id));
  const open = {
    ...record,
    // The hash of the full text would let a reader confirm guesses at a masked number.
    extraction: { ...record.extraction, textSha256: '0'.repeat(64) },
    meeting: openMeeting(record.meeting, isClosed),
    attendance,
    attendanceChanges: openFacts(record.attendanceChanges, isClosed).filter(({ item }) => !closedItems.has(item ?? '')),
    items: record.items.filter(({ id }) => !closedItems.has(id)).map((item) => openItem(item, closedPeople, isClosed)),
    attachments: openAttachments(record.attachments, isClosed),
  };
  return {
    ...open,
    disputes: openDisputes(open),
    issues: openFacts(record.issues, isClosed).flatMap((issue) => openIssue(issue, record, open)),
  };
}

/** Only marks the public facts that are in dispute. A reading may come from closed or masked text. */
function openDisputes(open: MinutesRecord): MinutesRecord['disputes'] {
  const ids = new Set(open.disputes && recordFacts(open).map(({ id }) => id));
  const disputes = undecidedDisputes(open).filter(({ fact }) => ids.has(fact ?? ''));
  return disputes.length > 0 ? disputes : undefined;
}

function openFacts<Fact extends { evidence?: Evidence[] | undefined }>(
  facts: readonly Fact[],
  isClosed: IsClosed,
): Fact[] {
  return facts.filter(({ evidence }) => !evidence?.some(isClosed));
}

function openMeeting(meeting: Meeting, isClosed: IsClosed): Meeting {
  const open = { ...meeting };
  const names = ['organization', 'body', 'number', 'location', 'title'] as const;
  for (const field of [...names, 'startTime', 'endTime', 'previousMeeting', 'nextMeeting', 'quorum'] as const)
    if (meeting.evidence[field]?.some(isClosed)) open[field] = null;
  return open;
}

/** An open item can hold facts that were read from a closed one, such as a vote that covers both. */
function openItem(item: Item, closedPeople: ReadonlySet<string>, isClosed: IsClosed): Item {
  const closedAttachments = item.attachments.filter((attachment) => attachment.public === false);
  const isBorrowed = ({ rule }: Evidence): boolean => rule === borrowedTitleRule;
  const counted = openAmounts(item.amounts ?? [], isClosed).filter(({ spent }) => spent);
  const quotesClosedText = item.evidence.some((entry) => isBorrowed(entry) && isClosed(entry));
  return {
    ...item,
    ...(quotesClosedText && { title: '', evidence: item.evidence.filter((entry) => !isBorrowed(entry)) }),
    sections: openFacts(item.sections, isClosed).filter(
      ({ role }) => role !== 'attachments' || closedAttachments.length === 0,
    ),
    decisions: openFacts(item.decisions, isClosed).map((decision) => openDecision(decision, isClosed)),
    amounts: counted.length > 0 ? counted : undefined,
    votes: openFacts(item.votes, isClosed).map((vote) => ({
      ...vote,
      ballots: vote.ballots.filter(({ basis, person }) => basis === 'explicit' || !closedPeople.has(person ?? '')),
    })),
    attachments: openAttachments(item.attachments, isClosed),
    history: openFacts(
      item.history,
      (span) =>
        isClosed(span) || closedAttachments.some(({ evidence }) => evidence.some((each) => overlaps(each, span))),
    ),
    referrals: openFacts(item.referrals, isClosed),
    actions: openFacts(item.actions, isClosed),
  };
}

/** Details are read from around a decision, which may be closed text. */
function openDecision(decision: Decision, isClosed: IsClosed): Decision {
  const open = {
    ...decision,
    dissent: openFacts(decision.dissent, isClosed),
    amounts: openAmounts(decision.amounts, isClosed),
  };
  if (open.operative) open.operative = openFacts(open.operative, isClosed);
  if (open.elected) open.elected = openFacts(open.elected, isClosed);
  return open;
}

/** An open sum may have its payee from closed text. */
function openAmounts(amounts: readonly Amount[], isClosed: IsClosed): Amount[] {
  return openFacts(amounts, isClosed).map((amount) => {
    const { payee, ...others } = amount;
    return payee?.evidence.some(isClosed) ? others : amount;
  });
}

function openAttachments(attachments: readonly Attachment[], isClosed: IsClosed): Attachment[] {
  return attachments
    .filter((attachment) => attachment.public !== false && !attachment.evidence.slice(0, 1).some(isClosed))
    .map((attachment) => ({ ...attachment, url: /^https?:\/\//iu.test(attachment.url ?? '') ? attachment.url : null }));
}

const entryPath = /^\/(items|attendance)\/(\d{1,6})(\/.{0,500})?$/u;
const headerPath = /^\/(?:extraction|meeting|attendance|file)(?:\/|$)/u;

/** Drops the issues that may quote closed text, and points the others to the new position of their entry. */
function openIssue(issue: Issue, record: MinutesRecord, open: MinutesRecord): Issue[] {
  if (issue.path.includes('/attachments') || issue.code === 'ATTACHMENTS_EMBEDDED') return [];
  const [, list, index, below = ''] = entryPath.exec(issue.path) ?? [];
  if (list !== 'items' && list !== 'attendance') {
    if (!headerPath.test(issue.path)) return [];
    // The file name of a transcription is not public.
    const isOpen = open.items.length === record.items.length && !issue.path.endsWith('/transcription');
    return isOpen ? [issue] : [{ ...issue, message: 'Details are withheld.' }];
  }
  const moved = open[list].findIndex(({ id }) => id === record[list][Number(index)]?.id);
  return moved < 0 ? [] : [{ ...issue, path: `/${list}/${moved}${below}` }];
}
