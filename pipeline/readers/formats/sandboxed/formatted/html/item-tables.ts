// Turns a table whose rows are the items of a meeting into headings with paragraphs.
//
//   Item | Title       | Action           3. Ferry shed
//   3    | Ferry shed  | Adopted    →     Action: Adopted
import { lexicons } from '#extractors/languages/languages.ts';
import { fileSizeAtEnd } from '#extractors/parse/items/file-size.ts';
import { fold } from '#extractors/text/folding.ts';
import { listMatcher, type PhraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { closes } from '#pipeline/readers/formats/sandboxed/revision/markings.ts';
import {
  type Block,
  type Cell,
  type FormattedText,
  type Paragraph,
  paragraphsIn,
  plainText,
  type Table,
} from '../model.ts';

type Row = readonly Cell[];

interface ItemTable {
  readonly head: Row | undefined;
  readonly number: number;
  readonly title: number;
}

const numberHeads = listMatcher(lexicons.flatMap(({ language }) => language.web.numberColumns));
const titleHeads = listMatcher(lexicons.flatMap(({ language }) => language.web.titleColumns));
const itemWords = new Set(lexicons.flatMap(({ language }) => language.items.words));
/** `4.1`, `61 §`, `Ö 3`, `PS 12/23`, `5a)`. The groups are the marks around the number. */
const itemNumber = /^(§|\p{L}{1,18}\.?)? ?\d{1,4}(?:[./]\d{1,4}){0,3}(?:\.?[a-z])?[.):]? ?(§)?$/u;
const amount = /^\D{0,4}[\d., ]{1,15}[.,]\d\d\D{0,4}$/;
const date = /^\d{1,2}[./]\d{1,2}[./]\d{2,4}$/;
/** Shares of the rows that have a number and of the page's text, and the mean length of titles under no head. */
const limits = { numbered: 0.5, text: 1 / 3, title: 18 } as const;

const textOf = (cell: Cell | undefined): string =>
  (cell?.paragraphs ?? []).map(plainText).join(' ').replace(/\s+/g, ' ').trim();
const cellAt = (row: Row, column: number): Cell | undefined => row.find((cell) => cell.column === column);
const lengthOf = (blocks: readonly Block[]): number =>
  paragraphsIn(blocks).reduce((sum, each) => sum + plainText(each).length, 0);
