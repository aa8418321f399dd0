// Finds the headings below the start of an appendix whose numbers continue those of the items above it.
//
//   2. Fountain
//   Appendix 1
//   1. Site
//   2. Cost
//   3. Date         ← the next number, but it may be the appendix's third clause
//   3. Swings       ← the next number, and no clause
//   5. Close        ← a higher number
import type { NumberMark } from '#extractors/layout/number-marks.ts';

export interface Numbered {
  readonly mark: NumberMark | null;
}

export interface Continuation<Heading> {
  readonly heading: Heading;
  /** No number is skipped after the last item. */
  readonly isNext: boolean;
  /** Its number also follows that of the heading before it in the appendix. */
  readonly mayBeClause: boolean;
}

/** In printed order. `isPeer` says whether two headings can belong to one series. */
export function continuations<Heading extends Numbered>(
  above: readonly Heading[],
  below: readonly Heading[],
  isPeer: (one: Heading, other: Heading) => boolean,
): Continuation<Heading>[] {
  const stepFrom = (earlier: readonly Heading[], heading: Heading): number =>
    stepBetween(earlier.findLast((each) => each.mark && isPeer(each, heading))?.mark, heading.mark);
  return below.flatMap((heading, i) => {
    const step = stepFrom(above, heading);
    return step > 0 ? { heading, isNext: step === 1, mayBeClause: stepFrom(below.slice(0, i), heading) === 1 } : [];
  });
}

/** By how much the first part that differs rises: 1 from `2` to `3`, from `2.4` to `3` and from `2` to `2.1`. */
function stepBetween(from: NumberMark | null | undefined, to: NumberMark | null): number {
  if (!from || !to) return 0;
  return to.value.map((part, i) => part - (from.value[i] ?? 0)).find((step) => step !== 0) ?? 0;
}
