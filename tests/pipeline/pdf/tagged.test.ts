// Paragraphs of tagged PDFs, from the structure tree to the blocks of the layout.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import PDFDocument from 'pdfkit';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { openReaderPool, type ReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';

let folder: string;
let pool: ReaderPool;

beforeAll(async () => {
  folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-tagged-test-'));
  pool = await openReaderPool({ size: 1 });
});

afterAll(async () => {
  await pool.close();
  await rm(folder, { recursive: true });
});

/** Prints evenly spaced lines, with each list of lines as one element. */
async function pdfOf(paragraphs: string[][], role: string | null): Promise<Buffer> {
  const pdf = new PDFDocument({ tagged: role !== null, compress: false });
  let y = 100;
  pdf.font('Courier').fontSize(10);
  for (const lines of paragraphs) {
    const print = () => {
      for (const line of lines) {
        y += 12;
        pdf.text(line, 60, y, { lineBreak: false });
      }
    };
    if (role === null) print();
    else if (role === 'LI')
      pdf.addStructure(
        pdf.struct('L', {}, [pdf.struct('LI', {}, [pdf.struct('LBody', {}, [pdf.struct('P', {}, print)])])]),
      );
    else pdf.addStructure(pdf.struct(role, {}, print));
  }
  pdf.end();
  return buffer(pdf);
}

async function blocksOf(bytes: Buffer): Promise<string[][]> {
  const file = path.join(folder, 'document.pdf');
  await writeFile(file, bytes);
  return layOut(await pool.read(file)).blocks.map(({ lines }) => lines.map(({ text }) => text));
}

describe('a tagged PDF', () => {
  const fullLines = [
    ['The treasurer reported that the roof repair was paid in May.'],
    ['The board agreed to ask two more firms for a written tender.'],
  ];

  it.each(['P', 'H2', 'LI'])('ends a paragraph at the end of a %s element, although its line is full', async (role) => {
    expect(await blocksOf(await pdfOf(fullLines, null))).toEqual([fullLines.flat()]);
    expect(await blocksOf(await pdfOf(fullLines, role))).toEqual(fullLines);
  });

  it('keeps the wrapped lines of a narrow paragraph together', async () => {
    const narrow = [['Carried with 12 In', 'Favour, 2 Against']];
    expect(await blocksOf(await pdfOf(narrow, null))).toHaveLength(2);
    expect(await blocksOf(await pdfOf(narrow, 'P'))).toEqual(narrow);
  });

  it('keeps apart the lines that were broken by hand within one paragraph', async () => {
    const lines = ['The meeting dealt with the following matters, in this order:', '1. Roof', '2. Drains'];
    expect(await blocksOf(await pdfOf([lines], 'P'))).toEqual(lines.map((line) => [line]));
  });

  it('joins a sentence whose lines a converter tagged one by one', async () => {
    const lines = ['The board agreed to ask two more firms for a written tender', 'before the end of June.'];
    expect(
      await blocksOf(
        await pdfOf(
          lines.map((line) => [line]),
          'P',
        ),
      ),
    ).toEqual([lines]);
  });

  it('is read as an untagged one if its tree is damaged', async () => {
    const damaged = (await pdfOf(fullLines, 'P')).toString('latin1').replace('/Nums [', '/Nums (');
    expect(await blocksOf(Buffer.from(damaged, 'latin1'))).toEqual([fullLines.flat()]);
  });
});
