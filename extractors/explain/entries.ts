// Lists the candidates of every source for one meeting, and what became of each.
import { isConfirmed } from '#schemas/confirmation.ts';
import {
  type Annotation,
  annotationSources,
  type ClosedAnnotation,
  type FactAnnotation,
  type Source,
  voteParts,
} from '../annotations/annotation.ts';
import { merge } from '../annotations/merge.ts';
import { barredBy } from '../annotations/regions.ts';
import { hull, overlap, overlapIndex } from '../annotations/spans.ts';
import type { Found } from '../annotators/annotators.ts';
import { assemble } from '../assemble/assemble.ts';
import type { Sum } from '../assemble/details/amounts/states.ts';
import type { Annotated, Draft } from '../assemble/draft.ts';
import type { Candidate } from '../tagger/decode/candidates.ts';
import { isAccepted } from '../tagger/decode/choice.ts';
import type { Role } from '../tagger/labels.ts';
import type { Span } from '../text/span.ts';

/** `rejected`: below the tagger's threshold. `unused`: passed it or the merge, but gave no fact, such as a repeated name. */
export type Status = 'stands' | `overruled by ${Source}` | 'rejected' | 'unused';

export interface Entry extends Span {
  readonly role: Role;
  readonly source: Source;
  readonly score: number;
  readonly status: Status;
  readonly annotation?: FactAnnotation | ClosedAnnotation | undefined;
  readonly candidate?: Candidate | undefined;
  readonly sum?: Sum;
  /** Those that decided what became of it. */
  readonly constraints?: readonly string[] | undefined;
}

/** Accepted candidates of these roles become attributes of a heading or vote. */
const partRoles: ReadonlySet<Role> = new Set(['itemNumber', ...voteParts]);

export function entriesOf({ candidates }: Pick<Found, 'candidates'>, annotated: Annotated): Entry[] {
  const draft = assemble(annotated);
  const facts = new Set<Annotation>(draft.origins.values());
  const claims = annotated.annotations.filter((each) => each.role !== 'not-fact');
  const roles = new Set([...claims, ...candidates].map(({ role }) => role)).add('amount');
  return [...roles].flatMap((role) => {
    const own = claims.filter((each) => each.role === role);
    const ownCandidates = candidates.filter((each) => each.role === role);
    const overruled = overrulingSources(annotated.annotations, own);
    const candidatesAt = overlapIndex(ownCandidates);
    const entries = own.map((annotation): Entry => {
      const { start, end, source, confidence: score } = annotation;
      const by = overruled.get(annotation);
      const status: Status = by
        ? `overruled by ${by}`
        : role === 'closed' || facts.has(annotation)
          ? 'stands'
          : 'unused';
      const near = source === 'tagger' ? candidatesAt(annotation) : [];
      const [candidate] = near.toSorted((a, b) => overlap(b, annotation) - overlap(a, annotation));
      return { role, start, end, source, score, status, annotation, candidate, constraints: annotation.constraints };
    });
    if (role === 'amount') entries.push(...sumEntries(draft, candidatesAt));
    const droppedAt = overlapIndex(
      annotated.annotations.filter((each) => each.role === 'not-fact' && each.rejects === role && each.constraints),
    );
    const reasonFor = (span: Span): readonly string[] | undefined =>
      barredBy(annotated.notes.regions ?? [], role, span) ? ['regionAdmits'] : droppedAt(span).at(-1)?.constraints;
    const others = withoutAnnotation(ownCandidates, entries);
    return [...entries, ...others.map((each) => ({ ...each, constraints: reasonFor(each) }))];
  });
}

function sumEntries({ items, sums }: Draft, candidatesAt: (span: Span) => readonly Candidate[]): Entry[] {
  const amounts = items.flatMap((item) => [...item.decisions, item].flatMap(({ amounts = [] }) => amounts));
  const amountsAt = overlapIndex(amounts.map(({ evidence = [], confirmed }) => ({ ...hull(evidence), confirmed })));
  return sums.map((sum): Entry => {
    const { start, end, isGiven, tagged, confidence: score, reason } = sum;
    const [amount] = amountsAt(sum);
    const status = !amount ? 'unused' : isConfirmed(amount) ? 'overruled by correction' : 'stands';
    const source = isGiven ? 'model' : tagged ? 'tagger' : 'rules';
    return {
      role: 'amount',
      start,
      end,
      source,
      score,
      status,
      sum,
      candidate: candidatesAt(sum)[0],
      constraints: [reason],
    };
  });
}

/** Merges again with one more source at a time. The first that leaves an annotation out has overruled it. */
function overrulingSources(
  all: readonly Annotation[],
  own: readonly (FactAnnotation | ClosedAnnotation)[],
): Map<Annotation, Source> {
  const overruled = new Map<Annotation, Source>();
  const role = own[0]?.role;
  if (role === undefined || role === 'closed') return overruled;
  const included = new Set<Source>();
  for (const source of annotationSources.toReversed()) {
    if (!all.some((each) => each.source === source)) continue;
    included.add(source);
    const soFar = all.filter((each) => included.has(each.source));
    const standing = new Set<Annotation>(merge(soFar, role));
    for (const each of own)
      if (included.has(each.source) && !standing.has(each) && !overruled.has(each)) overruled.set(each, source);
  }
  return overruled;
}

function withoutAnnotation(candidates: readonly Candidate[], entries: readonly Entry[]): Entry[] {
  const listed = new Set(entries.map(({ candidate }) => candidate));
  const taggedAt = overlapIndex(entries.filter(({ source }) => source === 'tagger'));
  const isPart = (each: Candidate): boolean =>
    isAccepted(each) && (partRoles.has(each.role) || taggedAt(each).length > 0);
  return candidates
    .filter((each) => !listed.has(each) && !isPart(each))
    .map((candidate) => {
      const { role, start, end, probability: score } = candidate;
      return {
        role,
        start,
        end,
        source: 'tagger',
        score,
        status: isAccepted(candidate) ? 'unused' : 'rejected',
        candidate,
      };
    });
}
