// Limits work that can grow faster than the file. It counts steps, so that a file is refused on every machine or none.

import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export type Spend = (steps: number) => void;

export function openBudget(): Spend {
  let left: number = sourceLimits.markupSteps;
  return (steps) => {
    left -= steps;
    if (left < 0) throw new MinutebookError('limit', 'The markup or its styles are too complex. Save the file as PDF.');
  };
}
