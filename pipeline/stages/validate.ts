// Stage: makes the record and adds its issues, coverage, confidence and grade.

import type { Minutes } from '#extractors/validation/record-build.ts';
import { validate as validateFacts } from '#extractors/validation/validate.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import type { Assembled } from './assemble.ts';
import { type PureStage, pure } from './stage.ts';

export const validate: PureStage<Assembled, Minutes> = pure(
  labelOf('validate'),
  ({ facts, profile }, original, { build, calibration, meeting }) =>
    validateFacts(facts, original, { ...build, profile, meeting }, calibration),
);
