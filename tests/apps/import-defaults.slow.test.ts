// What `import`, `retry`, `reextract` and `extract` do without options.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { zipSync } from 'fflate';
import { afterAll, describe, expect, it } from 'vitest';
import { corruptPage } from '#fixtures/hostile/broken.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { docx, paragraph, run } from '../pipeline/formats/documents.ts';
import { makePdf, minutebook, minutesLines } from './command.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-defaults-'));
afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

function delivery(name: string, files: Record<string, string | Uint8Array>) {
  const [folder, store] = [path.join(scratch, name), path.join(scratch, `${name}-store`)];
  const add = (more: typeof files) => {
    fs.mkdirSync(folder, { recursive: true });
    for (const [file, content] of Object.entries(more)) fs.writeFileSync(path.join(folder, file), content);
  };
  add(files);
  const command = (...args: string[]) => minutebook([...args, '--store', store, '--jobs', '1']);
  const column = async (sql: string) =>
    (await command('query', sql, '--format', 'csv')).stdout.trim().split(/\r?\n/).slice(1);
  return { folder, add, command, column };
}

const word = (number: number) =>
  docx(
    minutesLines(number)
      .map((line) => paragraph(run(line)))
      .join(''),
  );

describe('a stored file', () => {
  const twoPages = (number: number) =>
    makePdf([{ lines: minutesLines(number) }, { lines: ['4. Footpaths', 'RESOLVED: that the stile be repaired.'] }]);

  it('keeps the options of its import until one is named, while a new file gets the defaults', async () => {
    const { folder, add, command, column } = delivery('options', { 'a.pdf': await twoPages(1) });
    const statuses = () => column('SELECT status FROM documents ORDER BY name');
    await command('import', folder, '--limit', 'pages=1');
    add({ 'b.pdf': await twoPages(2) });
    expect((await command('import', folder)).stderr).toContain('1 file keeps the options of an earlier import');
    expect(await statuses()).toEqual(['partly-read', 'read']);
    expect(JSON.parse((await command('reextract', '--apply', '--json')).stdout)).toMatchObject({ upToDate: 2 });
    const other = await command('reextract', '--apply', '--json', '--ocr', 'never');
    expect(JSON.parse(other.stdout)).toMatchObject({ documents: 2, unchanged: 2 });
    await command('retry', '--limit', 'pages=2');
    expect(await statuses()).toEqual(['read', 'read']);
    const kept = await command('reextract', '--json', '--ocr', 'never');
    expect(JSON.parse(kept.stdout)).toMatchObject({ upToDate: 2 });
  });
});

describe('Word files', () => {
  it('are imported from folders and ZIP files, each by itself, without notes and lock files', async () => {
    const { folder, command, column } = delivery('word', {
      'a.docx': word(1),
      'b.docx': word(2),
      '~$a.docx': 'owner',
      'notes.txt': 'Ask the clerk.',
      'more.zip': zipSync({ 'c.docx': word(3) }),
    });
    expect((await command('import', folder, '--join-pages')).code).toBe(0);
    expect(await column('SELECT name FROM documents ORDER BY name')).toEqual(['a.docx', 'b.docx', 'c.docx']);
  });

  it('change the exit code if one cannot be read', async () => {
    const { folder, command, column } = delivery('damaged', { 'a.docx': word(1), 'b.docx': word(2).slice(0, 300) });
    expect(await command('import', folder)).toMatchObject({
      code: errorTable.not_pdf.exitCode,
      stderr: expect.stringContaining('b.docx'),
    });
    expect(await column("SELECT name FROM documents WHERE status = 'read'")).toEqual(['a.docx']);
  });
});

it('exits with 8 for a lost page', async () => {
  const { folder, command } = delivery('lost', { 'a.pdf': corruptPage() });
  expect((await command('import', folder)).code).toBe(errorTable.partial.exitCode);
  expect(await command('import', folder)).toMatchObject({
    code: errorTable.partial.exitCode,
    stderr: expect.stringContaining('still lacks a page'),
  });
  expect((await minutebook(['extract', path.join(folder, 'a.pdf')])).code).toBe(errorTable.partial.exitCode);
});
