// Stage: merges the annotations of all sources and builds the facts.
import { assemble as assembleFacts } from '../../extractors/assemble/assemble.ts';
import type { MinutesFacts } from '../../extractors/assemble/facts.ts';
import type { AnnotatedMeeting } from './annotate.ts';
import { type PureStage, pure } from './stage.ts';
import { labelOf } from './versions.ts';

export interface Assembled extends Pick<AnnotatedMeeting, 'profile'> {
  readonly facts: MinutesFacts;
}

export const assemble: PureStage<AnnotatedMeeting, Assembled> = pure(labelOf('assemble'), ({ annotated, ...rest }) => ({
  ...rest,
  facts: assembleFacts(annotated),
}));
