// A transcribed minute book through the command line. The tests on the store build on each other.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { scanPdf } from '#fixtures/degraded/scan.ts';
import { bookOf, meetingPage } from '#fixtures/transcribed/book.ts';
import { alto, exportOf, hocr, pageXml, writeFiles } from '#fixtures/transcribed/formats.ts';
import { textLayerReader } from '#pipeline/jobs/review/text-layers.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { documentState, readRecord } from '#pipeline/store/records/repository.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { hashesBelow, minutebook } from '#tests/apps/command.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';

const { pdf, pages } = await bookOf([meetingPage(5), meetingPage(19)]);
const images = Object.fromEntries(pages.map(({ jpeg }, index) => [`${index + 1}.jpg`, jpeg]));

async function extracted(...args: string[]): Promise<{ records: MinutesRecord[]; stderr: string }> {
  const { stdout, stderr } = await minutebook(['extract', ...args, '--jobs', '1']);
  return {
    records: stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
    stderr,
  };
}

const factsOf = ({ meeting, attendance, items }: MinutesRecord) => ({
  meeting: [meeting.organization, meeting.body, meeting.date, meeting.endTime],
  people: attendance.map(({ verbatim, status }) => [verbatim, status]),
  items: items.map(({ number, title, sections, decisions, votes }) => ({
    heading: [number, title],
    sections: sections.map(({ text }) => text),
    decisions: decisions.map(({ text, outcome }) => [text, outcome]),
    votes: votes.map(({ counts }) => counts),
  })),
});

it('gives the facts of the text PDF from PAGE, ALTO and hOCR, without OCR', async () => {
  const root = writeFiles(newFolder(), {
    'text.pdf': pdf,
    'scan.pdf': scanPdf(
      pages.map(({ jpeg }) => ({ jpeg, width: 826, height: 1169 })),
      { resolution: 100 },
    ),
    'scan.hocr': hocr(pages),
  });
  writeFiles(path.join(root, 'transkribus'), exportOf(pages));
  writeFiles(path.join(root, 'vendor'), {
    ...images,
    ...Object.fromEntries(pages.map((page, index) => [`alto/${index + 1}.xml`, alto(page)])),
  });
  const { records } = await extracted(root, '--split');
  const { 'text.pdf': text = [], ...others } = Object.groupBy(records, ({ file }) => file.name);
  expect(text.map(({ meeting, items }) => [meeting.date, items.length])).toEqual([
    ['1924-03-05', 2],
    ['1924-03-19', 2],
  ]);
  expect(Object.keys(others).sort()).toEqual(['scan.pdf', 'transkribus', 'vendor']);
  for (const own of Object.values(others)) {
    expect(own?.map(factsOf)).toEqual(text.map(factsOf));
    expect(own?.map(({ issues }) => issues.map(({ code }) => code))).toEqual(
      text.map(({ issues }) => issues.map(({ code }) => code)),
    );
  }
  expect(others['scan.pdf']?.[1]?.extraction.pages).toMatchObject([
    { number: 2, ocrConfidence: null, transcription: { name: 'scan.hocr', format: 'hocr', producer: 'Sample OCR 1' } },
  ]);
});

it('leaves out a blacked-out word, and its whole line where words have no boxes', async () => {
  const [page] = (await bookOf([meetingPage(5)], { blackedOut: ['Oakes'] })).pages;
  if (!page) throw new Error('No page.');
  const root = writeFiles(newFolder(), {
    'a/1.jpg': page.jpeg,
    'a/1.xml': alto(page),
    'b/1.jpg': page.jpeg,
    'b/1.xml': pageXml(page, '1.jpg'),
  });
  const { records } = await extracted(root);
  const texts = Object.fromEntries(records.map((record) => [record.file.path, JSON.stringify(record.items)]));
  expect(texts['a/1.jpg']).toContain('from Dexter');
  expect(texts['b/1.jpg']).toContain('broken since the autumn');
  expect(texts['b/1.jpg']).not.toContain('Dexter');
  expect(JSON.stringify(records)).not.toContain('Oakes');
});

it('runs OCR on a page whose transcription is of another image, and says so', async () => {
  const files = exportOf(pages);
  const wide = String(files['page/2.xml']).replace(/imageWidth="\d+"/, 'imageWidth="5000"');
  const { records, stderr } = await extracted(
    writeFiles(newFolder(), { ...files, 'page/2.xml': wide }),
    '--ocr-languages',
    'eng',
  );
  expect(records[0]?.extraction.pages.map(({ textSource }) => textSource)).toEqual(['text-layer', 'ocr']);
  expect(stderr).toContain('The transcription 2.xml does not fit page 2');
});

