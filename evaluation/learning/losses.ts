// Training samples for the four kinds of model, each with its negative log-likelihood.
import { marginalsOf, type UnitRange } from '../../extractors/sources/profile/models/chain.ts';
import { type Candidate, type Row, softmax } from '../../extractors/sources/profile/models/linear.ts';

export interface Sample {
  readonly rows: readonly Row[];
  /** The parsers get it right. A model that has only such samples is not needed. */
  readonly redundant?: boolean;
  /** Scores and gradient have one entry per row and output. */
  loss(scores: readonly number[][], outputs: readonly string[]): { value: number; gradient: number[][] };
}

export function binarySample(row: Row, isFact: boolean): Sample {
  return {
    rows: [row],
    loss([scores = []]) {
      const { value, gradient } = softmaxLoss([...scores, 0], [isFact, !isFact]);
      return { value, gradient: [gradient] };
    },
  };
}

export function labelSample(row: Row, label: string): Sample {
  return {
    rows: [row],
    loss([scores = []], outputs) {
      const correct = outputs.map((output) => output === label);
      const { value, gradient } = softmaxLoss(scores, correct);
      return { value, gradient: [gradient] };
    },
  };
}

/** No sample if none of the options is correct. */
export function choiceSamples<Option extends Candidate>(
  options: readonly Option[],
  isCorrect: (option: Option) => boolean,
): Sample[] {
  const correct = options.map(isCorrect);
  const loss: Sample['loss'] = (scores) => {
    const { value, gradient } = softmaxLoss(
      scores.map(([score = 0]) => score),
      correct,
    );
    return { value, gradient: gradient.map((slope) => [slope]) };
  };
  return correct.includes(true) ? [{ rows: options.map(({ row }) => row), loss }] : [];
}

/** Of two ranges that share a unit, the earlier one keeps it. */
export function chainSample(rows: readonly Row[], ranges: readonly UnitRange[]): Sample {
  const owners = rows.map((): UnitRange | undefined => undefined);
  for (const range of ranges.toSorted((a, b) => b.first - a.first)) owners.fill(range, range.first, range.last + 1);
  const observed = owners.map((owner, i) => {
    const [before, after] = [owners[i - 1], owners[i + 1]];
    return [
      owner,
      owner && owner !== before,
      owner && owner === before,
      owner && owner !== after,
      before && owner !== before,
    ];
  });
  return {
    rows,
    loss(scores) {
      const { logTotal, probabilities } = marginalsOf(scores);
      let value = logTotal;
      for (const [i, row] of probabilities.entries())
        for (let output = 0; output < row.length; output++) {
          if (!observed[i]?.[output]) continue;
          value -= scores[i]?.[output] ?? 0;
          row[output] = (row[output] ?? 0) - 1;
        }
      // Only scores so large that they are clipped give a negative loss.
      return { value: value < -1e-6 ? Infinity : value, gradient: probabilities };
    },
  };
}

function softmaxLoss(scores: readonly number[], correct: readonly boolean[]): { value: number; gradient: number[] } {
  const probabilities = softmax(scores);
  const mass = probabilities.reduce((sum, p, i) => (correct[i] ? sum + p : sum), Number.MIN_VALUE);
  return { value: -Math.log(mass), gradient: probabilities.map((p, i) => (correct[i] ? p - p / mass : p)) };
}
