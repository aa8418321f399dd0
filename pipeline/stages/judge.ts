// Stage: decides for each page whether its text layer can be trusted or needs OCR.
import { type JudgedDocument, judgePages } from '#extractors/judgement/judgement.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { type PureStage, pure } from './stage.ts';

export const judge: PureStage<ReadDocument, JudgedDocument> = pure(labelOf('judge'), judgePages);
