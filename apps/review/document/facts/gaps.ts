// Adds what may be missing to the list of facts: the tagger's suggestions, disputes, and the fields that should not be empty.

import { hull } from '#extractors/annotations/spans.ts';
import { recordFacts } from '#extractors/assemble/record-facts.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Dispute, undecidedDisputes } from '#schemas/dispute.ts';
import type { CorrectionState, Suggestion } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { overlaps } from '../pages/geometry.ts';
import { type Fact, type FactKind, type Group, isPassage, isReadByModel, isUncertain, startOf } from './facts.ts';

/** A missing date is already an issue. */
const expectedFields: readonly FactKind[] = ['organization', 'body'];

const groupOrder: readonly Group[] = ['issues', 'meeting', 'attendance', 'items', 'attachments', 'notes'];

export function withGaps(
  facts: readonly Fact[],
  { record, status, corrections }: Pick<CorrectionState, 'record' | 'status' | 'corrections'>,
  suggestions: readonly Suggestion[],
): readonly Fact[] {
  if (status === 'reviewed') return facts;
  const corrected = new Set<FactKind | undefined>(
    corrections
      .flatMap(({ state, changes }) => (state === 'undone' ? [] : changes))
      .map(({ op, role }) => (op === 'dismiss' ? undefined : role)),
  );
  const dismissed = record.review?.dismissedSuggestions ?? [];
  const known = withDisputes(facts, record);
  const byKind = Map.groupBy(known, ({ kind }) => kind);
  const isAnswered = ({ selection }: Suggestion): boolean => {
    const item = record.items.findLast((each) => startOf(each) <= selection.start);
    return item ? isReadByModel(item) : record.extraction.model !== undefined;
  };
  const open = suggestions.filter(
    (suggestion) =>
      !dismissed.some((each) => each.role === suggestion.role && overlaps(each, suggestion.selection)) &&
      !(suggestion.values.value !== undefined && corrected.has(suggestion.role)) &&
      !isAnswered(suggestion) &&
      // What OCR reads in handwriting is nonsense.
      !suggestion.evidence.some(({ page }) => record.extraction.coverage.handwrittenPages?.includes(page)) &&
      isNew(suggestion, byKind),
  );
  const listed = known.map((fact) =>
    expectedFields.includes(fact.kind) && fact.text === '' && !corrected.has(fact.kind)
      ? { ...fact, isMissing: true }
      : fact,
  );
  for (const suggestion of open) insert(listed, suggestion);
  return listed.map((fact) => weighed(fact, listed));
}

/**
 * One sign of a missed decision is seldom right. It counts if a second reader agrees, or if the item has no decision.
 * Two signs in one place are one entry.
 */
function weighed(fact: Fact, all: readonly Fact[]): Fact {
  const isSuggested = ({ kind, suggestion }: Fact): boolean => kind === 'decision' && suggestion !== undefined;
  const isDecided = (fact.item?.decisions.length ?? 0) > 0;
  const covers = (other: Fact, place: Span): boolean => other.evidence.some((each) => overlaps(each, place));
  if (isSuggested(fact)) {
    const agrees = (other: Fact): boolean =>
      (other.kind === 'vote' || isPassage(other)) && fact.evidence.some((place) => covers(other, place));
    return { ...fact, weight: all.some(agrees) ? 'strong' : isDecided ? 'weak' : undefined };
  }
  if (fact.issue?.code !== 'DECISION_UNEXPLAINED') return fact;
  const isRepeat = fact.evidence.every((place) => all.some((other) => isSuggested(other) && covers(other, place)));
  return isRepeat || isDecided ? { ...fact, weight: 'weak' } : fact;
}

/** Once a user has said whose minutes these are, no meeting asks for its organization or body again. */
export function withoutAnswered(facts: readonly Fact[]): Fact[] {
  return facts.map((fact) =>
    expectedFields.includes(fact.kind) && !fact.dispute ? { ...fact, isMissing: false, weight: 'weak' } : fact,
  );
}

export function withDisputes(facts: readonly Fact[], record: MinutesRecord): Fact[] {
  const disputes = undecidedDisputes(record);
  const pointers = new Map(recordFacts(record).map(({ id, pointer }) => [id, pointer]));
  const listed = facts.map((fact) => {
    const dispute = disputes.find((each) => pointers.get(each.fact ?? '') === fact.pointer);
    return dispute ? { ...fact, dispute } : fact;
  });
  for (const dispute of disputes) {
    const { role, fact, readings, evidence } = dispute;
    if (fact !== null || !readings) continue;
    const { text, tagger: values } = readings;
    insert(listed, { role, selection: hull(evidence), values, text, probability: 0, evidence }, dispute);
  }
  return listed;
}

function isNew({ role, selection, values, text }: Suggestion, facts: ReadonlyMap<FactKind, readonly Fact[]>): boolean {
  const known = facts.get(role) ?? [];
  if (values.value !== undefined)
    return known.every((field) => field.text === '' || (isUncertain(field) && field.text !== values.value));
  if (known.some(({ evidence }) => evidence.some((entry) => overlaps(entry, selection)))) return false;
  if (role === 'attendee') return !known.some((person) => wordsOf(text).isSubsetOf(wordsOf(person.text)));
  const [firstItem] = facts.get('heading') ?? [];
  return (role !== 'decision' && role !== 'vote') || (firstItem !== undefined && startOf(firstItem) <= selection.start);
}

function wordsOf(name: string): Set<string> {
  return new Set(name.toLowerCase().match(/\p{L}+/gu));
}

/** After its field, or in printed order within its group. */
function insert(facts: Fact[], suggestion: Suggestion, dispute?: Dispute): void {
  const { role: kind, selection, values, text, evidence } = suggestion;
  const group = values.value !== undefined ? 'meeting' : kind === 'attendee' ? 'attendance' : 'items';
  const follows = (fact: Fact): boolean =>
    fact.group === group
      ? (!fact.issue || isPassage(fact)) && startOf(fact) > selection.start
      : groupOrder.indexOf(fact.group) > groupOrder.indexOf(group);
  const found = group === 'meeting' ? facts.findLastIndex((fact) => fact.kind === kind) + 1 : facts.findIndex(follows);
  const index = found < 0 ? facts.length : found;
  const item = facts[index - 1]?.item;
  const key = `suggested-${kind}-${selection.start}`;
  const fact: Fact = {
    key,
    kind,
    group,
    pointer: key,
    text: values.value ?? text,
    values,
    evidence,
    suggestion,
    ...(dispute && { dispute }),
  };
  facts.splice(index, 0, item && kind !== 'heading' ? { ...fact, item } : fact);
}
