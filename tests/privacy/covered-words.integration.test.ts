// Words under tape and markers, through each engine and every way out.
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import PDFDocument from 'pdfkit';
import { expect, it } from 'vitest';
import { markedPlaces } from '#pipeline/public/markers.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { minutebook } from '../apps/command.ts';
import { fileOf } from '../exports/pdf/reading.ts';
import { coveredScan, film, streaky, tape } from '../pipeline/ocr/covered-scans.ts';
import { engines, modelsFor } from '../pipeline/ocr/engines.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { openOutlets } from './outlets.ts';
import { pageImage, waysOut } from './ways-out.ts';

const secrets = /Kathleen|Quill|Morris|Vance|Abigail|Pryce|Dorothy|Nash|Edmund|Roper|tenant|arrears/;

/** Red ink shows what is left of the covered words in an image. */
async function scanOf(date: string) {
  const { canvas, placed } = coveredScan(
    [
      'Alder Falls Parish Council',
      `Minutes of the meeting held on ${date}`,
      '1. Correspondence',
      'The clerk read a letter from Fletcher Amato about the hall.',
      ['A letter from [Kathleen Quill] about the pond was read.', streaky()],
      ['[Morris Vance] had written about the lamps.', tape(0.05)],
      ['The clerk had answered [Abigail Pryce]', tape(0.15)],
      ['A note from [Dorothy Nash] was put on file.', streaky({ degrees: 45 })],
      ['A card from [Edmund Roper] was put on file.', film('rgba(0,0,0,0.6)')],
      ['[The tenant of the mill is in arrears.]', tape(0.07)],
      '2. New bench',
      ['It was resolved that the application be [not] approved.', tape(0.18)],
    ],
    { ink: '#600000' },
  );
  const document = new PDFDocument({ size: [placed.pageWidth, placed.pageHeight] });
  document.image(canvas.toBuffer('image/png'), 0, 0, { width: placed.pageWidth }).end();
  return Buffer.concat(await Array.fromAsync<Buffer>(document));
}

/** However pale they are. */
function redPixels(file: string): number {
  const image = execFileSync('pdftoppm', ['-r', '150', file], { maxBuffer: Infinity });
  const pixels = image.subarray(image.indexOf('\n255\n') + 5);
  return pixels.filter((red, at) => at % 3 === 0 && red > 2 + (pixels[at + 1] ?? 255)).length;
}

it('keeps covered words from every way out with both engines, until a person decides', async () => {
  const scans = await Array.fromAsync(engines, async (engine, at) => {
    const bytes = await scanOf(`12 March ${2023 + at}`);
    return { engine, bytes, id: hash('sha256', bytes) };
  });
  const outlets = await openOutlets(scans.map(({ id }) => id));
  const { folder, library, cli } = outlets;
  const store = path.join(folder, 'store');
  const recordOf = async (id: string) =>
    (await meetingsIn(await openFolderStore(store, { create: false }))).find((record) => record.id === id);
  for (const { engine, bytes, id } of scans) {
    const file = path.join(folder, `${engine}.pdf`);
    fs.writeFileSync(file, bytes);
    expect(redPixels(file)).toBeGreaterThan(2_000);
    const models = { MINUTEBOOK_OCR_MODELS: modelsFor(engine) };
    expect(await minutebook(['import', file, '--store', store, '--quiet'], folder, models)).toMatchObject({ code: 0 });
    const record = await recordOf(id);
    expect(record?.extraction.coverage.secondEnginePages ?? []).toEqual(engine === 'paddle' ? [1] : []);
    expect(record?.items[1]?.decisions[0]?.text).toContain('not approved');
    expect(record?.issues).toContainEqual(expect.objectContaining({ code: 'TEXT_LOST', path: '/items/1/decisions/0' }));
    await library.correct(id, [{ op: 'clear' }]);
  }

  const shown = await Array.fromAsync(waysOut, async ({ name, ask }) => [name, [await ask(outlets)].join()] as const);
  for (const [name, text] of shown) {
    expect(text, name).not.toMatch(secrets);
    expect(text, name).not.toContain(pageImage);
  }
  expect(Object.fromEntries(shown)['website with its PDFs']).toContain('Fletcher Amato');

  await cli('export', '--to', 'pdf', '--public', '--out', 'pdfs');
  for (const { engine, id } of scans) {
    expect(redPixels(fileOf(path.join(folder, 'pdfs'), id)), engine).toBe(0);
    const places = async () => markedPlaces((await recordOf(id)) ?? {}).map(({ start }) => `${start}`);
    await cli('masks', 'reject', id, ...(await places()));
    expect(await places()).toEqual([]);
    expect(await outlets.http('review', `documents/${id}/public-view`)).toContain('Abigail');
  }
});
