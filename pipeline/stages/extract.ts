// Stage: extracts the meeting, attendance, decisions, votes and attachments with their evidence.
import { extractFacts, type MinutesFacts } from '../../extractors/facts/facts.ts';
import type { Segmented } from '../../extractors/segment/model.ts';
import { type PureStage, pure } from './stage.ts';
import { labelOf } from './versions.ts';

export const extract: PureStage<Segmented, MinutesFacts> = pure(labelOf('extract'), extractFacts);
