// Excludes the chapters of documents quoted in the minutes from the sub-items.
//
//   12. Rules for the bonus of the staff
//        I. Who is entitled            ← counts from I below one numbered heading
//       II. Amounts
import type { Candidate } from '../headings/heading.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/** Removes such chapters and their content from the candidates between top-level headings. */
export function withoutChapters(top: readonly Candidate[], inside: readonly Candidate[]): readonly Candidate[] {
  const chapters = inside.filter(
    (one) =>
      one.mark?.numeral === 'roman' && one.mark.word === '' && one.mark.close !== ')' && !isInLetter(one, inside),
  );
  if (chapters.length < 2) return inside;
  const parentOf = ({ at }: Candidate) => top.findLast((head) => head.at < at);
  const documents = [...Map.groupBy(chapters, parentOf)].flatMap(([parent, parts]) => {
    const first = parts.findIndex(({ mark }) => mark?.value[0] === 1);
    const isDocument = parent?.mark && first >= 0 && parts[first + 1]?.mark?.value[0] === 2;
    return isDocument ? [{ parent, start: parts[first]?.at ?? 0 }] : [];
  });
  return inside.filter((one) => !documents.some(({ parent, start }) => one.at >= start && parentOf(one) === parent));
}

/** `a. The party` / `i. on 11 June`: a nested list, indented under a lettered entry. */
function isInLetter({ at, style }: Candidate, inside: readonly Candidate[]): boolean {
  const above = inside.findLast((other) => other.at < at && other.mark !== null && other.mark.numeral !== 'roman');
  return above?.mark?.numeral === 'letter' && above.style.indent < style.indent - t.sameIndentPt;
}
