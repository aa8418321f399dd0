// Finds lines above a heading that belong to its item, such as a case number or a closed-session title.
//
//   The report was approved.
//   CLOSED AGENDA
//   1-22-74-11-24              ← number of the case below
//   8. The site of the ambulances
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { bodyNames } from '#extractors/languages/matchers/meeting.ts';
import { type Block, type Layout, sameRow } from '#extractors/layout/model.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import type { Heading } from '../headings/heading.ts';
import { namesSession } from '../headings/item-references.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/** A token of digits, separators and single letters that is not a date: `00.01.00-P35-1-19`, `1-22-74-11-24`. */
const caseNumber =
  /^(?=(?:[^\d]{0,40}\d){4})(?!\d{1,2}[./-]\d{1,2}[./-]\d{2,4}$)[\p{Lu}\d](?:[\p{L}\d]|[./_-](?=[\p{L}\d])){5,40}$/u;

/** Given the headings in printed order, returns where the lines of each begin: its own start, or that of a line above. */
export function leadStarts(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  headings: readonly Heading[],
): readonly number[] {
  const numbered = headings.filter(({ candidate }) => isNumber(layout, layout.blocks[candidate.at - 1])).length;
  const numbersAreAbove = numbered >= t.numbersAboveShare * headings.length;
  return headings.map(({ candidate }) => {
    let start = candidate.heading.start;
    for (const block of layout.blocks.slice(Math.max(0, candidate.at - t.leadBlocks), candidate.at).toReversed()) {
      const leads =
        (numbersAreAbove && isNumber(layout, block)) || namesSession(folded.slice(block.start, block.end), lexicon);
      if (!leads) break;
      start = Math.min(start, block.start);
    }
    return start;
  });
}

/** The last cell of a row belongs to its table. */
function isNumber({ text, blocks }: Layout, block: Block | undefined): boolean {
  const printed = block ? text.slice(block.start, block.end).trim() : '';
  if (!block || !caseNumber.test(printed) || !/[./_-]/u.test(printed)) return false;
  const before = blocks[blocks.indexOf(block) - 1];
  return !before || !sameRow(before, block) || before.cell?.column === block.cell?.column;
}

/** True where a folded text begins with the name of a body. */
export function bodyNameAt(text: string, lexicon: Lexicon): boolean {
  return findPhrases(bodyNames(lexicon), text).some(({ start }) => start === 0);
}
