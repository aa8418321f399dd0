// Applies a reviewer's masks to a record: to its texts, and to the values that were derived from them.

import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import { blackOut } from '#extractors/privacy/masks/black-out.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Confirmable, isConfirmed } from '#schemas/confirmation.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Amount, Attachment, Decision, Item, Meeting, MinutesRecord, Vote } from '#schemas/record.ts';
import { maskedName } from '#schemas/redacted-text.ts';
import { fieldPolicies } from './fields.ts';
import { MaskedWords, type Origin } from './masked-words.ts';

const isMasked = (text: string | null | undefined): boolean => text?.includes('█') === true;
const isReadable = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);
const unlessMasked = (text: string | null): string | null => (isMasked(text) ? null : text);

/** `mask` hides identity numbers and closed titles. It goes first, because a masked label would keep it from matching. */
export function withMasks(record: MinutesRecord, text: string, mask: (text: string) => string): MinutesRecord {
  const words = new MaskedWords(record, text);
  const masked = maskTexts(record, 'record', { evidence: [] }, (value, origin) =>
    blackOut(mask(value), words.spansIn(value, origin)),
  );
  const people = new Set(masked.attendance.filter(({ name }) => isMasked(name)).map(({ id }) => id));
  const scope = { words, people };
  const meeting = maskedMeeting(masked.meeting, words);
  const hidesDate = meeting.date !== record.meeting.date;
  const supplied = masked.supplied && { ...masked.supplied };
  if (hidesDate) delete supplied?.date;
  return {
    ...masked,
    ...(hidesDate && { file: { ...masked.file, createdAt: null } }),
    ...(supplied && { supplied }),
    meeting,
    attendance: masked.attendance.map((person) => ({
      ...person,
      ...(people.has(person.id) && { name: maskedName }),
      party: unlessMasked(person.party),
      organization: unlessMasked(person.organization),
    })),
    attendanceChanges: masked.attendanceChanges.map((change) => ({
      ...change,
      person: isMasked(change.verbatim) || people.has(change.person ?? '') ? null : change.person,
      time: words.hidesNumber(change.evidence) ? null : change.time,
    })),
    items: masked.items.map((item) => maskedItem(item, scope)),
    attachments: masked.attachments.map((attachment) => maskedAttachment(attachment, words)),
    // A message quotes names and numbers in its own words.
    issues: masked.issues.map((issue) => ({ ...issue, message: 'Details are withheld.' })),
  };
}

interface Fact extends Confirmable {
  readonly evidence?: Evidence[] | Record<string, Evidence[]>;
  readonly typed?: readonly string[];
  readonly sections?: readonly { readonly evidence: readonly Span[] }[];
}

type Masker = (value: string, origin: Origin) => string;

/** Facts that do not list their typed values. Once one is corrected, any of its values may be typed. */
const withoutTyped = ['history', 'referrals', 'actions'];

/** Masks each field that the allowlist classifies as text. A part without evidence has that of its fact. */
function maskTexts<Value>(value: Value, owner: string, outer: Origin, mask: Masker): Value;
function maskTexts(value: unknown, owner: string, outer: Origin, mask: Masker): unknown {
  if (Array.isArray(value)) return value.map((entry: unknown) => maskTexts(entry, owner, outer, mask));
  if (typeof value === 'string') return mask(value, outer);
  if (typeof value !== 'object' || value === null) return value;
  const { evidence = [], typed = [], sections, confirmed }: Fact = value;
  const mayBeTyped = withoutTyped.includes(owner) && isConfirmed({ confirmed });
  const entries = Object.entries(value).map(([field, content]) => {
    const policy = fieldPolicies.get(`${owner}.${field}`);
    if (policy !== 'text' && policy !== 'nested') return [field, content];
    const own = Array.isArray(evidence) ? evidence : (evidence[field] ?? []);
    const origin = {
      evidence: own.length > 0 ? own : outer.evidence,
      item: sections ? hull([...own.slice(0, 1), ...sections.flatMap((section) => section.evidence)]) : outer.item,
      isTyped: outer.isTyped === true || typed.includes(field) || mayBeTyped,
    };
    return [field, maskTexts(content, field, origin, mask)];
  });
  return Object.fromEntries(entries);
}

interface Scope {
  readonly words: MaskedWords;
  /** The ids of the attendees whose names are masked. */
  readonly people: ReadonlySet<string>;
}

function maskedMeeting(meeting: Meeting, words: MaskedWords): Meeting {
  const masked = { ...meeting };
  for (const field of ['organization', 'body', 'number', 'location', 'title'] as const)
    if (!isReadable(masked[field] ?? '')) masked[field] = null;
  for (const field of ['date', 'startTime', 'endTime', 'previousMeeting', 'nextMeeting', 'quorum'] as const)
    if (words.touches(meeting.evidence[field])) masked[field] = null;
  return masked;
}

