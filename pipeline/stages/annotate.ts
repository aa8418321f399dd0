// Stage: adds the annotations of the tagger and of the template's profile to those of the rules.

import { annotateFound } from '#extractors/annotators/annotators.ts';
import { withVolumeDate } from '#extractors/annotators/volume-date.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import type { ResolvedMeeting } from './resolve.ts';
import { type PureStage, pure } from './stage.ts';

export interface AnnotatedMeeting extends ResolvedMeeting {
  readonly annotated: Annotated;
  /** Null unless the meeting is part of a volume. */
  readonly range: MeetingRange | null;
}

export const annotate: PureStage<ResolvedMeeting, AnnotatedMeeting> = pure(
  labelOf('annotate'),
  ({ found, selection }, _original, { meeting }) => {
    // Pages that were cut from a volume beforehand keep their range, so a mask in another meeting is not reported as lost.
    const range = meeting?.range ?? found.rules.segmented.layout.info.slice ?? null;
    const annotated = withVolumeDate(annotateFound(found, selection?.profile, meeting?.inputs, range), meeting?.date);
    return { found, selection, annotated, range };
  },
);