const isNumber = (text: string): boolean => itemNumber.test(text) && !date.test(text);
const names = (heads: PhraseMatcher<true>, cell: Cell | undefined): boolean =>
  wholeIn(heads, fold(textOf(cell).replace(/[ .:#]{1,3}$/, ''))) !== null;

/** A table within minutes that have numbered headings, or a small one, is a list of something else. */
export function withItemRows(all: readonly Block[]): Pick<FormattedText, 'blocks' | 'isRearranged' | 'labels'> {
  const blocks = withoutPageLayout(all);
  const tables = new Map<Block, ItemTable>();
  for (const block of blocks) {
    const found = 'rows' in block && itemTable(block);
    if (found) tables.set(block, found);
  }
  const headings = blocks.filter(
    (block) =>
      'runs' in block &&
      block.runs[0]?.bold &&
      /^(?:(?:§|\p{L}{1,6}) )?\d{1,3}[.):]?(?:\d{1,2})? (?:§ )?\p{Lu}/u.test(plainText(block).trim()),
  );
  if (tables.size === 0 || headings.length > 1 || lengthOf([...tables.keys()]) < limits.text * lengthOf(blocks))
    return { blocks: blocks.map(withInnerRowsAsLines), ...(blocks.some(isOuter) && { isRearranged: true }) };
  return {
    blocks: blocks.flatMap((block): readonly Block[] => {
      const table = tables.get(block);
      return table && 'rows' in block
        ? block.rows.flatMap((row) => blocksOfRow(row, table))
        : [withInnerRowsAsLines(block)];
    }),
    isRearranged: true,
    labels: [...tables.values()].flatMap(({ head = [] }) => head.map(textOf)),
  };
}

const isOuter = (block: Block): block is Table => 'rows' in block && block.isOuter === true;
const contentOf = (cell: Cell | undefined): readonly Block[] => cell?.blocks ?? cell?.paragraphs ?? [];

/** A table around another only arranges the page, unless its rows are items or begin with numbers. */
function withoutPageLayout(blocks: readonly Block[]): Block[] {
  return blocks.flatMap((block) => {
    if (!isOuter(block)) return block;
    const rows = block.rows.map((row) => row.map(textOf).filter(Boolean)).filter(({ length }) => length > 1);
    const isNumbered =
      rows.filter(([first = '']) => isNumber(first)).length >= Math.max(1, limits.numbered * rows.length);
    return isNumbered || itemTable(block) ? block : withoutPageLayout(block.rows.flat().flatMap(contentOf));
  });
}

/** A cell is typeset as paragraphs, so each row of a table in it becomes one. */
function withInnerRowsAsLines(block: Block): Block {
  if (!isOuter(block)) return block;
  const gap = { text: '  ', bold: false, italic: false };
  const linesOf = (inner: Block): Paragraph[] =>
    'runs' in inner
      ? [inner]
      : inner.rows.map((row) => ({
          runs: row.flatMap(({ paragraphs }) => paragraphs.flatMap(({ runs }) => [gap, ...runs])).slice(1),
          level: 0,
        }));
  const flat = (cell: Cell): Cell => ({ ...cell, paragraphs: withoutPageLayout(contentOf(cell)).flatMap(linesOf) });
  return { rows: block.rows.map((row) => row.map(flat)) };
}

function itemTable({ rows }: Table): ItemTable | null {
  const first = rows.find((row) => row.filter(textOf).length > 1) ?? [];
  const head = first.some((cell) => /\d/.test(textOf(cell))) ? undefined : first;
  // Under a head such as "Exempt", it takes the whole table to tell what is closed.
  if (head?.some((cell) => closes(textOf(cell)))) return null;
  const body = rows.filter((row) => row !== head && row.filter(textOf).length > 1);
  const columns = [...Map.groupBy(body.flat(), ({ column }) => column)]
    .sort(([a], [b]) => a - b)
    .map(([column, cells]) => {
      const texts = cells.map(textOf).filter(Boolean);
      const numbers = [...new Set(texts.filter(isNumber))];
      const marked = numbers.filter((text) =>
        itemNumber
          .exec(text)
          ?.slice(1)
          .some((mark) => mark === '§' || itemWords.has(mark?.toLowerCase())),
      );
      const [isNumbered, isMarked] = [numbers, marked].map(({ length }) => length > limits.numbered * body.length);
      const label = head && cellAt(head, column);
      const isNumberHead = names(numberHeads, label) && numbers.length >= limits.numbered * texts.length;
      return { column, cells, isNumbered, isMarked, isNumberHead, label, length: texts.join('').length };
    });
  const number =
    columns.find((each) => each.isNumberHead) ??
    columns.find((each) => each.isMarked) ??
    columns.find((each) => each.isNumbered);
  const others = columns.filter((each) => each !== number && each.length > 0 && !each.isNumbered);
  const named = others.find(({ label }) => names(titleHeads, label));
  const later = others.filter(({ column }) => column > (number?.column ?? 0));
  const title = named ?? later.find(({ length }) => length >= (limits.title / 2) * body.length) ?? later[0];
  if (!number || !title) return null;
  const isPlainList =
    !head &&
    body.length > 2 &&
    title.length >= limits.title * body.length &&
    title.cells.every(({ paragraphs }) => paragraphs.length === 1);
  const hasAmounts = columns.some(
    (each) => each !== number && each.cells.every((cell) => amount.test(textOf(cell)) && !date.test(textOf(cell))),
  );
  const isItems =
    number.isMarked || named || (!hasAmounts && ((number.isNumberHead && number.isNumbered) || isPlainList));
  return isItems ? { head, number: number.column, title: title.column } : null;
}

/** A row without a title, such as the name of a part of the meeting, keeps its text as it is. */
function blocksOfRow(row: Row, { head, ...columns }: ItemTable): Block[] {
  if (row === head) return [];
  const [numberCell, titleCell] = [cellAt(row, columns.number), cellAt(row, columns.title)];
  const blocksIn = (cell: Cell | undefined): Block[] => withoutPageLayout(contentOf(cell)).map(withInnerRowsAsLines);
  // The title may stand in a table of its own, beside an icon or a case number.
  const [first, ...rest] = blocksIn(titleCell).flatMap((block, i): Block | Block[] =>
    i === 0 ? paragraphsIn([block]) : block,
  );
  const number = textOf(numberCell);
  if (!first || 'rows' in first || (number !== '' && !isNumber(number))) return row.flatMap(blocksIn);
  const [title = '', ...lines] = plainText(first).trim().split('\n');
  const paragraph = (text: string, bold = false): Paragraph => ({ runs: [{ text, bold, italic: false }], level: 0 });
  const details = row
    .filter((cell) => cell !== numberCell && cell !== titleCell && textOf(cell))
    .flatMap((cell): Block[] => {
      const label = textOf(head && cellAt(head, cell.column)).replace(/:$/, '');
      if (label.toLowerCase() === textOf(cell).toLowerCase()) return [];
      const [own, ...more] = blocksIn(cell);
      if (!own || !label) return blocksIn(cell);
      return 'rows' in own
        ? [paragraph(`${label}:`), own, ...more]
        : [{ ...own, runs: [...paragraph(`${label}: `).runs, ...own.runs] }, ...more];
    });
  const heading = `${number.replace(/^\d{1,4}$/, '$&.')} ${title.trim().replace(fileSizeAtEnd, '')}`.trim();
  return [paragraph(heading, true), ...(lines.length > 0 ? [paragraph(lines.join('\n'))] : []), ...rest, ...details];
}
