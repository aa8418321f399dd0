// Stage: adds the annotations of the tagger, the template's profile and the stored inputs to those of the rules.

import type { Annotated } from '../../extractors/assemble/draft.ts';
import { fingerprintOf } from '../../extractors/sources/profile/template/fingerprint.ts';
import { isExampleOf } from '../../extractors/sources/profile/template/template.ts';
import { annotateFound, annotateInputs } from '../../extractors/sources/sources.ts';
import { withVolumeDate } from '../../extractors/sources/volume-date.ts';
import type { AppliedProfile } from '../../schemas/record.ts';
import { profileHash } from '../profiles/offer.ts';
import type { Carried, Stage } from './stage.ts';
import type { Tagged } from './tag.ts';
import { labelOf } from './versions.ts';

export interface AnnotatedMeeting {
  readonly annotated: Annotated;
  readonly profile?: AppliedProfile;
}

export const annotate: Stage<Carried<Tagged>, Carried<AnnotatedMeeting>> = {
  ...labelOf('annotate'),
  run({ original, content: { found, selection } }, { meeting, onAnnotated }) {
    const { segmented } = found.rules;
    const inputs = meeting?.inputs ?? [];
    // Pages that were cut from a volume beforehand bring their range along. Masks in its other meetings are not lost.
    const range = meeting?.range ?? segmented.layout.info.slice ?? null;
    const profiled = withVolumeDate(annotateFound(found, selection?.profile, inputs, range), meeting?.date);
    // A profile repeats the answers that it was learned from, so it cannot check them.
    const { template, learned } = selection?.profile ?? {};
    const isAnswered = inputs.some(({ kind }) => kind === 'model');
    const isExample = isAnswered && learned && template && isExampleOf(fingerprintOf(segmented.layout), template);
    const taught =
      isExample && selection
        ? { profile: selection.profile, tagged: withVolumeDate(annotateFound(found), meeting?.date) }
        : undefined;
    const annotated = annotateInputs(profiled, inputs, range, taught);
    onAnnotated?.(found, annotated);
    if (selection === null) return { original, content: { annotated } };
    const { profile, similarity } = selection;
    const applied = { name: profile.name, hash: profileHash(profile), similarity };
    return { original, content: { annotated, profile: applied } };
  },
};
