// Detects numbered points of a decision or recommendation, which are not sub-items.
//
//   89. District plan
//       Decision
//       Ad 1: Recommended.        ← counts from 1 below the label, by a word of its own, without style
//       Ad 2: Postponed.
//   III. The industrial estate
//       PRIMERO. Aprobar la prórroga   ← in words, without style, where the headings have other numbers
//   D2021-7 The works of next year
//       DECIDES:
//       1. To join the group of buyers ← counts from 1 right below the label, bold as the label may be
import type { Candidate } from '../headings/heading.ts';

/** Returns the points among the candidates between top-level headings. */
export function pointsOf(
  top: readonly Candidate[],
  inside: readonly Candidate[],
  decisive: readonly number[],
): Set<Candidate> {
  const points = new Set<Candidate>();
  let label = -1;
  let next = 1;
  for (const candidate of inside) {
    if (isSpelledPlainly(candidate) && top.every(({ mark }) => mark?.numeral !== 'ordinal')) points.add(candidate);
    const parent = top.findLast(({ at }) => at < candidate.at);
    const above = decisive.findLast((at) => at <= candidate.at && at > (parent?.at ?? Infinity));
    if (above === undefined) continue;
    if (above !== label) [label, next] = [above, 1];
    const isNext = next > 1 || candidate.at === above + 1;
    if (!isWordedPlainly(candidate, parent) && !(isNext && isCountedPlainly(candidate, parent))) continue;
    if (candidate.mark?.value[0] !== next) continue;
    points.add(candidate);
    next++;
  }
  return points;
}

function isSpelledPlainly({ style, mark }: Candidate): boolean {
  return mark?.numeral === 'ordinal' && !(style.bold || style.underlined || style.caps);
}

/** Unstyled, with an item keyword that the parent heading does not use. */
function isWordedPlainly({ style, mark }: Candidate, parent: Candidate | undefined): boolean {
  const worded = mark !== null && mark.word !== '' && mark.word !== parent?.mark?.word;
  return worded && !(style.bold || style.underlined || style.caps);
}

/** A plain or bold number of a different kind from the parent heading's. */
function isCountedPlainly({ style, mark }: Candidate, parent: Candidate | undefined): boolean {
  const counted = mark?.numeral === 'arabic' && mark.word === '' && mark.value.length === 1;
  const isOtherKind = parent?.mark?.numeral !== 'arabic' || parent.mark.word !== '';
  return counted && isOtherKind && !(style.underlined || style.caps);
}
