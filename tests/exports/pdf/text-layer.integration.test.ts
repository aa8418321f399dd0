import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { turnedBox } from '#extractors/layout/geometry/rotation.ts';
import type { TextLine } from '#pipeline/public/pdf-writer/invisible-text.ts';
import { startPdfA } from '#pipeline/public/pdf-writer/pdfa.ts';
import { identity } from '#pipeline/readers/pdf/matrix.ts';
import { pdfaViolations } from '#tests/servers/verapdf.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { outlineOf, pdftotext, withPdfjs } from './reading.ts';

afterAll(removeFolders);

const sentences = [
  'Økonomiudvalget på Ærø besluttede i går',
  'Größe Beschlüsse päätös yksimielisesti höjd',
  'Séance à huis œuvre reunião eleição señor ĳs',
  'Łódź Δήμος Совет 議事録 𝒜lpha €5 (a) \\ <b>',
];
const size = { width: 600, height: 600 };

/** The words are half a point apart, as tight OCR boxes can be. */
function lineOf(sentence: string, row: number, turned: TextLine['turned']): TextLine {
  let x = 50;
  const words = sentence.split(' ').map((text) => {
    const width = 6 * text.length;
    x += width + 0.5;
    return { text, box: turnedBox(size, [x - width, 60 + 30 * row, width, 11], turned) };
  });
  return { turned, toPrinted: identity, words };
}

function written(turned: TextLine['turned'], title = 'Minutes'): string {
  const file = path.join(emptyFolder(), 'layer.pdf');
  const descriptor = fs.openSync(file, 'w');
  const pdf = startPdfA(descriptor);
  const lines = sentences.map((sentence, row) => lineOf(sentence, row, turned));
  pdf.addPage({ number: 7, bounds: [0, 0, size.width, size.height], rotation: 0, drawing: '', images: '', lines });
  pdf.finish({ title, language: 'da', bookmarks: [{ title, page: 7, top: 0, children: [] }] });
  fs.closeSync(descriptor);
  return file;
}

it.each([0, 90, 180, 270] as const)('Poppler and pdf.js read any Unicode, turned by %i degrees', async (turned) => {
  const file = written(turned);
  const { items } = await withPdfjs(file, async (pdf) => (await pdf.getPage(1)).getTextContent());
  const inPdfjs = items.map((item) => ('str' in item ? item.str : '')).join('');
  for (const text of [pdftotext(file), inPdfjs.replace('ij', 'ĳ')])
    for (const sentence of sentences) expect(text).toContain(sentence);
});

it('markup in a title stays text', async () => {
  const title = 'Æ) >> /OpenAction (</rdf:li> & 𝒜';
  const file = written(0, title);
  expect(await outlineOf(file)).toEqual([`${title} @1`]);
  expect(pdfaViolations([file])).toEqual([]);
});
