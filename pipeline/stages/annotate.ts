// Stage: applies the profile of the meeting's template and its stored inputs to the facts of the rules.

import type { MinutesFacts } from '../../extractors/facts/facts.ts';
import { applyCorrections } from '../../extractors/sources/corrections/apply.ts';
import { applyMetadata } from '../../extractors/sources/metadata/apply.ts';
import { applyModel } from '../../extractors/sources/model/apply.ts';
import { applyProfile } from '../../extractors/sources/profile/apply.ts';
import { selectProfile } from '../../extractors/sources/profile/template/selection.ts';
import type { DocumentInput, MeetingRange } from '../../schemas/input.ts';
import type { AppliedProfile } from '../../schemas/record.ts';
import { assignProfile } from '../profiles/assignment.ts';
import { profileHash } from '../profiles/offer.ts';
import type { Carried, Stage } from './stage.ts';
import { labelOf } from './versions.ts';

export interface Annotated {
  readonly facts: MinutesFacts;
  readonly profile?: AppliedProfile;
}

export const annotate: Stage<Carried<MinutesFacts>, Carried<Annotated>> = {
  ...labelOf('annotate'),
  async run({ original, content: rules }, { store, build, offer, meeting, askModel, signal }) {
    const { layout } = rules.segmented;
    const document = { id: meeting?.id ?? original.sha256, fileId: original.sha256 };
    const selection = offer
      ? selectProfile(layout, offer.profiles, offer)
      : await assignProfile(store, document, build.version, layout.text);
    const inputs = meeting?.inputs ?? [];
    const profiled = selection === null ? rules : applyProfile(rules, selection.profile);
    const factsWith = (all: readonly DocumentInput[]): MinutesFacts =>
      all.length === 0 ? profiled : applyInputs({ ...profiled, rules }, all, meeting?.range ?? null);
    const answer = await askModel?.(factsWith(inputs), signal);
    const facts = factsWith(answer ? [...inputs, { ...answer, number: inputs.length + 1 }] : inputs);
    if (selection === null) return { original, content: { facts } };
    const { profile, similarity } = selection;
    return { original, content: { facts, profile: { name: profile.name, hash: profileHash(profile), similarity } } };
  },
};

/** `range` is null unless the meeting is part of a volume. */
type InputSource = (facts: MinutesFacts, inputs: readonly DocumentInput[], range: MeetingRange | null) => MinutesFacts;

/** In rising order of precedence. Each picks the inputs of its kind. */
const inputSources: readonly InputSource[] = [applyModel, applyMetadata, applyCorrections];

/** A source that changes the outline extracts new facts, so what earlier sources attached is carried over. */
const applyInputs: InputSource = (start, inputs, range) => {
  let facts = start;
  for (const apply of inputSources) facts = Object.assign({}, facts, apply(facts, inputs, range));
  return facts;
};
