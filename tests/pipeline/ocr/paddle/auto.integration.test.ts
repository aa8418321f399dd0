// The default engine: PP-OCR where its models are installed, an offer in a terminal, and stores that move between machines.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { makePdf, minutesLines, program } from '#tests/apps/command.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { readWorn } from '#tests/upgrade/worn-scan.ts';
import { faultyMinutes } from '../ink/faulty-minutes.ts';
import { startHub } from './mock-hub.ts';
import { noModels, testModels } from './test-models.ts';

function saved(pdf: Uint8Array) {
  const file = path.join(newFolder(), 'minutes.pdf');
  fs.writeFileSync(file, pdf);
  return file;
}

const scan = saved(faultyMinutes('none'));
const pagesOfPaddle = async (store: string) => (await readWorn(store)).record.extraction.coverage.secondEnginePages;

it.each([
  ['with', 'without', 'auto', [1]],
  ['with', 'without', 'paddle', [1]],
  ['without', 'with', 'auto', undefined],
  ['with', 'with', 'tesseract.js', undefined],
])('reads a scan once %s the models, and masks it %s them (%s)', async (first, second, engine, pages) => {
  const store = newFolder();
  const on = (machine: string) =>
    cliFor(store, { MINUTEBOOK_OCR_MODELS: machine === 'with' ? testModels() : noModels });
  await on(first).json('import', scan, '--ocr-engine', engine);
  const { record, text } = await readWorn(store);
  await on(second).json('corrections', 'mask', record.id, 'Boris Plum');
  const masked = await readWorn(store);
  expect([masked.text, masked.record.review?.masks?.length]).toEqual([text, 1]);
  expect(await pagesOfPaddle(store)).toEqual(pages);
  expect(fs.globSync('ocr/*/*/1.json.gz', { cwd: store })).toEqual([
    expect.stringContaining(pages ? '-paddle' : '-eng'),
  ]);
});

/** `script` gives the import a terminal. `answer` is called at the question. */
async function importInTerminal(file: string, answer: (models: string) => string) {
  const hub = await startHub((_, response) => response.writeHead(404).end());
  const [store, models] = [newFolder(), newFolder()];
  const command = [process.execPath, program, 'import', file, '--store', store].map((word) => `"${word}"`).join(' ');
  const env = { PATH: process.env.PATH, HF_ENDPOINT: hub.url, MINUTEBOOK_OCR_MODELS: models };
  const terminal = spawn('script', ['-qec', command, '/dev/null'], { env });
  let printed = '';
  terminal.stdout.on('data', (piece) => {
    printed += piece;
    if (printed.endsWith('[y/n/w/l] ')) terminal.stdin.write('l\n');
    if (printed.endsWith('[y/n] ')) terminal.stdin.write(`${answer(models)}\n`);
  });
  await once(terminal, 'close');
  expect(terminal.exitCode, printed).toBe(0);
  return { printed, requests: hub.requests.length, pages: await pagesOfPaddle(store) };
}

it('asks nothing about minutes without scans', async () => {
  const { printed } = await importInTerminal(saved(await makePdf([{ lines: minutesLines(1) }])), () => 'n');
  expect(printed).not.toContain('[y/n]');
});

it.each([
  ['n', 0, /31 MB/],
  ['y', 1, /HTTP 404/],
])('goes on without the models after the answer %s, if they do not come', async (answer, requests, message) => {
  expect(await importInTerminal(scan, () => answer)).toEqual({
    printed: expect.stringMatching(message),
    requests,
    pages: undefined,
  });
});

it('reads the first scan with the models that have arrived by the end of the offer', async () => {
  const { pages } = await importInTerminal(scan, (models) => {
    fs.cpSync(testModels(), models, { recursive: true });
    return 'y';
  });
  expect(pages).toEqual([1]);
});