function maskedItem(item: Item, scope: Scope): Item {
  const { words } = scope;
  const dateOf = (date: string | null, evidence: readonly Span[]): string | null =>
    words.hidesNumber(evidence) || words.readable(evidence).length === 0 ? null : date;
  const text = [item, ...item.sections, ...item.decisions].flatMap(({ evidence }) => evidence);
  return {
    ...item,
    caseNumber: unlessMasked(item.caseNumber),
    references: item.references.filter((reference) => !isMasked(reference)),
    recusals: item.recusals.filter((name) => !isMasked(name)),
    decisions: item.decisions.map((decision) => maskedDecision(decision, scope, text)),
    amounts: item.amounts && unmaskedAmounts(item.amounts, words, text),
    votes: item.votes.map((vote) => maskedVote(vote, scope)),
    attachments: item.attachments.map((attachment) => maskedAttachment(attachment, words)),
    history: item.history.map((entry) => ({ ...entry, date: dateOf(entry.date, entry.evidence) })),
    referrals: item.referrals.map((entry) => ({ ...entry, date: dateOf(entry.date, entry.evidence) })),
    actions: item.actions.map((action) => ({
      ...action,
      responsible: unlessMasked(action.responsible),
      deadline: dateOf(action.deadline, action.evidence),
    })),
  };
}

/** `around` is the text of their item. A payee with any masked word is left out whole. */
function unmaskedAmounts(amounts: readonly Amount[], words: MaskedWords, around: readonly Span[]): Amount[] {
  return amounts
    .filter(({ verbatim, evidence }) => !isMasked(verbatim) && !words.touches(evidence))
    .map((amount) => {
      const { payee, ...others } = amount;
      // A typed name that is printed nowhere may be another form of a masked one.
      const source = payee?.evidence.length ? payee.evidence : around;
      return payee && (isMasked(payee.name) || words.touches(source)) ? others : amount;
    });
}

/** A link to the attendance would give a masked name away, in either direction. */
function maskedDecision(decision: Decision, { words, people }: Scope, itemText: readonly Span[]): Decision {
  const linked = <Entry extends { personId?: string | undefined }>(entry: Entry, name: string | null): Entry =>
    isMasked(name) || people.has(entry.personId ?? '') ? { ...entry, personId: undefined } : entry;
  const { text, outcomeVerbatim, dissent, amounts, elected } = decision;
  return {
    ...decision,
    outcome: isReadable(text) && isReadable(outcomeVerbatim ?? text) ? decision.outcome : 'unknown',
    dissent: dissent.map((entry) => ({
      ...linked(entry, entry.person),
      person: unlessMasked(entry.person),
      group: unlessMasked(entry.group),
    })),
    amounts: unmaskedAmounts(amounts, words, itemText),
    elected: elected?.filter(({ name }) => !isMasked(name)).map((entry) => linked(entry, entry.name)),
  };
}

function maskedVote(vote: Vote, { words, people }: Scope): Vote {
  const readable = words.readable(vote.evidence);
  const isHidden = readable.length === 0 && words.touches(vote.evidence);
  // Counts that follow from the ballots stay when only the names of voters are masked.
  const named = vote.ballots.flatMap(({ evidence }) => evidence);
  const tally = vote.evidence.filter((line) => sharedLength([line], named) === 0);
  const isInDoubt = isHidden || words.touches(tally) || words.hidesNumber(vote.evidence);
  const count = (value: number | null): number | null => (isInDoubt && !readable.includes(`${value}`) ? null : value);
  const { yes, no, abstain, absent } = vote.counts;
  return {
    ...vote,
    ...(isHidden && { method: null, majority: null }),
    result: isHidden || !isReadable(vote.resultVerbatim ?? 'none') ? null : vote.result,
    mover: unlessMasked(vote.mover),
    seconder: unlessMasked(vote.seconder),
    counts: { yes: count(yes), no: count(no), abstain: count(abstain), absent: count(absent) },
    ballots: (isHidden ? [] : vote.ballots).map((ballot) => ({
      ...ballot,
      ...(people.has(ballot.person ?? '') && { person: null }),
      ...(isMasked(ballot.name) && { name: maskedName, person: null }),
      party: unlessMasked(ballot.party),
    })),
    reconciliation: { ...vote.reconciliation, notes: null },
  };
}

function maskedAttachment(attachment: Attachment, words: MaskedWords): Attachment {
  return {
    ...attachment,
    caseNumber: unlessMasked(attachment.caseNumber),
    fileName: unlessMasked(attachment.fileName),
    pages: words.hidesNumber(attachment.evidence) ? null : attachment.pages,
  };
}
