// Holds every role to the map of regions: its candidates before it is resolved, and its facts afterwards.
import { type FactAnnotation, passagesOf } from '#extractors/annotations/annotation.ts';
import { barredBy, bars, type Region, type RegionKind } from '#extractors/annotations/regions.ts';
import { hull, united } from '#extractors/annotations/spans.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import type { RuleFinding } from '#extractors/tagger/verdicts.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { outside, overlaps, type Span } from '#extractors/text/span.ts';
import { constrained, type Resolved } from '../constraints.ts';
import { regionsOf } from './regions.ts';

/** The key by which a profile lets decisions and their votes stand in the history of a case. */
export const historyConvention = 'earlierMeetingIsNotThis';

/** The keys by which a profile waives each kind of region. Stored profiles name them, so they cannot change. */
const waivers: Partial<Record<RegionKind, readonly string[]>> = {
  history: [historyConvention],
  quotation: [historyConvention],
  correction: [historyConvention],
  report: [historyConvention, 'reportIsNotDecided'],
};

/** The regions that report decisions of others, and whose edges are exact. */
const foreign: readonly RegionKind[] = ['history', 'correction', 'report'];

export function unwaived(regions: readonly Region[], waived: readonly string[] = []): readonly Region[] {
  return waived.length > 0
    ? regions.filter(({ kind }) => !waivers[kind]?.some((key) => waived.includes(key)))
    : regions;
}

/** With its regions, and only the candidates that they admit. */
export function withRegions(given: Tagging): Tagging {
  const tagging = { ...given, regions: regionsOf(given) };
  const histories = unwaived(tagging.regions, given.waived).filter(({ kind }) => foreign.includes(kind));
  // Candidates that share a verdict must still share one.
  const own = memoised((verdict: RuleFinding) => ownVerdict(verdict, histories));
  const candidates = given.candidates.flatMap((candidate) => {
    const verdict = candidate.verdict && own(candidate.verdict);
    const each =
      verdict === candidate.verdict
        ? candidate
        : { ...candidate, verdict, agreement: verdict ? candidate.agreement : 0 };
    const parts = admittedParts(each.role, [each], tagging);
    return parts ? parts.slice(0, 1).map((part) => ({ ...each, ...part })) : each;
  });
  return { ...tagging, candidates };
}

/** The rules may have missed a history, and taken an outcome, a count or a linked fact from it. */
function ownVerdict(verdict: RuleFinding, histories: readonly Span[]): RuleFinding | undefined {
  if (!verdict.related) return verdict;
  const isEarlier = (span: Span): boolean => histories.some((history) => overlaps(history, span));
  const words = verdict.annotation.role === 'decision' && verdict.annotation.outcomeWords;
  if ((words ? [words] : verdict.passages).some(isEarlier)) return undefined;
  if (!verdict.related.some(isEarlier)) return verdict;
  return { ...verdict, related: verdict.related.filter((span) => !isEarlier(span)) };
}

/** Constraints also add and extend facts. */
export function admitted<A extends FactAnnotation>({ facts, dropped }: Resolved<A>, tagging: Tagging): Resolved<A> {
  const kept = constrained<A, Tagging>(facts, { regionAdmits }, tagging);
  return { facts: kept.facts, dropped: [...dropped, ...kept.dropped] };
}

export function regionAdmits<A extends FactAnnotation>(facts: readonly A[], tagging: Tagging): A[] {
  return facts.flatMap((each) => {
    if (each.role === 'heading' && each.isListed) return [each];
    const passages = admittedParts(each.role, passagesOf(each), tagging);
    if (!passages) return [each];
    return passages.length > 0 ? [{ ...each, ...hull(passages), passages }] : [];
  });
}

/** Undefined if all is admitted. A passage that runs into the decisions of others, a footer or a note is cut there. */
function admittedParts(
  role: string,
  spans: readonly Span[],
  { regions = [], waived, rules }: Tagging,
): Span[] | undefined {
  const binding = ['attendee', 'heading'].includes(role) ? regions : unwaived(regions, waived);
  const near = binding.filter((region) => spans.some((span) => overlaps(region, span)));
  const isPassage = ['decision', 'vote', 'operative'].includes(role);
  const cuts = near.filter(
    (region) => isPassage && bars(region, role) && [...foreign, 'ending', 'footer', 'note'].includes(region.kind),
  );
  const rest = spans.flatMap((span) => outside(span, united(cuts), rules.segmented.layout.text));
  // Without the verdict of others, the rest may only name the matter.
  const needsVerdict = role === 'decision' && cuts.some(({ kind }) => kind === 'report');
  const parts = needsVerdict ? rest.filter((part) => outcomeIn(rules.segmented, [part])) : rest;
  if (
    barredBy(
      near.filter((region) => !cuts.includes(region)),
      role,
      hull(parts),
    )
  )
    return [];
  return cuts.length > 0 ? parts : undefined;
}
