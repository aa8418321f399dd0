// Computes the language-independent features from which the confidence of each fact is estimated.
// Every feature is oriented so that a higher value speaks for the fact. The fit allows no negative weights.
import type { Attachment, Decision, Item, MinutesRecord, Vote } from '#schemas/record.ts';

export type Features = Readonly<Record<string, number>>;

export interface RecordFeatures {
  /** Looks a fact up by identity. A fact of another record has no features. */
  of(fact: object): Features;
  /** For a field of the meeting, such as `date`. */
  ofField(field: string): Features;
}

interface Fact {
  readonly confidence: number;
}

/** Keeps log-odds finite. */
const maxProbability = 0.995;

export function logOdds(probability: number): number {
  const bounded = Math.min(maxProbability, Math.max(1 - maxProbability, probability));
  return Math.log(bounded / (1 - bounded));
}

/** 0 for an empty list. */
export function meanOf(values: readonly (number | boolean)[]): number {
  return values.reduce<number>((sum, value) => sum + Number(value), 0) / Math.max(1, values.length);
}

export const hasDecisionLabel = ({ sections }: Item): boolean =>
  sections.some(({ role, heading }) => role === 'decision' && heading !== null);

/** Facts of one document tend to be right or wrong together. */
function documentFeatures({ extraction: { signals }, items }: MinutesRecord): Features {
  return {
    outlineMargin: signals?.outlineMargin ?? 1,
    headingScores: meanOf(items.map(({ confidence }) => confidence)),
    labelledItems: meanOf(items.map(hasDecisionLabel)),
  };
}

/** The record must hold raw scores. */
export function featuresIn(record: MinutesRecord): RecordFeatures {
  const { meeting, attendance, items } = record;
  const shared = documentFeatures(record);
  const features = new Map<object, Features>();
  const add = (fact: Fact, more: Features): void => void features.set(fact, { raw: logOdds(fact.confidence), ...more });
  const isFull = ({ name }: { name: string }): boolean => name.includes(' ');
  const fullShare = meanOf(attendance.map(isFull));
  const addsUp = Number(!record.issues.some(({ code }) => code === 'ATTENDANCE_CONTRADICTION'));
  for (const person of attendance)
    add(person, {
      fullName: Number(isFull(person)),
      sameForm: isFull(person) ? fullShare : 1 - fullShare,
      addsUp,
      present: Number(person.status === 'present'),
      listLength: Math.log(attendance.length),
    });
  for (const item of items) {
    add(item, { ...shared, ...itemFeatures(item) });
    // A fact under a wrong heading is wrong.
    const context = { ...shared, itemScore: logOdds(item.confidence), numbered: Number(item.number !== null) };
    for (const decision of item.decisions) add(decision, { ...context, ...decisionFeatures(decision, item) });
    for (const vote of item.votes) add(vote, { ...context, ...voteFeatures(vote, item) });
  }
  for (const attachment of record.attachments) add(attachment, { listLength: Math.log(record.attachments.length) });
  for (const item of items)
    for (const attachment of item.attachments) add(attachment, attachmentFeatures(attachment, item));
  return {
    of: (fact) => features.get(fact) ?? {},
    ofField: (field) => ({
      raw: logOdds(meeting.confidence[field] ?? 0),
      dateOrTime: Number(['date', 'startTime', 'endTime'].includes(field)),
    }),
  };
}

function itemFeatures({ level, number, title, decisions, sections }: Item): Features {
  return {
    topLevel: Number(level === 1),
    numbered: Number(number !== null),
    capitalised: Number(!/^\p{Ll}/u.test(title)),
    short: -Math.log1p(title.length),
    decided: Number(decisions.length > 0),
    hasText: Number(sections.length > 0),
  };
}

function decisionFeatures({ text, outcome, votes }: Decision, item: Item): Features {
  return {
    alone: -Math.log(item.decisions.length),
    labelled: Number(hasDecisionLabel(item)),
    hasOutcome: Number(outcome !== 'unknown'),
    voted: Number(votes.length > 0),
    shareOfItem: Math.min(1, text.length / item.sections.reduce((sum, section) => sum + section.text.length, 1)),
  };
}

function attachmentFeatures({ number, reference }: Attachment, { attachments, confidence, sections }: Item): Features {
  return {
    listLength: Math.log(attachments.length),
    underItem: 1,
    itemScore: logOdds(confidence),
    labelled: Number(sections.some(({ role, heading }) => role === 'attachments' && heading !== null)),
    numbered: Number((number ?? reference) !== null),
  };
}

function voteFeatures({ result, counts, mover, reconciliation }: Vote, { votes }: Item): Features {
  return {
    alone: -Math.log(votes.length),
    hasResult: Number(result !== null),
    counted: Number(counts.yes !== null || counts.no !== null),
    hasMover: Number(mover !== null),
    consistent: Number(reconciliation.status !== 'mismatch'),
  };
}
