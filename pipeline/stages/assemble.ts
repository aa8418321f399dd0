// Stage: merges the annotations of all sources and builds the facts.
import { assemble as assembleFacts } from '#extractors/assemble/assemble.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import type { AppliedProfile } from '#schemas/record.ts';
import type { AnnotatedMeeting } from './annotate.ts';
import { profileHash } from './profiles/offer.ts';
import { type PureStage, pure } from './stage.ts';

export interface Assembled {
  readonly facts: MinutesFacts;
  readonly profile?: AppliedProfile;
}

export const assemble: PureStage<AnnotatedMeeting, Assembled> = pure(
  labelOf('assemble'),
  ({ annotated, selection }) => {
    const facts = assembleFacts(annotated);
    if (selection === null) return { facts };
    const { profile, similarity } = selection;
    return { facts, profile: { name: profile.name, hash: profileHash(profile), similarity } };
  },
);
