// Stage: adds the annotations of the tagger, the template's profile and the stored inputs to those of the rules.

import { assemble } from '../../extractors/assemble/assemble.ts';
import type { Annotated } from '../../extractors/assemble/draft.ts';
import { selectProfile } from '../../extractors/sources/profile/template/selection.ts';
import { annotateFound, annotateInputs, type Found } from '../../extractors/sources/sources.ts';
import type { DocumentInput } from '../../schemas/input.ts';
import type { AppliedProfile } from '../../schemas/record.ts';
import { assignProfile } from '../profiles/assignment.ts';
import { profileHash } from '../profiles/offer.ts';
import type { Carried, Stage } from './stage.ts';
import { labelOf } from './versions.ts';

export interface AnnotatedMeeting {
  readonly annotated: Annotated;
  readonly profile?: AppliedProfile;
}

export const annotate: Stage<Carried<Found>, Carried<AnnotatedMeeting>> = {
  ...labelOf('annotate'),
  async run({ original, content: found }, { store, build, offer, meeting, askModel, onAnnotated, signal }) {
    const { segmented } = found.rules;
    const document = { id: meeting?.id ?? original.sha256, fileId: original.sha256 };
    const selection = offer
      ? selectProfile(segmented.layout, offer.profiles, offer)
      : await assignProfile(store, document, build.version, segmented.layout.text);
    const inputs = meeting?.inputs ?? [];
    const profiled = annotateFound(found, selection?.profile);
    const annotatedWith = (all: readonly DocumentInput[]): Annotated =>
      annotateInputs(profiled, all, meeting?.range ?? null);
    const answer = await askModel?.(assemble(annotatedWith(inputs)), segmented, signal);
    const annotated = annotatedWith(answer ? [...inputs, { ...answer, number: inputs.length + 1 }] : inputs);
    onAnnotated?.(found, annotated);
    if (selection === null) return { original, content: { annotated } };
    const { profile, similarity } = selection;
    const applied = { name: profile.name, hash: profileHash(profile), similarity };
    return { original, content: { annotated, profile: applied } };
  },
};
