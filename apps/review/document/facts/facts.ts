// Flattens a record into one list of facts and issues, in the order in which they are shown.

import { isSecondaryField, secondaryFacts } from '#extractors/assemble/secondary-facts.ts';
import { valuesOf } from '#extractors/assemble/typed-values.ts';
import { lowConfidence } from '#extractors/confidence/low-confidence.ts';
import type { Span } from '#extractors/text/span.ts';
import { describeUnmatched, namesOf, unmatchedVoters } from '#extractors/validation/unmatched-voters.ts';
import type { Issue, IssueCode } from '#schemas/codes.ts';
import { type Confirmable, type Confirmer, confirmerOf, mainFields } from '#schemas/confirmation.ts';
import { kindOf } from '#schemas/decision.ts';
import type { Dispute } from '#schemas/dispute.ts';
import type { FactRole, FactValues, Suggestion } from '#schemas/edits/correction.ts';
import type { SecondaryRole } from '#schemas/edits/fact-values.ts';
import type { DoubtfulMatch, MaskSuggestion, PersonToProtect } from '#schemas/edits/masks.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Attachment, Item, MinutesRecord, Vote } from '#schemas/record.ts';
import { type Finding, findingsOf } from './risks.ts';
import { sourceOf } from './source.ts';

export const meetingFields = ['organization', 'body', 'date', 'startTime', 'endTime', 'location', 'number'] as const;
const otherMeetings = ['previousMeeting', 'nextMeeting'] as const;

export type FactKind = FactRole | SecondaryRole | 'mask' | 'issue';
export type Group = 'issues' | 'meeting' | 'attendance' | 'items' | 'attachments' | 'masks' | 'notes';

interface Entry {
  readonly kind: FactKind;
  /** JSON Pointer into the record. */
  readonly pointer: string;
  readonly text: string;
  readonly evidence: readonly Evidence[];
  readonly confidence?: number | undefined;
  /** What the other facts say about one of the offline reader. */
  readonly finding?: Finding | undefined;
  readonly typed?: readonly string[] | undefined;
  /** Who has confirmed it, in more than a detail. */
  readonly confirmer?: Confirmer | null;
  /** Issues and masks have none. */
  readonly values?: FactValues;
  readonly item?: Item;
  readonly isClosed?: boolean;
  readonly issue?: Issue;
  /** The names that an issue is about. */
  readonly names?: string;
  /** Not in the record yet. */
  readonly suggestion?: Suggestion;
  /** Undecided. A fact that the model omits is also a `suggestion`. */
  readonly dispute?: Dispute;
  /** `number` is that of its correction. */
  readonly mask?: { number: number; places: number; everywhere: boolean; isLost: boolean; isArchive: boolean };
  /** A suggested mask. */
  readonly contact?: MaskSuggestion | PersonToProtect;
  /** A place that a mask may apply to. Without a `quote`, it is under a marker. */
  readonly doubtfulMatch?: Pick<DoubtfulMatch, 'start' | 'end' | 'hidden'> & { readonly quote?: string };
  /** Of a sign that something is missing, if other signs speak for or against it. */
  readonly weight?: 'strong' | 'weak' | undefined;
  /** An empty meeting field that nearly all minutes state. */
  readonly isMissing?: boolean;
  /** The office or title of an attendee, as printed. */
  readonly title?: string | null;
}

export interface Fact extends Entry {
  /** Unlike the pointer, it stays the same when other facts are added or deleted. */
  readonly key: string;
  readonly group: Group;
}

const passageCodes: readonly IssueCode[] = ['DECISION_UNEXPLAINED', 'VOTE_UNEXPLAINED', 'TEXT_UNASSIGNED'];

/** Only information in the record, but each points at something that may have been missed. */
const missingCodes: readonly IssueCode[] = [
  'NO_ATTENDANCE',
  'DECISION_MISSING',
  'ITEM_NUMBER_GAP',
  'ATTACHMENT_MISSING',
];

export function factsOf(record: MinutesRecord): Fact[] {
  const groups: [Group, Entry[]][] = [
    ['meeting', meetingEntries(record)],
    ['attendance', attendanceEntries(record)],
    ['items', record.items.flatMap(itemEntries)],
    ['attachments', attachmentEntries(record.attachments, '')],
  ];
  const secondary = new Map(secondaryFacts(record).map(({ pointer, values }) => [pointer, values]));
  const findings = findingsOf(record);
  const findingOn = (entry: Entry): Finding | undefined =>
    sourceOf(entry) === 'tagger' && !entry.confirmer ? findings.get(entry.evidence) : undefined;
  const entries = groups.flatMap(([group, list]) =>
    list.map((entry) => ({
      ...entry,
      group,
      finding: findingOn(entry),
      values: entry.values ?? secondary.get(entry.pointer) ?? {},
    })),
  );
  const seen = new Map<string, number>();
  return withIssues(entries, issueEntries(record)).map((entry) => {
    const name = `${entry.issue?.code ?? entry.kind}-${entry.group === 'meeting' ? '' : startOf(entry)}`;
    seen.set(name, (seen.get(name) ?? 0) + 1);
    return { ...entry, key: `${name}-${seen.get(name)}` };
  });
}

