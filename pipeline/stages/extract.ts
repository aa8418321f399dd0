// Stage: runs the rules, which find the meeting, attendance, decisions, votes and attachments.
import type { Segmented } from '../../extractors/segment/model.ts';
import { extractFacts } from '../../extractors/sources/rules/rules.ts';
import type { Found } from '../../extractors/sources/sources.ts';
import { type PureStage, pure } from './stage.ts';
import { labelOf } from './versions.ts';

export const extract: PureStage<Segmented, Found> = pure(labelOf('extract'), (segmented) => ({
  rules: extractFacts(segmented),
  tagged: [],
}));
