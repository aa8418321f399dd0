// Applies the constraints of a role in order, and notes which of them added, changed or dropped each reading.
import type { Annotation, FactAnnotation } from '../annotations/annotation.ts';
import { byStart, overlapIndex } from '../annotations/spans.ts';
import type { Candidate } from '../tagger/decode/candidates.ts';

/** A fact as it is read so far, with the candidate that it comes from, if any. */
export type Reading<A extends FactAnnotation> = A & {
  readonly candidate?: Candidate | undefined;
  /** Drops it. Only needed to report a `contradiction` as well; otherwise a constraint just leaves it out. */
  readonly isDropped?: boolean;
};

/** It must return the same object for a reading that it does not change. */
type Constraint<A extends FactAnnotation, Context> = (
  readings: readonly Reading<A>[],
  context: Context,
) => readonly Reading<A>[];

/** By name, in the order in which they are applied. */
export type Constraints<A extends FactAnnotation, Context> = Readonly<Record<string, Constraint<A, Context>>>;

export interface Resolved<A extends FactAnnotation> {
  /** In printed order. */
  readonly facts: readonly A[];
  /** They overrule nothing, and only say why a reading gave no fact. */
  readonly dropped: readonly Annotation[];
}

/**
 * A later constraint overrules an earlier one. `--explain` shows their keys, and stored profiles waive them by key.
 * `readings` are the facts with their candidates.
 */
export function constrained<A extends FactAnnotation, Context>(
  proposed: readonly Reading<A>[],
  constraints: Constraints<A, Context>,
  context: Context,
  waived: readonly string[] = [],
): Resolved<A> & { readonly readings: readonly Reading<A>[] } {
  const dropped: Annotation[] = [];
  let readings = proposed;
  for (const [name, constraint] of Object.entries(constraints)) {
    if (waived.includes(name)) continue;
    const after = constraint(readings, context).toSorted(byStart);
    if (after.length === readings.length && after.every((each, i) => each === readings[i] && !each.isDropped)) continue;
    const [before, afterAt] = [new Set(readings), overlapIndex(after)];
    const lost = [...readings.filter((each) => afterAt(each).length === 0), ...after.filter((each) => each.isDropped)];
    for (const { start, end, source, confidence, role, contradiction, isDropped } of lost) {
      const reason = { constraints: [name], ...(isDropped && { contradiction }) };
      dropped.push({ start, end, source, confidence, role: 'not-fact', rejects: role, replaces: [], ...reason });
    }
    readings = after
      .filter((each) => !each.isDropped)
      .map((each) => (before.has(each) ? each : { ...each, constraints: [...(each.constraints ?? []), name] }));
  }
  return {
    readings,
    facts: readings.map(({ candidate: _, ...fact }) => fact as unknown as A),
    dropped,
  };
}
