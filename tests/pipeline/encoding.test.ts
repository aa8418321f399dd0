// Short texts, about which a statistical guess is often wrong.
import { expect, it } from 'vitest';
import { decodeText } from '#pipeline/system/config/encoding.ts';

it.each(['Ærø', 'på', 'Maße', 'déjà vu', 'Paid £50, or 3½', 'fil;udvalg\r\n1.pdf;Byråd\r\n'])('reads %j', (text) => {
  for (const encoding of ['utf8', 'utf16le', 'latin1'] as const)
    expect(decodeText(Buffer.from(text, encoding))).toBe(text);
});

it('reads Windows-1252 whose first accent comes late', () => {
  expect(decodeText(Buffer.from(`${'a'.repeat(1e6)}ø`, 'latin1')).at(-1)).toBe('ø');
});

it.each(['', '\uFEFF', '<meta charset=utf-8>'])('reads UTF-8 that has one stray byte, after %j', (start) => {
  const bytes = Buffer.concat([Buffer.from(`${start}Søren Ågård `), Buffer.from('© 2024', 'latin1')]);
  expect(decodeText(bytes)).toBe(`${start.replace('\uFEFF', '')}Søren Ågård © 2024`);
});