function meetingEntries({ meeting }: MinutesRecord): Entry[] {
  const entry = (kind: (typeof meetingFields | typeof otherMeetings)[number] | 'title'): Entry => ({
    kind,
    pointer: `/meeting/${kind}`,
    text: meeting[kind] ?? '',
    evidence: meeting.evidence[kind] ?? [],
    confidence: meeting.confidence[kind],
    typed: meeting.typed?.includes(kind) ? ['value'] : [],
    confirmer: meeting[kind] === null ? null : confirmerOf(meeting, [kind]),
    values: { value: meeting[kind] ?? '' },
  });
  return [...meetingFields, 'title' as const, ...otherMeetings.filter((kind) => meeting[kind] !== null)].map(entry);
}

function attendanceEntries({ attendance, attendanceChanges }: MinutesRecord): Entry[] {
  return [
    ...entriesOf('attendee', '/attendance', attendance, ({ name, party, status, role, title }) => ({
      text: name,
      title,
      values: { status, role, name, party },
    })),
    ...entriesOf('change', '/attendanceChanges', attendanceChanges, ({ verbatim }) => ({ text: verbatim })),
  ];
}

function itemEntries(item: Item, index: number): Entry[] {
  const { title, number, level, caseNumber, evidence, confidence, typed } = item;
  const pointer = `/items/${index}`;
  const values = { title, number, level, caseNumber };
  const confirmer = confirmerOf(item, mainFields.heading);
  const quoted = ({ text }: { text: string }): { text: string } => ({ text });
  // A vote follows its decision, although its mover is printed before that.
  const placeOf = (entry: Entry): number => {
    const vote = item.votes.find((each) => each.evidence === entry.evidence);
    const decision = vote && item.decisions.find(({ votes }) => votes.includes(vote.id));
    return Math.max(startOf(entry), decision ? startOf(decision) : -1);
  };
  const parts = [
    ...entriesOf('decision', `${pointer}/decisions`, item.decisions, (decision) => ({
      text: decision.text,
      // The form starts with the outcome.
      values: {
        outcome: decision.outcome,
        number: decision.number,
        kind: kindOf(decision),
        ...(kindOf(decision) === 'business' && { topic: decision.topic ?? null }),
        ...valuesOf.decision(decision),
      },
    })),
    ...entriesOf('vote', `${pointer}/votes`, item.votes, describeVote),
    ...attachmentEntries(item.attachments, pointer),
    ...entriesOf('history', `${pointer}/history`, item.history, quoted),
    ...entriesOf('referral', `${pointer}/referrals`, item.referrals, quoted),
    ...entriesOf('action', `${pointer}/actions`, item.actions, quoted),
  ].sort((a, b) => placeOf(a) - placeOf(b));
  return [
    { kind: 'heading', pointer, text: title, values, evidence, confidence, typed, confirmer, item },
    ...parts.map((part) => ({ ...part, item })),
  ];
}

function describeVote({ result, counts, mover, seconder, ballots, motion, resultVerbatim }: Vote): Description {
  return {
    text: resultVerbatim ?? motion ?? '',
    values: { ...counts, result, mover, seconder, ballots: ballots.map(({ name, option }) => ({ name, option })) },
  };
}

function attachmentEntries(attachments: readonly Attachment[], owner: string): Entry[] {
  return entriesOf('attachment', `${owner}/attachments`, attachments, ({ name, number, reference, ...rest }) => ({
    text: name,
    values: { name, number, reference },
    isClosed: rest.public === false,
  }));
}

type Description = Pick<Entry, 'text' | 'values' | 'isClosed' | 'title'>;

/** A secondary fact has no details. */
const fieldsByKind: Partial<Record<FactKind, readonly string[]>> = mainFields;

function entriesOf<Value extends Confirmable & Pick<Entry, 'evidence' | 'confidence' | 'typed'>>(
  kind: FactKind,
  pointer: string,
  list: readonly Value[],
  describe: (value: Value) => Description,
): Entry[] {
  return list.map((value, index) => {
    const { evidence, confidence, typed } = value;
    const confirmer = confirmerOf(value, fieldsByKind[kind]);
    return { kind, pointer: `${pointer}/${index}`, evidence, confidence, typed, confirmer, ...describe(value) };
  });
}

type IssueEntry = Entry & { readonly issue: Issue };

