// Derives the section role of each column from the header row of an item table.
//
//   No.  Subject       Decision      ← header: the third column has decisions
//   3    The harbour   Approved.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { type Block, firstLine, type Layout, sameRow } from '#extractors/layout/model.ts';
import { columnAt, tableAt } from '#extractors/layout/tables/table-view.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, phraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { SectionRole } from '#schemas/record.ts';
import { labelRole, sectionLabel } from '../sections/labels.ts';
import { segmentThresholds as t } from '../thresholds.ts';

interface HeadedColumn {
  readonly role: SectionRole;
  /** Left edge in points. */
  readonly left: number;
}

/**
 * Maps each cell under a section-label header to that role. Header cells, including those over amounts, map
 * to null.
 */
export function columnRoles(layout: Layout, folded: string, lexicon: Lexicon): Map<Block, SectionRole | null> {
  const roles = new Map<Block, SectionRole | null>();
  let columns: HeadedColumn[] = [];
  let heads: readonly Block[] = [];
  for (const block of layout.blocks) {
    if (!block.cell || block.contents) continue;
    if (heads.includes(block) || roles.get(block) !== undefined) continue;
    const row = block.cell.column === 0 ? rowOf(layout, block) : [];
    if (isTaskHead(folded, lexicon, row)) {
      for (const cell of tableAt(layout, block)) roles.set(cell, 'next-steps');
      continue;
    }
    const found = isNumbered(folded, row) ? [] : headed(layout, folded, lexicon, row);
    if (isHeadRow(row)) for (const cell of row) if (holdsAmounts(layout, cell)) roles.set(cell, null);
    if (found.length > 0) {
      [columns, heads] = [found, row];
      for (const head of heads) roles.set(head, null);
    }
    const column = columns.find(({ left }) => Math.abs(left - firstLine(block).box[0]) < t.columnPt);
    if (column && block.cell.column > 0 && !heads.includes(block)) roles.set(block, column.role);
    const proceedings = columns.find(({ role }) => proceedingsRoles.has(role));
    if (proceedings && !column && !heads.includes(block) && firstLine(block).box[0] < proceedings.left - t.columnPt)
      roles.set(block, 'background');
  }
  return roles;
}

/** Text left of a column with these roles is agenda text, not a decision. */
const proceedingsRoles: ReadonlySet<SectionRole> = new Set(['decision', 'discussion']);

function rowOf(layout: Layout, first: Block): Block[] {
  const at = layout.blocks.indexOf(first);
  return layout.blocks.slice(at, at + t.headCells).filter((block) => sameRow(first, block));
}

/** `Item 12 | Announcements`: the heading of an item, whatever its title says. */
function isNumbered(folded: string, [first]: readonly Block[]): boolean {
  return first !== undefined && /\d[.):]?\s{0,2}$/u.test(folded.slice(first.start, first.end));
}

function isHeadRow(row: readonly Block[]): boolean {
  return row.length > 1 && row.every((block) => block.lines.length === 1 && firstLine(block).bold);
}

/** A header row that contains a section label. Unlabelled columns after it name assignees. */
function headed(layout: Layout, folded: string, lexicon: Lexicon, row: readonly Block[]): HeadedColumn[] {
  if (!isHeadRow(row)) return [];
  let labelled = false;
  const hasDiscussion = row.some((block) =>
    beforeDeciding.has(sectionLabel(layout, folded, lexicon, block)?.role ?? null),
  );
  return row.slice(1).flatMap((block) => {
    const printed = holdsAmounts(layout, block) ? null : headRole(layout, folded, lexicon, block, hasDiscussion);
    const role = printed === 'decision' && holdsNames(layout, lexicon, block) ? 'next-steps' : printed;
    labelled ||= role !== null;
    return labelled ? [{ role: role ?? 'next-steps', left: firstLine(block).box[0] }] : [];
  });
}

/** `Account | Adopted | New` over `Schools | 61 400 | 62 600`: the column contains only numbers. */
function holdsAmounts(layout: Layout, head: Block): boolean {
  const below = columnAt(layout, head).filter(({ cell }) => cell && head.cell && cell.row > head.cell.row);
  return below.length > 0 && below.every(({ start, end }) => !/\p{L}{2}/u.test(layout.text.slice(start, end)));
}

/**
 * `Action` over `JL`, `NS/GP`, or over `JL`, `Clerk`, `NS`: assignees, not decisions. A header repeated on
 * the next page continues the column.
 */
function holdsNames({ text, blocks }: Layout, lexicon: Lexicon, head: Block): boolean {
  const left = firstLine(head).box[0];
  const headed = text.slice(head.start, head.end);
  const column = blocks.filter((block) => block.cell && Math.abs(firstLine(block).box[0] - left) < t.columnPt);
  const from = column.find(({ start, end }) => text.slice(start, end) === headed)?.start ?? head.start;
  const below = column
    .filter(({ start, cell }) => start > from && (cell?.column ?? 0) > 0)
    .flatMap(({ start, end }) => text.slice(start, end).trim().split('\n'))
    .filter((line) => line !== headed);
  const named = new Set(below.filter((line) => initials.test(line)));
  const others = below.filter((line) => !initials.test(line));
  if (named.size === 0)
    return others.length > 1 && others.every((line) => someone.test(line) && !statesOutcome(line, lexicon));
  return others.length === 0 || (named.size > 1 && others.every((line) => someone.test(line)));
}

/** `Approved`, `No objection`: an outcome. */
function statesOutcome(line: string, lexicon: Lexicon): boolean {
  return hasPhrase(outcomes(lexicon), fold(line));
}

const outcomes = perLexicon(({ language }: Lexicon) => phraseMatcher(language.decisions.outcomes));

const initials = /^\p{Lu}{1,4}(?:[\s/,&]{1,3}\p{Lu}{1,4}){0,5}$/u;
/** `Clerk`, `All members`: at most two words beside initials, and no sentence. */
const someone = /^\p{Lu}\p{Ll}{2,20}(?: \p{L}\p{Ll}{2,20})?$/u;

/** "Ref", "Action", "Owner", "Due": what is headed "Action" beside "Owner" is a task, not a decision. */
function isTaskHead(folded: string, lexicon: Lexicon, row: readonly Block[]): boolean {
  const heads = row.map(({ start, end }) =>
    wholeIn(taskHeads(lexicon), folded.slice(start, end).replace(/[\s:]{1,3}$/u, '')),
  );
  const meanings = heads.map((head) => head?.meaning);
  const known = meanings.filter((meaning) => meaning !== undefined).length;
  return meanings.includes('text') && meanings.includes('responsible') && known >= row.length - 1;
}

const taskHeads = perLexicon(({ language }: Lexicon) => phraseMatcher(language.handling.actions));

/** Roles whose column is followed by the outcome column. */
const beforeDeciding: ReadonlySet<SectionRole | null> = new Set(['background', 'discussion']);

/** A "Minutes/Decision" column is discussion, unless another column has the background or discussion. */
function headRole(
  layout: Layout,
  folded: string,
  lexicon: Lexicon,
  block: Block,
  hasDiscussion: boolean,
): SectionRole | null {
  const label = sectionLabel(layout, folded, lexicon, block);
  if (label) return label.bodyStart === block.end ? label.role : null;
  const parts = folded.slice(block.start, block.end).split('/');
  const roles = parts.length === 2 ? parts.map((part) => labelRole(part, lexicon)) : [];
  return (
    roles.find((role) => role === (hasDiscussion ? 'decision' : 'discussion')) ??
    roles.find((role) => role !== null) ??
    null
  );
}
