// Corrections and masks that were made on garbled text find their words once these are repaired.
import { expect, it } from 'vitest';
import { anchorOf, resolveAnchor } from '#extractors/annotations/anchor.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { PageModel } from '#schemas/pages.ts';
import { documentOf } from './typeset.ts';

function found(quote: string, change: Partial<PageModel> = {}): string | null {
  const { info, pages } = documentOf(['A letter from Owen Tarrant was read to the members.']);
  const layout = layOut({ info, pages: pages.map((page) => ({ ...page, ...change })) });
  const start = layout.text.indexOf('Owen');
  const anchor = anchorOf(layout, { start, end: start + 'Owen Tarrant'.length });
  const span = anchor && resolveAnchor(layout, { ...anchor, quote });
  return span && layout.text.slice(span.start, span.end);
}

it.each(['Owen\ufffd Tarrant\ufffd', 'Owen!Tarrant', 'Ow en Tar rant'])('finds the words of %s', (quote) => {
  expect(found(quote)).toBe('Owen Tarrant');
});

it('takes the words in the place of gibberish only where OCR has repaired the page', () => {
  expect(found('2ZHQ 7DUUDQW', { layerFinding: 'broken-letters', textSource: 'mixed' })).toBe('Owen Tarrant');
  expect(found('2ZHQ 7DUUDQW')).toBeNull();
});
