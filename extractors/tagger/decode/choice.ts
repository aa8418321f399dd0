// Accepts or rejects the candidates of a role.

import type { HeadingAnnotation, SourcedSpan } from '#extractors/annotations/annotation.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import type { Region } from '#extractors/annotations/regions.ts';
import { byStart } from '#extractors/annotations/spans.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Role } from '../labels.ts';
import type { RuleFinding } from '../verdicts.ts';
import type { Candidate } from './candidates.ts';
import { decoding, thresholds } from './settings.ts';

/** What the tagger made of one meeting. */
export interface Tagging {
  readonly rules: Annotated;
  /** In printed order within each role. */
  readonly candidates: readonly Candidate[];
  /** In printed order. Set once `resolve` has mapped them. */
  readonly regions?: readonly Region[];
  /** A profile has weighted the candidates. It has learned when the rules are right, so none of their verdicts is certain. */
  readonly isAdapted?: boolean;
  /** The constraints on headings and decisions that the profile's examples contradict. */
  readonly waived?: readonly string[];
}

export interface Outlined extends Tagging {
  readonly headings: readonly HeadingAnnotation[];
}

/** Tells the verdicts of the rules that are accepted whatever the network says. */
type Certain = (verdict: RuleFinding) => boolean;

function isChosen(candidate: Candidate, { isAdapted }: Tagging, isCertain?: Certain): boolean {
  const { verdict, agreement } = candidate;
  return (
    isAccepted(candidate) || (!isAdapted && agreement > 0 && verdict !== undefined && isCertain?.(verdict) === true)
  );
}

export function isAccepted({ role, probability }: Candidate): boolean {
  return probability >= decoding[role].minProbability;
}

/** The accepted candidates outside the running headers. An appended document can only be named or closed. */
export function accepted(tagging: Tagging, role: Role, isCertain?: Certain): Candidate[] {
  const { rules, candidates } = tagging;
  const { layout, appendedFrom = layout.bodyEnd } = rules.segmented;
  const limit = role === 'attachment' || role === 'closed' ? layout.bodyEnd : appendedFrom;
  return candidates.filter((each) => each.role === role && each.end <= limit && isChosen(each, tagging, isCertain));
}

/** For a role that is labelled at only one mention: the best mention of each text, with the probability of them all. */
export function acceptedOnce({ rules, candidates }: Tagging, role: Role): Candidate[] {
  const own = candidates.filter((each) => each.role === role).sort((a, b) => b.probability - a.probability);
  return [...Map.groupBy(own, (each) => textKey(sliceOf(rules.segmented.layout.text, each))).values()]
    .flatMap((mentions) => {
      const probability = Math.min(
        1,
        mentions.reduce((sum, each) => sum + each.probability, 0),
      );
      // The rules have the person's entry, which gives the status where a list of members does not.
      const best = (role === 'attendee' && mentions.find(({ agreement }) => agreement > 0)) || mentions[0];
      return best ? [{ ...best, probability }] : [];
    })
    .filter(isAccepted)
    .sort(byStart);
}

/** The verdict of the rules, if it differs from the candidate only in its edges. */
export function sameVerdict({ verdict, agreement }: Candidate): RuleFinding | undefined {
  return agreement >= thresholds.sameVerdict ? verdict : undefined;
}

export function sourced(candidate: Candidate, { start, end }: Span = candidate): SourcedSpan {
  return { start, end, source: 'tagger', confidence: candidate.probability };
}
