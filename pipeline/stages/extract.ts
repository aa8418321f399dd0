// Stage: runs the rules, which propose the meeting, attendance, decisions, votes and attachments.
import type { Annotated } from '../../extractors/assemble/draft.ts';
import type { Segmented } from '../../extractors/segment/model.ts';
import { applyRules } from '../../extractors/sources/rules/rules.ts';
import { type PureStage, pure } from './stage.ts';
import { labelOf } from './versions.ts';

export const extract: PureStage<Segmented, Annotated> = pure(labelOf('extract'), (segmented) => applyRules(segmented));
