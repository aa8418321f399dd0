// Stage: assembles the record and adds its issues, coverage, confidence and grade.

import type { Minutes } from '../../extractors/making.ts';
import { validate as validateFacts } from '../../extractors/validation/validate.ts';
import type { Annotated } from './annotate.ts';
import { type PureStage, pure } from './stage.ts';
import { labelOf } from './versions.ts';

export const validate: PureStage<Annotated, Minutes> = pure(
  labelOf('validate'),
  ({ facts, profile }, original, { build, calibration, meeting }) =>
    validateFacts(facts, original, { ...build, profile, meeting }, calibration),
);
