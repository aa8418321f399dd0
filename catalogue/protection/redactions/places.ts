// Finds where the pages of a PDF black out words, as offsets in its text. The words themselves are often removed.
import { displayedBox, pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import type { Layout, PlacedWord } from '#extractors/layout/model.ts';
import type { Box, PageModel } from '#schemas/pages.ts';

export interface Blackout {
  readonly offset: number;
  /** It is a black box or a removed word within a line, and not only a gap or a bar that may be decoration. */
  readonly isCertain: boolean;
}

/** The brightest channel of a dark fill, its least size in points, and the gap in a line that hides a word, in ems. */
const limits = { channel: 110, height: 5, width: 4, gap: 1.5 } as const;

/** "█████", "XXXX", "*****", "[…]" or "[name removed]". */
const placeholder = /[█■▇]{1,200}|[xX*#_]{3,200}|\[[^[\]\n]{0,40}\]/gu;

interface Printed extends Pick<PlacedWord, 'start' | 'end'> {
  readonly page: number;
  readonly box: Box;
}

export function blackoutsIn(layout: Layout): Blackout[] {
  const words = layout.lines.flatMap((line) =>
    line.words.map(({ word, start, end }): Printed => {
      return { start, end, page: pdfPageOf(layout, line.page), box: displayedBox(layout, line.page, word.box) };
    }),
  );
  const byPage = Map.groupBy(words, ({ page }) => page);
  const drawn = layout.pdfPages.flatMap((page) => {
    const own = byPage.get(page.number) ?? [];
    const pageStart = words.findLast((word) => word.page < page.number && word.end <= layout.bodyEnd)?.end ?? 0;
    const black = blackBoxes(page).flatMap((box) => besideBox(box, own, pageStart));
    // A box of another colour may as well be an empty cell or a field to fill in.
    const others = blankBoxes(page, own).flatMap((box) => besideBox(box, own, pageStart));
    return [...black, ...others.map(({ offset }) => ({ offset, isCertain: false })), ...gapsIn(own)];
  });
  const typed = Array.from(layout.text.matchAll(placeholder), ({ index }) => ({ offset: index, isCertain: false }));
  return [...drawn, ...typed];
}

const isDark = (fill: string | null): boolean =>
  fill?.match(/[\da-f]{2}/giu)?.every((channel) => Number.parseInt(channel, 16) <= limits.channel) ?? false;

const holds = ([x, y, width, height]: Box, [left, top, w, h]: Box): boolean =>
  x <= left + w / 2 && left + w / 2 <= x + width && y <= top + h / 2 && top + h / 2 <= y + height;

const mayHoldWord = ([, , width, height]: Box): boolean => width >= limits.width && height >= limits.height;

const blankBoxes = ({ areas }: PageModel, words: readonly Printed[]): Box[] =>
  areas.flatMap(({ box, fill }) =>
    fill !== null && !isDark(fill) && mayHoldWord(box) && !words.some((word) => holds(box, word.box)) ? [box] : [],
  );

function blackBoxes({ areas, words, redactionMarks = [] }: PageModel): Box[] {
  const dark = areas.filter(({ box, fill }) => isDark(fill) && mayHoldWord(box));
  const removed = words.filter(({ hidden }) => hidden === 'redacted' || hidden === 'covered');
  return [...dark, ...removed].map(({ box }) => box).concat(redactionMarks);
}

const areOnOneLine = ([, y, , height]: Box, [, top, , h]: Box): boolean => y < top + h / 2 && top + h / 2 < y + height;

function besideBox(box: Box, words: readonly Printed[], pageStart: number): Blackout[] {
  const [x, y, width, height] = box;
  const row = words.filter((word) => areOnOneLine(box, word.box)).sort((one, other) => one.box[0] - other.box[0]);
  const [left, right] = [row.findLast((word) => word.box[0] < x), row.find((word) => word.box[0] >= x)];
  // A square may be a bullet, and a box with legible words a heading. They may also be a label such as "Redacted".
  const isBlank = width > height && !row.some((word) => holds(box, word.box));
  const isInLine =
    (left !== undefined && x - left.box[0] - left.box[2] < limits.gap * left.box[3]) ||
    (right !== undefined && right.box[0] - x - width < limits.gap * right.box[3]);
  const byHeight = words.toSorted((one, other) => one.box[1] - other.box[1] || one.start - other.start);
  const before = left ?? byHeight.findLast((word) => word.box[1] + word.box[3] / 2 <= y);
  const after = right ?? (left ? undefined : byHeight.find((word) => word.box[1] > y));
  return [before?.end ?? pageStart, ...(after ? [after.start] : [])].map((offset) => ({
    offset,
    isCertain: isBlank && isInLine,
  }));
}

/** A scan has no boxes, and a word may also be painted over in white or with a picture. */
function gapsIn(words: readonly Printed[]): Blackout[] {
  return words.flatMap(({ box, end }, at) => {
    const next = words[at + 1];
    const isGap = next && areOnOneLine(box, next.box) && next.box[0] - box[0] - box[2] >= limits.gap * box[3];
    return isGap ? [{ offset: end, isCertain: false }] : [];
  });
}
