// Stage: applies the stored inputs, which are model answers, metadata, corrections and clearances.
// They refer to facts, so each kind is applied to a draft that is assembled from the annotations before it.

import { annotateFound, annotateInputs } from '#extractors/annotators/annotators.ts';
import type { Taught } from '#extractors/annotators/model/apply.ts';
import { fingerprintOf } from '#extractors/annotators/profile/template/fingerprint.ts';
import { isExampleOf } from '#extractors/annotators/profile/template/template.ts';
import { withVolumeDate } from '#extractors/annotators/volume-date.ts';
import type { AnnotatedMeeting } from './annotate.ts';
import type { Carried, Context, UnlabelledStage } from './stage.ts';

export const amend: UnlabelledStage<Carried<AnnotatedMeeting>, Carried<AnnotatedMeeting>> = {
  run({ original, content }, { meeting, onAnnotated }) {
    const { found, range } = content;
    const annotated = annotateInputs(content.annotated, meeting?.inputs ?? [], range, taughtBy(content, meeting));
    onAnnotated?.(found, annotated);
    return { original, content: { ...content, annotated } };
  },
};

/** A profile repeats the model answers that it was learned from, so the tagger alone has to check those. */
function taughtBy({ found, selection }: AnnotatedMeeting, meeting: Context['meeting']): Taught | undefined {
  if (!selection || !meeting?.inputs.some(({ kind }) => kind === 'model')) return undefined;
  const { profile } = selection;
  const { learned, template } = profile;
  if (!learned || !template || !isExampleOf(fingerprintOf(found.rules.segmented.layout), template)) return undefined;
  return { profile, tagged: withVolumeDate(annotateFound(found), meeting.date) };
}
