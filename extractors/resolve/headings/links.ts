// Drops the headings that are links to an item's papers.
import type { HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import { overlapIndex } from '#extractors/annotations/spans.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { linkedFilesIn } from '#extractors/parse/attachments/linked-files.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import type { Reading } from '../constraints.ts';

type Heading = Reading<HeadingAnnotation>;

/** "• Quotation for the crane": a title may link to its report too, but then it is numbered or bold like the others. */
export function linkedFileIsNoItem(
  headings: readonly Heading[],
  { rules: { segmented } }: Tagging,
): readonly Heading[] {
  const linksAt = overlapIndex(linkedFilesIn(segmented));
  const isMarked = (heading: Heading): boolean =>
    Boolean(heading.number) || linesIn(segmented.layout, heading).some(({ bold }) => bold);
  const others = headings.filter((each) => linksAt(each).length === 0 || isMarked(each));
  return 2 * others.filter(isMarked).length > others.length ? others : headings;
}
