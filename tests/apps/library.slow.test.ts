import { execFile } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { goldenCases, goldenFolder } from '#fixtures/golden.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { type Archive, extract, type ImportReport, MinutebookError, openArchive, schemas } from '../../index.ts';
import { minutebook } from './command.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-library-'));
afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

const pdf = path.join(goldenFolder, 'da-association', 'source.pdf');
const expected = JSON.parse(fs.readFileSync(path.join(goldenFolder, 'da-association', 'expected.json'), 'utf8'));

describe('extract', () => {
  it('returns the golden record for a path, a URL and bytes', async () => {
    const bytes = fs.readFileSync(pdf);
    const sources = [path.relative('.', pdf), pathToFileURL(pdf), bytes, new Uint8Array(bytes).buffer];
    const records = await Promise.all(sources.map((source) => extract(source, { name: 'source.pdf' })));
    expect(records).toEqual(sources.map(() => expected));
    expect(new Ajv2020({ validateFormats: false }).validate(schemas.record, records[0])).toBe(true);
  });

  it('applies the limits of each call', async () => {
    const [cut, whole] = await Promise.all([extract(pdf, { limits: { pages: 1 } }), extract(pdf)]);
    expect([cut.extraction.pages.length, whole.extraction.pages.length]).toEqual([1, 2]);
  });

  it.each([
    ['not_pdf', /PDF/, Buffer.from('<html>'), {}],
    ['bad_args', /no file.*missing.pdf/, 'missing.pdf', {}],
    ['bad_args', /path/, 42, {}],
    ['bad_args', /options\.ocr/, pdf, { ocr: true }],
    ['bad_args', /"language"/, pdf, { language: 'da' }],
    ['limit', /fileBytes/, pdf, { limits: { fileBytes: '1kB' } }],
  ])('rejects with %s and names the cause %s', async (code, message, source, options) => {
    const error = await extract(source as never, options as never).catch((caught) => caught);
    expect(error).toBeInstanceOf(MinutebookError);
    expect(error).toMatchObject({ code, message: expect.stringMatching(message), advice: expect.stringMatching(/\w/) });
  });

  it('rejects with the abort reason, and works afterwards', async () => {
    await expect(extract(pdf, { ocr: 'force', signal: AbortSignal.timeout(200) })).rejects.toMatchObject({
      name: 'TimeoutError',
    });
    expect(await extract(pdf)).toEqual(expected);
  });

  it('leaves nothing that keeps the program alive', async () => {
    const script = `const { extract, openArchive } = await import('minutebook');
      await openArchive(process.argv[2]);
      console.log((await extract(process.argv[1])).meeting.date);
      setTimeout(() => console.log('still running'), 5000).unref();`;
    const args = ['--input-type=module', '-e', script, pdf, path.join(scratch, 'left-open')];
    expect(await promisify(execFile)(process.execPath, args, { cwd: packageRoot })).toEqual({
      stdout: '2018-04-17\n',
      stderr: '',
    });
  });
});

describe('an archive', () => {
  const store = path.join(scratch, 'store');
  const progress: string[] = [];
  let archive: Archive;
  let report: ImportReport;

  beforeAll(async () => {
    const folder = fs.mkdtempSync(path.join(scratch, 'minutes-'));
    for (const name of ['source.pdf', 'z-copy.pdf']) fs.copyFileSync(pdf, path.join(folder, name));
    for (const name of ['broken.pdf', 'notes.txt']) fs.writeFileSync(path.join(folder, name), 'text');
    archive = await openArchive(store);
    report = await archive.import(folder, { onProgress: ({ done, total }) => progress.push(`${done}/${total}`) });
  });
  afterAll(() => archive.close());

  it('reports progress and the outcome of every file', () => {
    expect(progress).toEqual(['1/3', '2/3', '3/3']);
    expect(report).toMatchObject({
      read: 1,
      failed: 1,
      duplicates: 1,
      skipped: [{ path: expect.stringMatching(/notes/) }],
    });
    expect(report.documents.flatMap(({ error }) => error?.code ?? [])).toEqual(['not_pdf']);
  });

  it('gets a record by id or prefix', async () => {
    expect(await archive.get(expected.id)).toEqual(expected);
    expect(await archive.get(expected.id.slice(0, 8))).toEqual(expected);
    expect(await archive.get('0'.repeat(64))).toBeNull();
    await expect(archive.get('../x')).rejects.toMatchObject({ code: 'bad_args' });
  });

  it('searches as the CLI does, also concurrently', async () => {
    const [found, none] = await Promise.all([archive.search('hegn'), archive.search('hegn', { from: '2019' })]);
    expect(found.hits[0]?.title.text).toBe('Nyt hegn mod stien');
    expect(none).toEqual({ hits: [], total: 0 });
    expect(JSON.parse((await minutebook(['search', 'hegn', '--json', '--store', store])).stdout)).toEqual(found);
  });

  it('runs read-only SQL with bound parameters', async () => {
    const sql = 'SELECT title, ? AS echo FROM items WHERE number = ?';
    expect(await archive.query(sql, { parameters: ["'; --", 2] })).toEqual([
      { title: 'Valg af stemmetællere', echo: "'; --" },
    ]);
    await expect(archive.query('DELETE FROM items')).rejects.toMatchObject({ code: 'bad_args' });
    await expect(archive.query('SELECT 1 AS a, 2 AS a')).rejects.toThrow('two columns named "a"');
  });

  it('lists changes from a cursor', async () => {
    const page = await archive.changes();
    expect(page.changes).toMatchObject([{ op: 'upsert', document: expected.id }]);
    expect(await archive.changes({ since: page.cursor })).toEqual({ changes: [], cursor: page.cursor, more: false });
  });

  it('resumes an import after an abort or a failing callback', async () => {
    const other = await openArchive(path.join(scratch, 'aborted'));
    const stop = new AbortController();
    const onProgress = () => stop.abort(new Error('Enough'));
    await expect(other.import(goldenFolder, { jobs: 1, signal: stop.signal, onProgress })).rejects.toThrow('Enough');
    await expect(other.import(pdf, { onProgress: () => JSON.parse('{') })).rejects.toThrow(SyntaxError);
    const { known, read } = await other.import(goldenFolder, { jobs: 1 });
    expect(Math.min(known, read)).toBeGreaterThan(0);
    expect(known + read).toBe(goldenCases.length);
    await other.close();
    await expect(other.changes()).rejects.toThrow('The archive is closed');
  });

  it('is not created when create is false', async () => {
    await expect(openArchive(path.join(scratch, 'none'), { create: false })).rejects.toMatchObject({
      code: 'bad_args',
    });
    expect(fs.existsSync(path.join(scratch, 'none'))).toBe(false);
  });
});
