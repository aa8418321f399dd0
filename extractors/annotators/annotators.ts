// The sources above the rules, in rising order of precedence. Those that edit facts see a draft of the lower ones.

import type { DocumentInput, MeetingRange } from '#schemas/edits/input.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import type { Annotation } from '../annotations/annotation.ts';
import { isDetail } from '../annotations/details.ts';
import { barredBy, type Region } from '../annotations/regions.ts';
import { hull } from '../annotations/spans.ts';
import { assemble } from '../assemble/assemble.ts';
import type { Annotated, Draft } from '../assemble/draft.ts';
import type { Reading } from '../assemble/facts.ts';
import { withFinalOutcomes } from '../resolve/decisions/final.ts';
import { unwaived } from '../resolve/regions/admission.ts';
import { regionsOf } from '../resolve/regions/regions.ts';
import { missedFacts } from '../resolve/resolve.ts';
import type { Candidate } from '../tagger/decode/candidates.ts';
import { accepted } from '../tagger/decode/choice.ts';
import { attributes } from '../tagger/labels.ts';
import { withAgreeingFacts } from '../validation/cross-checks/corrections.ts';
import { withCorrections } from './corrections/apply.ts';
import { withPublication } from './corrections/publication.ts';
import { withoutHandwriting } from './handwriting.ts';
import { withMetadata } from './metadata/apply.ts';
import { type Taught, withModel } from './model/apply.ts';
import { withOutcomes } from './outcomes/outcomes.ts';
import { withProfile } from './profile/apply.ts';
import { waivedIn } from './profile/residual/targets.ts';
import { withStated } from './stated.ts';
import { withTagged } from './tagger.ts';

/** What is found without a profile's lists or stored inputs. */
export interface Found {
  readonly rules: Annotated;
  /** What the rules find without the labelled histories, and the map of that reading. Absent if there are none. */
  readonly ownRules?: Annotated;
  readonly regions?: readonly Region[];
  readonly tagged: readonly Annotation[];
  /** All that the tagger considered, whether or not it was accepted. */
  readonly candidates: readonly Candidate[];
  /** The same under the weights of the document's profile, if it has any. */
  readonly adapted?: readonly Candidate[] | undefined;
}

/** `inputs` are not applied. They only keep the corrected facts on pages of handwriting. */
export function annotateFound(
  found: Found,
  profile?: Profile,
  inputs: readonly DocumentInput[] = [],
  range: MeetingRange | null = null,
): Annotated {
  const all = profile ? withProfile(found, profile) : withTagged(found.ownRules ?? found.rules, found.tagged);
  const waived = profile && waivedIn(profile);
  const annotated = withoutHandwriting(withFinalOutcomes(all, all.annotations, waived), inputs, range);
  const tagging = found.adapted ? { rules: found.rules, candidates: found.adapted } : found;
  const missed = found.tagged.length > 0 && { missed: missedFacts(tagging) };
  const regions = unwaived(regionsOf(tagging), waived);
  const details = found.tagged.length > 0 && {
    details: found.candidates.filter(isDetail),
    proposals: accepted(tagging, 'operative').flatMap((each) =>
      barredBy(regions, 'operative', each) ? [] : hull([each]),
    ),
    readings: tagging.candidates.filter(({ role }) => role === 'decision').map(readingOf),
  };
  const notes = { ...annotated.notes, ...missed, ...details, regions };
  return withAgreeingFacts(withOutcomes(withStated({ ...annotated, notes })));
}

function readingOf({ start, end, touched, values }: Candidate): Reading {
  const outcomes = attributes.outcome.values.map((outcome, i) => [outcome, values.outcome?.[i] ?? 0] as const);
  return { start, end, touched, outcomes };
}

/** `range` is null unless the meeting is part of a volume. */
type InputSource = (draft: Draft, inputs: readonly DocumentInput[], range: MeetingRange | null) => Annotated;

/** Each picks the inputs of its kind. */
const inputSources: readonly InputSource[] = [withMetadata, withCorrections, withPublication];

export function annotateInputs(
  found: Annotated,
  inputs: readonly DocumentInput[],
  range: MeetingRange | null,
  taught?: Taught,
): Annotated {
  if (inputs.length === 0) return found;
  const answered = withAgreeingFacts(withModel(assemble(found), inputs, taught));
  return inputSources.reduce((lower, add) => add(assemble(lower), inputs, range), answered);
}
