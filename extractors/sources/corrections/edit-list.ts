// Applies located changes to the facts of one role.
import type { FactRole, FactValues, Target } from '../../../schemas/correction.ts';
import { textSimilarity } from '../../annotations/anchor.ts';
import { overlap } from '../../annotations/spans.ts';
import type { Span } from '../../text/span.ts';
import { changedValues } from './values.ts';

/** A change whose anchors are resolved. `keep` is a fact of a review. */
export interface LocatedChange extends Pick<Target, 'role' | 'values' | 'before'> {
  readonly op: 'add' | 'set' | 'delete' | 'keep';
  readonly passages: readonly Span[];
  /** An offset in its item; null for the whole document. */
  readonly under?: number | null | undefined;
}

/** A review, or the corrections between two reviews. */
export interface Batch {
  readonly changes: readonly LocatedChange[];
  /** For a review: tests for the text that it covers. Facts there are deleted unless they are kept. */
  readonly covers?: (offset: number) => boolean;
}

interface Cited {
  readonly evidence: readonly Span[];
}

export interface Placed<Fact> extends Pick<LocatedChange, 'under'> {
  readonly fact: Fact;
}

export interface FactEditor<Fact> {
  readonly role: FactRole;
  valuesOf(fact: Fact): FactValues;
  /** `replaced` is a fact that was read from about the same text. */
  parse(change: LocatedChange, replaced: Fact | undefined): Fact;
  /** `changed` has only keys of this role. */
  update(fact: Fact, changed: FactValues): Fact;
}

/** From this similarity, of the evidence and of the name, a fact is the one that a change means. */
const minSimilarity = 0.5;

export function editList<Fact extends Cited>(
  facts: readonly Placed<Fact>[],
  { changes, covers }: Batch,
  editor: FactEditor<Fact>,
): Placed<Fact>[] {
  let list = [...facts];
  const kept: Placed<Fact>[] = [];
  for (const change of changes.filter(({ role }) => role === editor.role)) {
    const touched = list.filter(({ fact }) => sharedLength(fact.evidence, change.passages) > 0);
    const match = bestMatch(touched, change, editor);
    const at = match
      ? list.indexOf(match)
      : list.findLastIndex(({ fact }) => startOf(fact.evidence) <= startOf(change.passages)) + 1;
    if (change.op !== 'delete') {
      const edited = {
        fact: editFact(match?.fact, change, editor),
        under: change.op === 'keep' ? change.under : match?.under,
      };
      if (change.op === 'keep') kept.push(edited);
      else list.splice(at, 0, edited);
    }
    list = list.filter((entry) => (change.op === 'add' ? !touched.includes(entry) : entry !== match));
  }
  return [...list.filter(({ fact }) => !covers?.(startOf(fact.evidence))), ...kept];
}

/** A fact that the extraction no longer finds, or finds with other text, is parsed from its anchors. */
function editFact<Fact extends Cited>(match: Fact | undefined, change: LocatedChange, editor: FactEditor<Fact>): Fact {
  const changedIn = (fact: Fact): FactValues => changedValues(editor.valuesOf(fact), change.values);
  if (match && change.op === 'keep' && Object.keys(changedIn(match)).length === 0) return match;
  const isReusable = match && (change.op === 'set' || hasSameEnds(match.evidence, change.passages));
  const fact = isReusable ? match : editor.parse(change, match);
  return editor.update(fact, changedIn(fact));
}

/** Facts can share their evidence, such as two people in one sentence. Their values then decide. */
function bestMatch<Fact extends Cited>(
  candidates: readonly Placed<Fact>[],
  change: LocatedChange,
  editor: FactEditor<Fact>,
): Placed<Fact> | undefined {
  const seen = (change.op === 'keep' ? change.values : change.before) ?? {};
  const scored = candidates.map((candidate) => {
    const { evidence } = candidate.fact;
    const values = editor.valuesOf(candidate.fact);
    const similarity =
      seen.name && values.name
        ? textSimilarity(seen.name, values.name)
        : (2 * sharedLength(evidence, change.passages)) / (lengthOf(evidence) + lengthOf(change.passages));
    return { candidate, similarity, differences: Object.keys(changedValues(values, seen)).length };
  });
  return scored
    .filter(({ similarity }) => similarity >= minSimilarity)
    .sort((a, b) => a.differences - b.differences || b.similarity - a.similarity)[0]?.candidate;
}

export const startOf = (spans: readonly Span[]): number => spans[0]?.start ?? 0;

const lengthOf = (spans: readonly Span[]): number => spans.reduce((sum, { start, end }) => sum + end - start, 0);

export function sharedLength(one: readonly Span[], other: readonly Span[]): number {
  return one.reduce((total, a) => other.reduce((sum, b) => sum + overlap(a, b), total), 0);
}

function hasSameEnds(one: readonly Span[], other: readonly Span[]): boolean {
  return startOf(one) === startOf(other) && one.at(-1)?.end === other.at(-1)?.end;
}
