// Finds the fact that each change means, and states the change as an annotation.

import { bigramDice } from '#extractors/annotations/anchor.ts';
import { type Annotation, reject, restated } from '#extractors/annotations/annotation.ts';
import { firstOffset, sharedLength } from '#extractors/annotations/spans.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { topicOf } from '#extractors/assemble/topics.ts';
import { changedValues } from '#extractors/assemble/typed-values.ts';
import type { Span } from '#extractors/text/span.ts';
import { mainFields } from '#schemas/confirmation.ts';
import type { FactValues, Target as StoredTarget } from '#schemas/edits/correction.ts';
import type { Topic } from '#schemas/topic.ts';
import { divisionBy } from './divide.ts';
import { annotationAt, type ListRole, pinned, type Target, targetsIn } from './targets.ts';

/** A change whose anchors are resolved. `keep` is a fact of a review. */
export interface LocatedChange extends Pick<StoredTarget, 'role' | 'values' | 'before'> {
  readonly op: 'add' | 'set' | 'delete' | 'keep';
  /** The number of its correction. */
  readonly correction: number;
  readonly passages: readonly Span[];
  /** An offset in its item; null for the whole document. */
  readonly under?: number | null | undefined;
}

/** A review, or the corrections between two reviews. */
export interface Batch {
  readonly changes: readonly LocatedChange[];
  /** For a review: tests for the text that it covers. Facts there are deleted unless they are kept. */
  readonly covers?: (offset: number) => boolean;
  /** For a review: the text that has been corrected since, whose facts it leaves alone. */
  readonly unseen?: readonly Span[];
}

/** From this similarity, of the evidence and of the name, a fact is the one that a change means. */
const minSimilarity = 0.5;

export function editAnnotations(draft: Draft, { changes, covers, unseen = [] }: Batch, role: ListRole): Annotation[] {
  let targets = targetsIn(draft, role);
  const annotations: Annotation[] = [];
  for (const change of changes.filter((each) => each.role === role)) {
    const division = change.op === 'add' ? divisionBy(change.passages, targets, draft.segmented) : undefined;
    if (division) {
      targets = [...targets.filter((target) => target !== division.joined), ...division.rest];
      annotations.push(
        reject(division.joined.annotation, 'correction'),
        ...division.rest.map((each) => each.annotation),
      );
    }
    const touched = division ? [] : targets.filter(({ evidence }) => sharedLength(evidence, change.passages) > 0);
    const match = isDivided(touched, change) ? undefined : bestMatch(touched, change);
    const replaced = [...new Set([...(match ? [match] : []), ...alsoReplaced(change, match, touched, targets)])];
    targets = targets.filter((target) => !replaced.includes(target));
    const replaces = replaced.map(({ annotation }) => annotation);
    if (change.op === 'delete') {
      annotations.push(...replaces.map((each) => reject(each, 'correction')));
      continue;
    }
    const edited = division
      ? { ...division.marked, annotation: { ...division.marked.annotation, values: change.values ?? {} } }
      : editedTarget(change, match, role, draft, topicOf((match ?? touched[0])?.annotation));
    const { op, correction } = change;
    const confirms = confirmedBy(change, role, edited.annotation.isReviewed);
    const annotation = { ...pinned(edited), replaces, inOrder: op === 'keep', confirms, correction };
    annotations.push(annotation);
    if (change.op !== 'keep') targets.push({ ...edited, annotation });
  }
  const unconfirmed = targets.filter(
    ({ evidence }) => covers?.(firstOffset(evidence)) && sharedLength(evidence, unseen) === 0,
  );
  return [...annotations, ...unconfirmed.map(({ annotation }) => reject(annotation, 'correction'))];
}

/** Adding a fact confirms it. A review confirms its facts later, once it is known to be still valid. */
function confirmedBy({ op, values = {} }: LocatedChange, role: ListRole, isReviewed = false): string[] {
  return isReviewed ? [] : [...(op === 'set' ? [] : mainFields[role]), ...Object.keys(values)];
}

