// One long paragraph with headings in bold inside its lines → a block for each heading and the text behind it.
//
//   … and thanked all. **REPORTS.** **Letter 12/20, of the mayor:** Sends the accounts.      ← minutes set without a break
//   The letter was noted. **Motion 7/20:** Asks for a bridge.
import type { PageModel, Word } from '#schemas/pages.ts';
import { runsOf } from '../text/runs.ts';
import { lineOf } from './lines.ts';
import type { Block, Line } from './model.ts';
import { isBelowFullStop, isRunIn } from './paragraphs.ts';
import { innerHeadThresholds as t } from './thresholds.ts';

interface InkedWord {
  readonly word: Word;
  readonly line: Line;
  readonly bold: boolean;
}

/** Given blocks, returns them with the long ones parted before each heading inside; few such headings are words that stand out. */
export function partedAtHeads(pages: readonly PageModel[], printed: readonly Block[]): Block[] {
  const blocks = rejoined(printed);
  const heads = new Map(
    blocks.flatMap((block) => {
      const starts = isLong(block) ? headsIn(pages, block) : [];
      return starts.length > 0 ? [[block, new Set(starts)] as const] : [];
    }),
  );
  const count = [...heads.values()].reduce((sum, { size }) => sum + size, 0);
  const numbered = [...heads.values()].flatMap((words) => [...words].filter(isNumber)).length;
  if (count < t.heads && numbered < t.numberedHeads)
    return printed.flatMap((block) => partsOf(pages, block, runInHeads(block)));
  return blocks.flatMap((block) => partsOf(pages, block, [...(heads.get(block) ?? []), ...runInHeads(block)]));
}

/** A bold heading at the start of a line needs no others to be one. */
function runInHeads({ lines }: Block): Word[] {
  return lines.flatMap((line, i) => {
    const above = lines[i - 1];
    const isHeading = above && !above.endsBold && isRunIn(line, line.boldLead) && isBelowFullStop(above, line);
    return isHeading ? (line.words[0]?.word ?? []) : [];
  });
}

/** A bold heading that wraps inside a paragraph looks like the start of a new one: joins the two blocks again. */
function rejoined(blocks: readonly Block[]): Block[] {
  const joined: Block[] = [];
  for (const block of blocks) {
    const above = joined.at(-1);
    const [last, first] = [above?.lines.at(-1), block.lines[0]];
    const isOpen =
      last?.turns && last.endsBold && /[.:;]\s\d{1,2}\.(?:\d{1,2}\.?)?(?:\s[^.:]{1,80})?$/u.test(last.text);
    if (above && isOpen && first?.bold && !block.cell)
      joined[joined.length - 1] = { ...above, lines: [...above.lines, ...block.lines] };
    else joined.push(block);
  }
  return joined;
}

function isNumber({ text }: Word): boolean {
  return /^\d{1,2}(?:\.\d{1,2}\.?|[.)])(?:$|\p{Lu})/u.test(text);
}

/** `**2. Projects: 2.1 The bridge:**`: each number after punctuation starts another heading. */
function innerNumbers(run: readonly Word[]): Word[] {
  return run[0] && isNumber(run[0])
    ? run.filter((word, i) => isNumber(word) && /[,;:]$/u.test(run[i - 1]?.text ?? ''))
    : [];
}

/** Text of several lines, of which some are bold in part. */
function isLong({ cell, lines }: Block): boolean {
  return !cell && lines.length >= t.lines && lines.some(({ turns }) => turns);
}

/** The words with which headings begin behind the end of a sentence. */
function headsIn(pages: readonly PageModel[], block: Block): Word[] {
  const words = block.lines.flatMap((line) =>
    line.words.map(({ word }): InkedWord => ({ word, line, bold: isBold(pages, line, word) })),
  );
  const starts: Word[] = [];
  for (let i = 0; i < words.length; i++) {
    if (!words[i]?.bold) continue;
    const from = i;
    while (words[i]?.bold) i++;
    const run = words.slice(from, i).map(({ word }) => word);
    if (!isHead(run, words[from - 1]?.word, words[i]?.word)) continue;
    starts.push(
      ...[run[0], titleBehindPart(run), ...innerNumbers(run)].flatMap((word) =>
        word && word !== words[0]?.word ? [word] : [],
      ),
    );
  }
  return starts;
}

function isBold(pages: readonly PageModel[], { page, bold, turns }: Line, { style }: Word): boolean {
  return turns ? pages[page - 1]?.styles[style]?.bold === true : bold;
}

/** It begins in a capital behind a sentence, ends in a sign, and text begins behind it. */
function isHead(run: readonly Word[], before: Word | undefined, behind: Word | undefined): boolean {
  const [first, last] = [run[0]?.text ?? '', run.at(-1)?.text ?? ''];
  if (
    run.length > t.words * (1 + innerNumbers(run).length) ||
    !/^["“(]?[\p{Lu}\d]/u.test(first) ||
    !/[.:–—-]$/u.test(last)
  )
    return false;
  return (
    (!before || /[.!?:;][)"”’»]?$/u.test(before.text)) && (!behind || /^(?:[\p{Lu}\d"“«(]|a\))/u.test(behind.text))
  );
}

/** `**REPORTS. Letter 12/20:**`: behind the name of a part, in capitals and with a full stop, another heading begins. */
function titleBehindPart(run: readonly Word[]): Word | undefined {
  const end = run.findIndex(({ text }) => text.endsWith('.')) + 1;
  const part = run
    .slice(0, end)
    .map(({ text }) => text)
    .join(' ');
  return /\p{Lu}{4}/u.test(part) && !/\p{Ll}/u.test(part) ? run[end] : undefined;
}

function partsOf(pages: readonly PageModel[], block: Block, starts: readonly Word[]): Block[] {
  if (starts.length === 0) return [block];
  const [first, second] = block.lines[0]?.words ?? [];
  // A number in plain type stays with its heading.
  const heads = new Set(starts.filter((word) => !(first && word === second?.word && isNumber(first.word))));
  const parts: Line[][] = [[]];
  for (const line of block.lines) {
    const page = pages[line.page - 1];
    const pieces = piecesOf(line, heads);
    for (const words of pieces) {
      if (words[0] && heads.has(words[0])) parts.push([]);
      parts.at(-1)?.push(pieces.length === 1 || !page ? line : lineOf(page, words));
    }
  }
  return parts.filter((lines) => lines.length > 0).map((lines) => ({ ...block, lines }));
}

/** The words of a line, parted before each heading. */
function piecesOf({ words }: Line, heads: ReadonlySet<Word>): Word[][] {
  return runsOf(
    words.map(({ word }) => word),
    (_, word) => !heads.has(word),
  );
}