it('reports each image of a folder that cannot be joined', async () => {
  const folder = writeFiles(newFolder(), { ...exportOf(pages), '3.jpg': 'cut off' });
  const report = path.join(newFolder(), 'report.csv');
  const { records, stderr } = await extracted(folder, '--report', report);
  expect(records.map(({ file }) => file.name)).toEqual(['1.jpg', '2.jpg']);
  expect(stderr).toContain('each image is a document of its own');
  expect(fs.readFileSync(report, 'utf8').match(/\d\.jpg,\w+/g)).toEqual(['1.jpg,read', '2.jpg,read', '3.jpg,failed']);
});

describe('in a store', () => {
  const { store, run, json } = cliFor(newFolder());
  const files = exportOf(pages);
  const first = String(files['page/1.xml']);
  const folder = writeFiles(path.join(newFolder(), 'book'), {
    ...files,
    'page/1.xml': first.replace('duckweed', 'duckwood'),
  });
  let id: string;
  const opened = () => openFolderStore(store, { create: false });
  const current = async () =>
    (await readRecord(await opened(), (await documentState(await opened(), id)).record))?.record;
  const exported = async (...args: string[]) => {
    const out = path.join(newFolder(), 'out');
    const { code, stderr } = await run('export', ...args, '--out', out);
    expect(code, stderr).toBe(0);
    return Object.keys(hashesBelow(out)).map((file) => path.join(out, file));
  };

  it('updates the same document from a corrected file, keeps its masks and lets its clearance lapse', async () => {
    expect(await json('import', folder, '--jobs', '1')).toMatchObject({ read: 1, joined: [{ images: 2 }] });
    id = path.basename(fs.readdirSync(path.join(store, 'originals'))[0] ?? '', '.pdf');
    const layerOf = textLayerReader(await opened());
    await json('corrections', 'mask', id, 'Dexter Oakes');
    await json('corrections', 'clear', id);
    expect((await layerOf(id))?.index.text).toContain('duckwood');
    expect(await json('import', folder)).toMatchObject({ known: 1 });
    expect((await current())?.review?.clearance).toBe('cleared');

    writeFiles(folder, { 'page/1.xml': first.replace('A letter was', 'A long letter was') });
    expect(await json('import', folder, '--jobs', '1')).toMatchObject({ read: 1 });
    const text = (await layerOf(id))?.index.text ?? '';
    const review = (await current())?.review;
    expect(text).toContain('duckweed');
    expect(review?.masks?.map(({ start, end }) => text.slice(start, end))).toEqual(['Dexter Oakes']);
    expect(review?.clearance).toBe('lapsed');
    expect(fs.readdirSync(path.join(store, 'originals'))).toHaveLength(1);
  });

  it('writes searchable PDFs with its words, and public ones in which a mask covers the line', async () => {
    const pdfOf = (paths: string[]) => paths.find((file) => file.endsWith(`${id}.pdf`)) ?? '';
    const textOf = (file: string) => execFileSync('pdftotext', [file, '-']).toString();
    expect(textOf(pdfOf(await exported('--to', 'pdf', '--all')))).toContain('A long letter was read from Dexter Oakes');
    const published = pdfOf(await exported('--to', 'pdf', '--public'));
    expect(textOf(published)).toContain('duckweed');
    expect(textOf(published)).not.toContain('Oakes');
    const brightest = (row: number) => {
      const [x, y, width] = pages[0]?.lines[row]?.box.map(Math.round) ?? [];
      const crop = ['-x', `${Number(x) + 2}`, '-y', `${Number(y) + 2}`, '-W', `${Number(width) - 4}`, '-H', '8'];
      const image = execFileSync('pdftoppm', ['-r', '72', '-gray', '-l', '1', ...crop, published]);
      return Math.max(...image.subarray(image.indexOf('\n255\n') + 5));
    };
    expect(brightest(4)).toBeLessThan(80);
    expect(brightest(5)).toBeGreaterThan(200);
  });

  it('puts every version of its files in a bag', async () => {
    const bagged = (await exported('--to', 'bagit', '--all')).filter((file) => file.includes('transcriptions'));
    expect(bagged).toHaveLength(3);
    expect(bagged.map((file) => fs.readFileSync(file, 'utf8'))).toContain(files['page/2.xml']);
  });

  it('is verified, and erased with its document', async () => {
    const kept = () => Object.keys(hashesBelow(store, (key) => key.includes('transcription.')));
    expect((await run('verify')).code).toBe(0);
    for (const key of kept()) fs.truncateSync(path.join(store, key), 9);
    expect((await run('verify')).stdout).toContain('The transcription is missing or damaged');
    expect((await run('remove', id, '--whole-file', '--yes')).code).toBe(0);
    expect(kept()).toEqual([]);
  });
});
