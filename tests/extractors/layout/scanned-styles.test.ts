import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { recognised } from '../recognised.ts';
import { documentOf } from '../typeset.ts';

it('keeps a typewritten paragraph whole despite uneven sizes, wide spaces and an early line end', () => {
  const lines = [
    'Several members asked about repairs.   Their letter reached',
    '!Chairman Mellor before Easter, together with three',
    'Quotations which Treasurer Farrow thought rather expensive.',
  ];
  const document = recognised(documentOf(lines));
  for (const page of document.pages) page.styles = page.styles.map((style, i) => ({ ...style, size: 10 + i }));
  expect(layOut(document).blocks.map((block) => block.lines.length)).toEqual([3]);
});

it.each([
  [57.5, 'Failed'],
  [61, 'Carried Failed'],
])('reads scanned words with a line at y = %d as "%s"', (y, body) => {
  const document = recognised(documentOf(['Carried Failed']));
  for (const page of document.pages) page.rules = [{ x1: 50, x2: 92, y1: y, y2: y, width: 0.5 }];
  const { text, bodyEnd } = layOut(document);
  expect(text.slice(0, bodyEnd)).toBe(body);
});
