// The public view of a record, shared by exports, search and the HTTP API. See docs/publishing.md#the-public-view.
// After a change, raise `publicRules` in catalogue/version.ts so that public catalogues are rebuilt.

import { recordFacts } from '../../extractors/assemble/record-facts.ts';
import { borrowedTitleRule } from '../../extractors/assemble/titles.ts';
import { closuresOf } from '../../extractors/privacy/closures/closures.ts';
import { pagesOf, uncheckedPages } from '../../extractors/privacy/closures/unchecked.ts';
import { overlaps } from '../../extractors/text/span.ts';
import type { Issue } from '../../schemas/codes.ts';
import { undecidedDisputes } from '../../schemas/dispute.ts';
import type { PublicationAnswer } from '../../schemas/edits/publication-answer.ts';
import type { Evidence } from '../../schemas/evidence.ts';
import type { Attachment, Decision, Item, Meeting, MinutesRecord } from '../../schemas/record.ts';
import { readAnswer } from '../store/edits/publication-answers.ts';
import type { Store } from '../store/objects/store.ts';
import { documentState, readRecord, readText } from '../store/records/repository.ts';
import { orCorruption } from '../system-errors.ts';
import { isCleared } from './clearance.ts';
import { allowedFields } from './fields.ts';
import { historyFault } from './history.ts';
import type { Omission } from './left-out.ts';
import { withMasks } from './masked-facts.ts';
import { needsReextraction } from './outdated.ts';
import { type Hold, holdOn, type ProtectedStore } from './protected-store.ts';
import { restrictionsOf } from './restrictions.ts';
import { withoutSourceNames } from './source-names.ts';
import { withoutUnreviewedBallots } from './unreviewed-ballots.ts';
import { reasonToWithhold, type Withheld } from './withheld.ts';
import { withoutWording } from './wording.ts';

export interface PublicView {
  /** A valid record whose items keep their ids. Null if the whole document is withheld. */
  readonly record: MinutesRecord | null;
  readonly withheld: readonly Withheld[];
  /** If the file is already public: the full record with only what people have hidden. Like `fullText`, it is not public. */
  readonly withoutWording?: () => MinutesRecord;
}

export interface StoredView extends PublicView {
  /**
   * The canonical text, or null if it is damaged or the record is outdated. It is not public, so it is no field that
   * could be serialised with the view.
   */
  fullText(): string | null;
  /** The document is withheld until it is extracted again. */
  readonly outdated: boolean;
  /** The document has public parts, but is not cleared for publication. */
  readonly uncleared: boolean;
  /** Omitted while the document is held. */
  readonly omission?: Omission;
}

interface ViewOptions {
  /**
   * With `required`, only a document that is cleared for publication has a view. With `assumed`, the others get the view
   * that they will have once they are cleared, unless their files need approval.
   */
  readonly clearance?: 'required' | 'assumed' | undefined;
  /** For the person who is to approve it: a file that needs approval has its view already. Never for the public. */
  readonly isPreview?: boolean | undefined;
  /** The canonical text, if the caller has it already. */
  readonly text?: string;
}

type IsClosed = (evidence: Evidence) => boolean;

/** What the public gets of a stored record. Use it for every public output. */
export function readPublicView(
  store: ProtectedStore,
  record: MinutesRecord,
  version: string,
  options: ViewOptions = {},
): Promise<StoredView> {
  return readView(store, record, version, options, holdOn(store, record.id, version), store.checked[record.id]?.answer);
}

/** The same for the current record of a document. Null if it has none. */
export async function readCurrentView(
  store: ProtectedStore,
  id: string,
  options?: ViewOptions,
): Promise<StoredView | null> {
  const { record: ref } = await documentState(store, id);
  const hold = ref && holdOn(store, id, ref.version);
  if (hold) return heldView(id, hold);
  const loaded = await readRecord(store, ref);
  return ref && loaded && readPublicView(store, loaded.record, ref.version, options);
}

function heldView(id: string, hold: Hold): StoredView {
  const part: Withheld = { document: id, type: 'document', id, page: null, reason: 'possibly-closed', [hold]: true };
  return { record: null, withheld: [part], fullText: () => null, outdated: hold === 'outdated', uncleared: false };
}

export type WithheldParts = Omit<StoredView, 'record'>;

/** Tells the archivist what a record withholds as it is stored. It gives no view that could be published. */
export async function readWithheldParts(store: Store, record: MinutesRecord, version: string): Promise<WithheldParts> {
  const answer = await readAnswer(store, record.file.sha256);
  const { record: _, ...parts } = await readView(store, record, version, { isPreview: true }, null, answer);
  return parts;
}

