// Stage: assembles the record and adds its issues, coverage, confidence and grade.

import type { MinutesFacts } from '../../extractors/facts/facts.ts';
import type { Minutes } from '../../extractors/making.ts';
import { validate as validateFacts } from '../../extractors/validation/validate.ts';
import { type PureStage, pure } from './stage.ts';
import { labelOf } from './versions.ts';

export const validate: PureStage<MinutesFacts, Minutes> = pure(
  labelOf('validate'),
  (facts, original, { build, calibration }) => validateFacts(facts, original, build, calibration),
);