/** A fact that is no longer found, or found with other text, is parsed from its anchors. It keeps the topic of that text. */
function editedTarget(
  change: LocatedChange,
  match: Target | undefined,
  role: ListRole,
  draft: Draft,
  topic: Topic | undefined,
): Target {
  const { op, passages, before, values = {} } = change;
  const under = op === 'keep' || !match ? change.under : match.under;
  const isConfirmed = op === 'keep' && match && Object.keys(changedValues(match.values, values)).length === 0;
  if (match && (isConfirmed || op === 'set' || hasSameEnds(match.evidence, passages))) {
    const annotation = { ...restated(match.annotation, 'correction'), values, isReviewed: op === 'keep' };
    return { annotation, evidence: match.evidence, values: { ...match.values, ...values }, under };
  }
  const { title: _title, ...seen } = match?.values ?? before ?? {};
  const defaults = { ...seen, ...(values.title && { title: values.title }) };
  return {
    annotation: { ...annotationAt(role, passages, defaults, draft), ...(topic && { topic }), values },
    evidence: passages,
    values,
    under,
  };
}

/** The change was made on a decision that is now read point by point. It holds for all of that text, and for no single point. */
function isDivided(touched: readonly Target[], { passages, before, values }: LocatedChange): boolean {
  // One verdict may give several rows with the same text. A change that saw the points of one of them is about that row.
  const { operative } = before ?? values ?? {};
  const isSeen = (target: Target): boolean =>
    hasSameEnds(target.evidence, passages) && !('operative' in changedValues(target.values, { operative }));
  if (operative && touched.some(isSeen)) return false;
  const isPart = ({ annotation, evidence }: Target): boolean =>
    'answer' in annotation && sharedLength(evidence, passages) > minSimilarity * lengthOf(evidence);
  return touched.filter(isPart).length > 1;
}

/** Facts can share their evidence, such as two people in one sentence. Their values then decide. */
function bestMatch(candidates: readonly Target[], change: LocatedChange): Target | undefined {
  const seen: FactValues = (change.op === 'keep' ? change.values : change.before) ?? {};
  const scored = candidates.map((candidate) => {
    const { evidence, values } = candidate;
    const similarity =
      seen.name && values.name
        ? bigramDice(seen.name, values.name)
        : (2 * sharedLength(evidence, change.passages)) / (lengthOf(evidence) + lengthOf(change.passages));
    return { candidate, similarity, differences: Object.keys(changedValues(values, seen)).length };
  });
  return scored
    .filter(({ similarity }) => similarity >= minSimilarity)
    .sort((a, b) => a.differences - b.differences || b.similarity - a.similarity)[0]?.candidate;
}

/** Since a correction was made, another source may have found its fact with a different extent, in pieces or elsewhere. */
function alsoReplaced(
  { op, role, passages, values }: LocatedChange,
  match: Target | undefined,
  touched: readonly Target[],
  all: readonly Target[],
): Target[] {
  if (op === 'keep') return [];
  if (op === 'add') {
    const isTagged = ({ annotation }: Target): boolean => annotation.source === 'tagger';
    const namesakes =
      role === 'attendee' ? all.filter((each) => isTagged(each) && each.values.name === values?.name) : [];
    return [...touched, ...namesakes];
  }
  if (match && (role === 'attendee' || hasSameEnds(match.evidence, passages))) return [];
  return touched.filter(({ annotation, evidence }) => {
    // Deleting a part of a longer decision would lose the rest.
    const keepsLonger = match !== undefined || (op === 'delete' && role === 'decision');
    const length = keepsLonger ? lengthOf(evidence) : Math.min(lengthOf(evidence), lengthOf(passages));
    return annotation.source !== 'correction' && sharedLength(evidence, passages) > minSimilarity * length;
  });
}

const lengthOf = (spans: readonly Span[]): number => spans.reduce((sum, { start, end }) => sum + end - start, 0);

function hasSameEnds(one: readonly Span[], other: readonly Span[]): boolean {
  return firstOffset(one) === firstOffset(other) && one.at(-1)?.end === other.at(-1)?.end;
}
