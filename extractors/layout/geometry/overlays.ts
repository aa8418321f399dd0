// Separates watermarks, comments, footnotes and struck-through text from the body. They are kept as furniture.
import type { PageModel, Word } from '#schemas/pages.ts';
import { lineOf } from '../lines.ts';
import { type Block, type Furniture, firstLine, type Line, lastLine, type PlacedWord } from '../model.ts';
import { rowsOf } from '../rows.ts';
import { specksOn } from '../scans/specks.ts';
import type { Margin } from '../transcriptions/margins.ts';
import { completesWord, pageMarkLines } from '../transcriptions/source-breaks.ts';
import { continuesTranscribed } from '../transcriptions/transcriptions.ts';
import { commentsOn } from './comments.ts';
import { footnoteLines } from './footnotes.ts';
import { watermarksOf } from './watermarks.ts';

/** The watermarks, comments, footnote marks and footnotes of each page. */
export function overlaysOf(
  pages: readonly PageModel[],
  wordsOn: (page: PageModel) => readonly Word[],
  margins: readonly Margin[],
): Furniture[][] {
  const watermarks = watermarksOf(pages, wordsOn);
  return pages.map((page, i) => {
    const stamps = (watermarks[i] ?? []).map((words): Furniture => ({ kind: 'watermark', line: lineOf(page, words) }));
    stamps.push(...strayMarks(page, wordsOn(page)), ...commentsOn(page, wordsOn(page), stamps));
    const taken = wordsIn(stamps);
    const notes = margins[i]?.notes.filter(({ words }) => !words.some(({ word }) => taken.has(word))) ?? [];
    stamps.push(...notes.map((line): Furniture => ({ kind: 'margin', line })));
    stamps.push(...markedFurniture(page, wordsOn(page), taken));
    if (!page.styles.some(({ footnoteMark }) => footnoteMark)) return stamps;
    const stamped = wordsIn(stamps);
    const { marks = [], text = [] } = Object.groupBy(
      wordsOn(page).filter((word) => !word.turned && !stamped.has(word)),
      ({ style }) => (page.styles[style]?.footnoteMark ? 'marks' : 'text'),
    );
    const lines = [...marks.map((mark) => lineOf(page, [mark])), ...footnoteLines(page, text, marks)];
    return [...stamps, ...lines.map((line): Furniture => ({ kind: 'footnote', line }))];
  });
}

/** The page numbers and running lines that a transcription or a typeset text marks as such. */
function markedFurniture(page: PageModel, words: readonly Word[], taken: ReadonlySet<Word>): Furniture[] {
  if (!page.styles.some(({ furniture }) => furniture)) return [];
  const kindOf = (word: Word | undefined) => page.styles[word?.style ?? -1]?.furniture ?? 'margin';
  const marked = words.filter((word) => kindOf(word) !== 'margin' && !word.turned && !taken.has(word));
  return [...Map.groupBy(marked, ({ region }) => region).values()].flatMap((own) => {
    const kind = kindOf(own[0]);
    return rowsOf(page, own).flatMap(({ lines }) => lines.map((line) => ({ kind, line })));
  });
}

/** Fewer bars on a page may be misread letters. */
const minBars = 5;

/** Specks, and the vertical lines of a table that OCR read as `|`: left in, they join the cells on either side. */
function strayMarks(page: PageModel, words: readonly Word[]): Furniture[] {
  const bars = page.textSource === 'text-layer' ? [] : words.filter(({ text }) => text === '|');
  const marks = new Set([...(bars.length < minBars ? [] : bars), ...specksOn(page, words)]);
  return marks.size === 0 ? [] : [{ kind: 'margin', line: lineOf(page, [...marks]) }];
}

export function wordsIn(furniture: readonly Furniture[]): Set<Word> {
  return new Set(furniture.flatMap(({ line }) => line.words.map(({ word }) => word)));
}

/** Runs after lines and paragraphs are formed: removed earlier, struck words and page marks would leave gaps like those of a table. */
export function withoutStruck(
  pages: readonly PageModel[],
  blocks: readonly Block[],
  furniture: readonly Furniture[],
  copied: ReadonlySet<number>,
): { blocks: Block[]; furniture: Furniture[] } {
  const removed: Furniture[] = [];
  const marks = pageMarkLines(blocks, copied);
  const isMark = (line: Line, at: number): boolean => marks.has(line) || line.words.at(at)?.word.mark === 'page-mark';
  const remainder = (line: Line): Line[] => {
    const whole = marks.has(line) ? 'page-mark' : undefined;
    const page = pages[line.page - 1];
    const kindOf = ({ word }: PlacedWord) => word.mark ?? (page?.styles[word.style]?.struck ? 'struck' : whole);
    if (!page || !line.words.some(kindOf)) return [line];
    return [...Map.groupBy(line.words, kindOf)].flatMap(([kind, own]) => {
      const part = lineOf(
        page,
        own.map(({ word }) => word),
      );
      if (kind) removed.push({ kind, line: part });
      // The line keeps its box, so that its indent and length still match those of its neighbours.
      return kind ? [] : { ...part, box: line.box };
    });
  };
  const body: Block[] = [];
  let followsMark = false;
  for (const block of blocks) {
    const [last, lines] = [body.at(-1), block.lines.flatMap(remainder)];
    followsMark ||= isMark(firstLine(block), 0);
    if (!lines[0]) continue;
    const isBroken =
      last && copied.has(lines[0].page) && isSameCell(last, block) && completesWord(lastLine(last), lines[0]);
    if (isBroken || (followsMark && last && !last.cell && !block.cell && goesOnOverMark(last.lines, lines)))
      last.lines.push(...lines);
    else body.push({ ...block, lines });
    followsMark = isMark(lastLine(block), -1);
  }
  const rest = furniture.flatMap(({ kind, line }) => remainder(line).map((kept) => ({ kind, line: kept })));
  return { blocks: body, furniture: [...rest, ...removed] };
}

const isSameCell = ({ cell: one }: Block, { cell: other }: Block): boolean =>
  one?.table === other?.table && one?.row === other?.row && one?.column === other?.column;

function goesOnOverMark(last: readonly Line[], [line, below]: readonly Line[]): boolean {
  return line !== undefined && continuesTranscribed(last, line, [...last.slice(-2), line], below);
}
