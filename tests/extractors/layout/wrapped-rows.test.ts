// Table rows whose cells wrap: each cell is read whole, before the next.
import { describe, expect, it } from 'vitest';
import { resolveAnchor } from '#extractors/annotations/anchor.ts';
import type { Box } from '#schemas/pages.ts';
import { bodyOf, layoutOf, pageOf } from './placed.ts';

function cell(x: number, y: number, ...lines: string[]) {
  return lines.map((text, i) => ({ text, x, y: y + 12 * i }));
}

function cellsOf(...cells: ReturnType<typeof cell>[]) {
  return bodyOf(cells.flat()).join(' ').split('\t');
}

const title = ['Naming the lane behind the old dairy after its first', 'Manager and her family'];

describe('a reference that wraps beside a title', () => {
  it.each([
    [['RES.2031.0', '12']],
    [['ORD.', '2031-114']],
    [['2031-0044', '7']],
    [['Dnr KS', '2031/114']],
    [['CONS.2031.', 'A']],
    [['LAND', 'USE-2031-0', '44']],
  ])('stays out of the title: %j', (reference) => {
    const cells = cellsOf(cell(50, 300, '4.'), cell(75, 300, ...reference), cell(132, 300, ...title));
    expect(cells.at(-1)).toBe(title.join(' '));
    expect(cells.slice(0, -1).join(' ')).toBe(`4. ${reference.join(' ')}`);
  });

  it('needs no item number', () => {
    expect(cellsOf(cell(50, 300, 'ORD.', '2031-114'), cell(120, 300, ...title))).toEqual([
      'ORD. 2031-114',
      title.join(' '),
    ]);
  });

  it('is not the reference of the next row', () => {
    expect(bodyOf([...cell(50, 300, 'B31-114', 'B31-115'), ...cell(120, 300, ...title)])).toHaveLength(2);
  });
});

it('does not take the underline of a title for the end of its row', () => {
  const lines = cell(120, 300, ...title);
  const rules = lines.map(({ text, x, y }) => ({ x1: x, x2: x + 5 * text.length, y1: y + 2, y2: y + 2, width: 1 }));
  expect(bodyOf({ ...pageOf([...cell(50, 300, 'B31-114'), ...lines]), rules })).toEqual([
    `B31-114\t${title.join(' ')}`,
  ]);
});

describe('a row without rules', () => {
  const text = ['A new roof is wanted for the', 'hut, which has been leaking', 'since the storm.'];

  it('keeps every word of a correction that quotes its cells line by line', () => {
    const layout = layoutOf([
      ...cell(50, 312, 'Harbour', 'Scouts'),
      ...cell(130, 300, ...text),
      ...cell(320, 312, 'Refused'),
    ]);
    const last = { page: 1, box: [50, 316, 30, 10] satisfies Box };
    const span = resolveAnchor(layout, {
      page: 1,
      box: [130, 304, 20, 10],
      last,
      quote: `${text[1]}\tRefused\nScouts`,
    });
    expect(layout.text.slice(span?.start, span?.end)).toBe(`Scouts\t${text.join(' ')}\tRefused`);
  });

  it.each([
    ['top', 0, 0],
    ['middle', 6, 12],
    ['bottom', 12, 24],
  ])('has its cells aligned at the %s', (_, name, verdict) => {
    expect(
      cellsOf(cell(50, 300 + name, 'Harbour', 'Scouts'), cell(130, 300, ...text), cell(320, 300 + verdict, 'Refused')),
    ).toEqual(['Harbour Scouts', text.join(' '), 'Refused']);
  });
});
