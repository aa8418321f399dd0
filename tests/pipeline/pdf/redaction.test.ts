// Text that was blacked out or marked for redaction, on text pages and searchable scans.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { pageIssues } from '#extractors/validation/page-checks.ts';
import { content, onePage, type RawObject } from '#fixtures/hostile/raw-pdf.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-redaction-test-'));
const readers = await openReaderPool({ size: 1 });
afterAll(async () => {
  await readers.close();
  fs.rmSync(folder, { recursive: true, force: true });
});

const greyImage = (side: number, grey: number): RawObject => ({
  entries: `/Subtype /Image /Width ${side} /Height ${side} /ColorSpace /DeviceGray /BitsPerComponent 8`,
  data: new Uint8Array(side * side).fill(grey),
});

async function read(drawing: string, page = '') {
  const file = path.join(folder, 'minutes.pdf');
  const resources = '/XObject << /Scan 6 0 R /Patch 7 0 R >> /ExtGState << /Faint << /ca 0.3 /CA 0.3 >> >>';
  fs.writeFileSync(file, onePage(content(drawing), [greyImage(64, 255), greyImage(2, 0)], { resources, page }));
  const document = await readers.read(file);
  const layout = layOut(document);
  const warnings = pageIssues(layout, document.info).filter(({ code }) => code === 'HIDDEN_TEXT');
  return { text: layout.text.replace(/\s+/gu, ' ').trim(), warnings, cached: JSON.stringify(document) };
}

const at = (x: number, y: number, words: string): string => `BT /F1 11 Tf ${x} ${y} Td (${words}) Tj ET`;
/** The name takes x from 172 to 222, on the baseline 600. */
const text = [
  at(60, 614, 'The Board heard one appeal against a bill for water.'),
  at(60, 600, 'The appeal came from'),
  at(172, 600, 'Zebrowski'),
  at(226, 600, 'of Alder Road.'),
  at(60, 586, 'It was granted without a vote by the whole Board.'),
].join('\n');
const rest =
  'The Board heard one appeal against a bill for water. The appeal came from of Alder Road. It was granted without a vote by the whole Board.';
const scan = 'q 595 0 0 842 0 0 cm /Scan Do Q';
const annotation = (entries: string): string => `/Annots [<< /Type /Annot ${entries} >>]`;
const rect = '/Rect [171 596 223 611]';
const quad = '/QuadPoints [171 611 223 611 171 596 223 596]';

describe.each([
  ['a text page', text],
  ['a scan with an invisible layer', `${scan} q 3 Tr ${text} Q`],
  ['a scan over its layer', `${text} ${scan}`],
])('on %s', (_, page) => {
  it.each([
    ['a black box', '171 596 52 15 re f', ''],
    ['a white box', '1 g 171 596 52 15 re f', ''],
    ['a low box', '171 599 52 7 re f', ''],
    ['a box over most of it', '171 596 32 15 re f', ''],
    ['a box for each letter', [0, 1, 2, 3, 4, 5, 6, 7].map((n) => `${171 + 6.5 * n} 596 6.5 15 re f`).join(' '), ''],
    ['a skewed box', '171 596 m 223 597 l 223 611 l 171 610 l f', ''],
    ['a rounded box', '174 596 m 220 596 l 224 596 224 611 220 611 c 174 611 l 170 611 170 596 174 596 c f', ''],
    ['a marker stroke', '10 w 171 603 m 190 605 205 602 223 604 c S', ''],
    ['a black image', 'q 52 0 0 15 171 596 cm /Patch Do Q', ''],
    ['a Square annotation', '', annotation(`/Subtype /Square ${rect} /IC [0 0 0] /C [0 0 0]`)],
    ['a black highlight', '', annotation(`/Subtype /Highlight ${rect} ${quad} /C [0 0 0]`)],
  ])('a name under %s is left out', async (_kind, drawing, entries) => {
    const found = await read(`${page} ${drawing}`, entries);
    expect(found.text).toBe(rest);
    expect(found.warnings).not.toEqual([]);
  });

  it.each([
    ['a Rect', annotation(`/Subtype /Redact ${rect}`)],
    ['QuadPoints within a larger Rect', annotation(`/Subtype /Redact /Rect [50 580 400 630] ${quad}`)],
    ['damaged QuadPoints', annotation(`/Subtype /Redact ${rect} /QuadPoints [1 2 3]`)],
    ['the hidden flag', annotation(`/Subtype /Redact ${rect} /F 2`)],
    ['a rotated page', `/Rotate 90 ${annotation(`/Subtype /Redact ${rect} ${quad}`)}`],
    ['a cropped page upside down', `/Rotate 180 /CropBox [20 30 580 800] ${annotation(`/Subtype /Redact ${rect}`)}`],
    [
      'a link',
      `/Annots [<< /Subtype /Redact ${rect} >> << /Subtype /Link ${rect} /A << /S /URI /URI (https://example.org/Zebrowski) >> >>]`,
    ],
  ])('a name under a Redact annotation with %s is in no text or cache', async (_kind, entries) => {
    const found = await read(page, entries);
    expect(found.text).toBe(rest);
    expect(found.cached).not.toContain('Zebrowski');
    expect(found.warnings).toContainEqual(
      expect.objectContaining({ severity: 'warning', message: expect.stringContaining('never applied') }),
    );
  });

  it.each([
    ['a yellow highlight', '', annotation(`/Subtype /Highlight ${rect} ${quad} /C [1 1 0]`)],
    ['a translucent box', '/Faint gs 171 596 52 15 re f', ''],
    ['a frame', '171 596 52 15 re S', ''],
    [
      'a rounded frame',
      '170 595 m 224 595 l 226 595 226 612 224 612 c 170 612 l h 171 596 m 223 596 l 225 596 225 611 223 611 c 171 611 l f*',
      '',
    ],
    ['a thick underline', '171 596 52 3 re f', ''],
  ])('a name with %s stays', async (_kind, drawing, entries) => {
    const found = await read(`${page} ${drawing}`, entries);
    expect(found.text).toContain('came from Zebrowski of');
    expect(found.warnings).toEqual([]);
  });
});

it('a box hides a word of a layer that was added after it', async () => {
  expect((await read(`${scan} 171 596 52 15 re f 3 Tr ${text}`)).text).toBe(rest);
});

it('a background under a scan hides nothing', async () => {
  expect((await read(`1 g 0 0 595 842 re f 3 Tr ${text} ${scan}`)).text).toContain('Zebrowski');
});
