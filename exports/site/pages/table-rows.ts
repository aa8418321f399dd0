// Puts together the rows of a table whose cells were read as sections, or as their headings.
//
//   Payee │ Purpose │ Amount      ← "Purpose" is also the heading of a section
import type { Section } from '#schemas/record.ts';
import { isRow } from './paragraphs.ts';

/** Characters. A longer cell is prose, which reads better as a section. */
const maxCell = 60;
/** Points by which the boxes of two rows may overlap. */
const maxOverlap = 5;
/** Points. A section that begins further above the end of another is in the next column of the page. */
const maxRowHeight = 80;

const rowsOf = ({ text }: Section): string[][] =>
  text.split('\n').map((line) => (isRow(line) ? line.split('\t') : [line]));

function isBeside(before: Section, section: Section): boolean {
  const [left, right] = [before.evidence.at(-1), section.evidence[0]];
  if (!left?.box || !right?.box || left.page !== right.page) return false;
  const cells = [rowsOf(before).at(-1)?.at(-1), rowsOf(section)[0]?.[0]];
  return (
    right.box[1] + maxOverlap < left.box[1] + left.box[3] &&
    right.box[1] >= Math.max(left.box[1] - maxOverlap, left.box[1] + left.box[3] - maxRowHeight) &&
    // One box for both does not say where either is.
    String(left.box) !== String(right.box) &&
    cells.every((cell = '') => cell.length <= maxCell)
  );
}

/** What lies between the text of a section and the next, if they are one table. */
function jointOf(before: Section, section: Section): string | null {
  const { heading, role, text } = section;
  if (role === 'decision' && !text.includes('\t')) return null;
  if (isBeside(before, section)) return heading === null ? '\t' : `\t${heading}\t`;
  const [above, below] = [rowsOf(before).at(-1)?.length ?? 0, rowsOf(section)[0]?.length ?? 0];
  if (heading !== null) return above > 1 && above + 1 === below ? `\t${heading}\n` : null;
  return below > 1 && before.role !== 'decision' ? '\n' : null;
}

export function withWholeRows(sections: readonly Section[]): Section[] {
  const joined: Section[] = [];
  for (const section of sections.toReversed()) {
    const [next] = joined;
    const joint = next && jointOf(section, next);
    if (!next || !joint) joined.unshift(section);
    else
      joined[0] = {
        ...section,
        text: section.text + joint + next.text,
        evidence: [...section.evidence, ...next.evidence],
      };
  }
  return joined;
}
