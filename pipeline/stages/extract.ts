// Stage: runs the rules, which propose the meeting, attendance, decisions, votes and attachments.
import type { Annotated } from '#extractors/assemble/draft.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { applyRules } from '#extractors/rules/rules.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import { type PureStage, pure } from './stage.ts';

export const extract: PureStage<Segmented, Annotated> = pure(labelOf('extract'), (segmented) => applyRules(segmented));