async function readView(
  store: Store,
  record: MinutesRecord,
  version: string,
  { clearance, isPreview, text: given }: ViewOptions,
  hold: Hold | null,
  answer: PublicationAnswer | undefined,
): Promise<StoredView> {
  const fault =
    (await historyFault(store, record, version)) ?? hold ?? ((await needsReextraction(store, record)) && 'outdated');
  if (fault) return heldView(record.id, fault);
  const omission = (shown: MinutesRecord | null, awaitsApproval = false): Omission => ({
    items: record.items.length - (shown?.items.length ?? 0),
    answer,
    awaitsApproval,
  });
  if (answer === 'needs-approval' && !isPreview && !isCleared(record)) {
    const uncleared = clearance === 'required';
    return {
      record: null,
      withheld: [],
      fullText: () => null,
      outdated: false,
      uncleared,
      omission: omission(null, true),
    };
  }
  const isAlreadyPublic = answer === 'already-public';
  const source = isAlreadyPublic ? await withoutWording(store, record) : record;
  const bytes = given === undefined && (await orCorruption(readText(store, record, version)));
  const text = given ?? (bytes instanceof Uint8Array ? Buffer.from(bytes).toString() : null);
  const { record: shown, withheld } = publicView(source, text);
  const view = {
    record: shown,
    withheld,
    fullText: () => text,
    outdated: false,
    uncleared: shown !== null && !isAlreadyPublic && !isCleared(record),
    omission: omission(shown),
    ...(isAlreadyPublic && { withoutWording: () => source }),
  };
  if (shown === null || clearance === undefined) return view;
  if (clearance === 'required' && view.uncleared)
    return { ...view, record: null, withheld: [], omission: omission(null) };
  return { ...view, record: await withoutSourceNames(store, shown, record, isAlreadyPublic) };
}

/** True if `publicView` withholds the whole document. It is much quicker than taking that view. */
export function isWithheld(record: MinutesRecord): boolean {
  return reasonToWithhold(record, closuresOf(record, null)) !== null;
}

/** The part of `readPublicView` that needs no store. A record with masks is withheld without its canonical `text`. */
export function publicView(record: MinutesRecord, text: string | null = null): PublicView {
  const document = record.id;
  const { documentReason: reason, itemReasons, isClosed, mask } = restrictionsOf(record, text);
  const unchecked = uncheckedPages(record);
  if (reason !== null) {
    const pages = because(reason === 'possibly-closed' ? unchecked : []);
    return { record: null, withheld: [{ document, type: 'document', id: document, page: null, reason, ...pages }] };
  }
  const open = openParts(withoutUnreviewedBallots(record), new Set(itemReasons.keys()), isClosed);
  const withheldIds = idsIn(record).difference(idsIn(open));
  const attachments = (list: readonly Attachment[]): Withheld[] =>
    list
      .filter(({ id }) => withheldIds.has(id))
      .map(({ id, evidence }) => ({
        document,
        type: 'attachment',
        id,
        page: evidence[0]?.page ?? null,
        reason: 'closed-attachment',
        ...because(unchecked.filter((page) => page === evidence[0]?.page)),
      }));
  const items = record.items.flatMap((item): Withheld[] => {
    const reason = itemReasons.get(item.id);
    return reason
      ? [{ document, type: 'item', id: item.id, page: item.pageStart, reason, ...because(pagesOf(item, unchecked)) }]
      : attachments(item.attachments);
  });
  return {
    record: allowedFields(record.review?.masks ? withMasks(open, text ?? '', mask) : open, 'record', {
      mask,
      withheldIds,
    }),
    withheld: [...items, ...attachments(record.attachments)],
  };
}

function because(pages: readonly number[]): Pick<Withheld, 'uncheckedPages'> {
  return pages.length > 0 ? { uncheckedPages: pages } : {};
}

function idsIn({ items, attendance, attachments }: MinutesRecord): Set<string> {
  const parts = items.flatMap((item) => [item, ...item.votes, ...item.attachments]);
  return new Set([...parts, ...attendance, ...attachments].map(({ id }) => id));
}

function openParts(record: MinutesRecord, closedItems: ReadonlySet<string>, isClosed: IsClosed): MinutesRecord {
  // The first evidence is the entry that `verbatim` quotes.
  const attendance = record.attendance.filter(({ evidence }) => !evidence.slice(0, 1).some(isClosed));
  const closedPeople = new Set(record.attendance.filter((person) => !attendance.includes(person)).map(({ id }) => id));
  const open = {
    ...record,
    // The hash of the full text would let a reader confirm guesses at a masked number.
    extraction: { ...record.extraction, textSha256: '0'.repeat(64) },
    meeting: openMeeting(record.meeting, isClosed, uncheckedPages(record)),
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

function openMeeting(meeting: Meeting, isClosed: IsClosed, unchecked: readonly number[]): Meeting {
  const open = { ...meeting };
  for (const field of ['organization', 'body', 'number', 'location', 'title'] as const)
    if (meeting.evidence[field]?.some(isClosed)) open[field] = null;
  for (const field of ['startTime', 'endTime', 'previousMeeting', 'nextMeeting', 'quorum'] as const)
    if (meeting.evidence[field]?.some(({ page }) => unchecked.includes(page))) open[field] = null;
  return open;
}

/** An open item can hold facts that were read from a closed one, such as a vote that covers both. */
function openItem(item: Item, closedPeople: ReadonlySet<string>, isClosed: IsClosed): Item {
  const closedAttachments = item.attachments.filter((attachment) => attachment.public === false);
  const isBorrowed = ({ rule }: Evidence): boolean => rule === borrowedTitleRule;
  const counted = openFacts(item.amounts ?? [], isClosed).filter(({ spent }) => spent);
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
    amounts: openFacts(decision.amounts, isClosed),
  };
  if (open.operative) open.operative = openFacts(open.operative, isClosed);
  if (open.elected) open.elected = openFacts(open.elected, isClosed);
  return open;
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
