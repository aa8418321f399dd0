// Turns the minutes that an agenda encloses into furniture, so that no source takes their facts for the coming meeting's.
import { type Furniture, firstLine, type Layout, type Line } from '#extractors/layout/model.ts';
import { enclosedMinutes } from '#extractors/meetings/boundaries.ts';

/** The text and its offsets stay; the body ends earlier. */
export function withoutEnclosedMinutes(layout: Layout): Layout {
  const top = enclosedMinutes(layout);
  if (!top) return layout;
  const isEnclosed = ({ page, baseline }: Line): boolean => (page - top.page || baseline - top.baseline) >= 0;
  const at = layout.blocks.findIndex((block) => isEnclosed(firstLine(block)));
  const last = layout.blocks[at - 1];
  if (!last) return layout;
  const enclosure = (line: Line): Furniture => ({ kind: 'enclosure', line });
  return {
    ...layout,
    blocks: layout.blocks.slice(0, at),
    bodyEnd: last.end,
    furniture: [
      ...layout.blocks.slice(at).flatMap(({ lines }) => lines.map(enclosure)),
      ...layout.furniture.map((each) => (isEnclosed(each.line) ? enclosure(each.line) : each)),
    ],
  };
}

export function enclosesMinutes({ furniture }: Layout): boolean {
  return furniture.some(({ kind }) => kind === 'enclosure');
}
