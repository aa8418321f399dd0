// The losses that a profile minimises. They are those of the tagger's training.
import { type Range, sumsOf } from '#extractors/tagger/decode/crf.ts';

/** Takes a row of scores for each token. Returns the negative log-likelihood, and writes its gradient to `slopes`. */
export type Loss = (scores: Float64Array, slopes: Float64Array) => number;

/** The rows are the scores for starting a span, lying in one and ending one. `ranges` must not overlap. */
export function spanLoss(ranges: readonly Range[]): Loss {
  return (scores, slopes) => {
    const length = scores.length / 3;
    const [start, inside, end] = [new Float64Array(length), new Float64Array(length), new Float64Array(length)];
    for (let i = 0; i < length; i++) {
      start[i] = scores[3 * i] ?? 0;
      inside[i] = scores[3 * i + 1] ?? 0;
      end[i] = scores[3 * i + 2] ?? 0;
    }
    const { before, beforeOpen, after, afterOpen, total } = sumsOf({ start, inside, end });
    let open = 0;
    for (let i = 0; i < length; i++) {
      const starts = Math.exp((before[i] ?? 0) + (start[i] ?? 0) + (afterOpen[i] ?? 0) - total);
      const ends = Math.exp((beforeOpen[i + 1] ?? 0) + (end[i] ?? 0) + (after[i + 1] ?? 0) - total);
      slopes[3 * i] = starts;
      slopes[3 * i + 1] = open + starts;
      slopes[3 * i + 2] = ends;
      open += starts - ends;
    }
    let value = total;
    const observe = (at: number): void => {
      value -= scores[at] ?? 0;
      slopes[at] = (slopes[at] ?? 0) - 1;
    };
    for (const { first, last } of ranges) {
      observe(3 * first);
      for (let i = first; i <= last; i++) observe(3 * i + 1);
      observe(3 * last + 2);
    }
    return value;
  };
}

/** The tokens are one span, whose mean scores choose among `width` values. */
export function valueLoss(right: number, width: number): Loss {
  return (scores, slopes) => {
    const length = scores.length / width;
    const means = new Float64Array(width);
    for (let i = 0; i < scores.length; i++) means[i % width] = (means[i % width] ?? 0) + (scores[i] ?? 0) / length;
    const max = Math.max(...means);
    const total = max + Math.log(means.reduce((sum, mean) => sum + Math.exp(mean - max), 0));
    const errors = means.map((mean, k) => (Math.exp(mean - total) - Number(k === right)) / length);
    for (let i = 0; i < slopes.length; i++) slopes[i] = errors[i % width] ?? 0;
    return total - (means[right] ?? 0);
  };
}