/** The unmatched voters of a vote get one row, although earlier releases stored an issue for each. */
function issueEntries({ issues, items, attendance }: MinutesRecord): IssueEntry[] {
  const listed = new Set<Vote>();
  return issues.flatMap((stored, index) => {
    const entryOf = (issue: Issue): IssueEntry => ({
      kind: 'issue',
      pointer: `/issues/${index}`,
      text: issue.message,
      evidence: issue.evidence,
      issue,
    });
    const [, , item, list, position] = stored.path.split('/');
    const vote = list === 'votes' && items[Number(item)]?.votes[Number(position)];
    if (stored.code !== 'NAME_UNRESOLVED' || !vote) return entryOf(stored);
    const voters = listed.has(vote) ? [] : unmatchedVoters(vote, attendance);
    listed.add(vote);
    return voters.length > 0 ? { ...entryOf({ ...stored, ...describeUnmatched(voters) }), names: namesOf(voters) } : [];
  });
}

type Grouped = Omit<Fact, 'key'>;

/** An issue follows the fact that it is about. Those about the whole document come first, or last if only for information. */
function withIssues(entries: readonly Grouped[], issues: readonly IssueEntry[]): Grouped[] {
  const placed = issues.map((entry) => {
    const owner = isPassage(entry)
      ? entries.findLast((other) => other.item && Math.max(startOf(other), startOf(other.item)) <= startOf(entry))
      : factAt(entries, entry.issue.path);
    const group = owner?.group ?? (needsCheck(entry) ? 'issues' : 'notes');
    return { after: owner ?? group, entry: { ...entry, group, ...(owner?.item && { item: owner.item }) } };
  });
  const byOwner = Map.groupBy(placed, ({ after }) => after);
  const at = (owner: Grouped | Group): Grouped[] => (byOwner.get(owner) ?? []).map(({ entry }) => entry);
  return [...at('issues'), ...entries.flatMap((entry) => [entry, ...at(entry)]), ...at('notes')];
}

/** The innermost fact that contains what a pointer names. */
export function factAt<Found extends Entry>(facts: readonly Found[], pointer: string): Found | undefined {
  return facts.findLast((fact) => pointer === fact.pointer || pointer.startsWith(`${fact.pointer}/`));
}

export function startOf({ evidence }: Pick<Entry, 'evidence'>): number {
  return evidence[0]?.start ?? -1;
}

/** The first continuous passage of a fact's evidence. */
export function passageOf({ evidence: [first, ...rest] }: Entry): Span | null {
  if (!first) return null;
  const end = rest.reduce((last, next) => (Math.abs(next.start - last) <= 1 ? next.end : last), first.end);
  return { start: first.start, end };
}

/** Text that no fact explains. */
export function isPassage({ issue }: Entry): boolean {
  return issue !== undefined && passageCodes.includes(issue.code);
}

/**
 * Below these, at least one in three of the tagger's facts needs a correction (bench/review/actions.ts). An attendee
 * needs more confidence, because the status or role can be wrong where the name is right. The names of the
 * organization and the body need less, because the rest of the archive outvotes a wrong one.
 */
const taggerLimits: Partial<Record<FactKind, number>> = {
  attendee: 0.8,
  decision: 0.5,
  vote: 0.6,
  organization: 0.5,
  body: 0.5,
};

/** A less likely suggestion is shown among the facts, but is wrong too often to ask about. */
const minSuggestionToCheck = 0.3;

export function isUncertain(fact: Entry): boolean {
  const { kind, evidence, finding, confidence = 1 } = fact;
  if (finding && finding !== 'none') return true;
  // In a scan, low confidence can also mean a misread word.
  const isTagged = sourceOf(fact) === 'tagger' && evidence.every(({ source }) => source !== 'ocr');
  if (isTagged && finding) return false;
  return confidence < ((isTagged && taggerLimits[kind]) || lowConfidence);
}

/** What neither reader found in such an item is not worth a look. */
export const isReadByModel = ({ evidence }: Item): boolean => evidence[0]?.rule === 'model-heading';

export function needsCheck(fact: Entry): boolean {
  const { issue, suggestion, isMissing = false } = fact;
  if (fact.kind === 'mask') return fact.mask?.isLost ?? true;
  if (fact.dispute) return true;
  if (fact.weight) return fact.weight === 'strong';
  if (suggestion) return suggestion.values.value !== undefined || suggestion.probability >= minSuggestionToCheck;
  if (!issue) return isMissing || (isUncertain(fact) && !isSecondaryField(fact.kind));
  if (issue.code === 'DECISION_MISSING' && fact.item && isReadByModel(fact.item)) return false;
  return !issue.dismissed && (issue.severity !== 'info' || isPassage(fact) || missingCodes.includes(issue.code));
}
