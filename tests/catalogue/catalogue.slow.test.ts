import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { goldenFolder } from '#fixtures/golden.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { minutebook } from '../apps/command.ts';
import { testFolder } from './archive.ts';
import { inventedRecord, item, keep, section } from './invented.ts';
import { klithedeArchive } from './klithede.ts';

async function storeFolder(folder: string): Promise<string> {
  const store = path.join(folder, 'store');
  const opened = await openFolderStore(store, { create: true });
  for (const record of klithedeArchive()) await keep(opened, record);
  return store;
}

describe('the command line', () => {
  let store = '';
  beforeAll(async () => {
    const folder = fs.mkdtempSync(path.join(fs.realpathSync('/tmp'), 'minutebook-ask-'));
    store = await storeFolder(folder);
    const hostile = '\u001b[31mRed\u001b[0m \u202Etxt.exe =1+1 <script>';
    await keep(
      await openFolderStore(store, { create: false }),
      inventedRecord({
        name: 'hostile',
        body: 'Fjendtlig',
        items: [item(1, hostile, { caseNumber: '=2+5', sections: [section(hostile)] })],
      }),
    );
    return () => fs.rmSync(folder, { recursive: true });
  });

  it('makes the catalogue before the first answer, says so, and is silent when nothing changed', async () => {
    const first = await minutebook(['search', 'kloakering', '--store', store]);
    expect(first.code).toBe(0);
    expect(first.stderr).toMatch(/Catalogue .*catalogue\.sqlite built: 28 documents added in \d/);
    expect(first.stdout).toContain('[spildevandskloakering]');
    const second = await minutebook(['search', 'kloakering', '--store', store]);
    expect(second.stderr).toBe('');
    expect(second.stdout).toBe(first.stdout);
  });

  it('searches with filters and gives page and box to a program', async () => {
    const { stdout } = await minutebook([
      'search',
      'cykelsti',
      '--body',
      'Byrådet',
      '--from',
      '2023',
      '--outcome',
      'adopted',
      '--limit',
      '1',
      '--json',
      '--store',
      store,
    ]);
    expect(JSON.parse(stdout)).toMatchObject({
      total: 2,
      hits: [{ body: 'Byrådet', page: 2, box: [70, 100, 200, 12], outcomes: ['adopted'] }],
    });
  });

  it('answers SQL as a table, as CSV a spreadsheet may open, and as JSON', async () => {
    const ask = (...more: string[]) =>
      minutebook([
        'query',
        `SELECT title, case_number FROM items WHERE title LIKE '%script%'`,
        '--store',
        store,
        ...more,
      ]);
    const table = await ask();
    expect(table.stdout).toBe(
      'title                        case_number\nRed txt.exe =1+1 <script>  =2+5\n'.replace('title    ', 'title  '),
    );
    const csv = await ask('--format', 'csv');
    expect(csv.stdout.split('\r\n')[1]).toMatch(/,'=2\+5$/);
    const json = await ask('--json');
    expect(JSON.parse(json.stdout)).toEqual([{ title: expect.stringContaining('\u202E'), case_number: '=2+5' }]);
  });

  it.each([
    ['search', 'script'],
    ['case', '=2+5'],
    ['stats'],
    ['query', "SELECT * FROM sections WHERE text LIKE '%script%'"],
  ])('shows nothing that a terminal would obey: %s', async (...args) => {
    const { stdout, code } = await minutebook([...args, '--store', store]);
    expect(code).toBe(0);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what is looked for.
    expect(stdout).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f\u202a-\u202e]/);
  });

  it('threads a case, accounts for a person, and sums up the store', async () => {
    const thread = await minutebook(['case', '05.01.00-P20-9-22', '--store', store]);
    expect(thread.stdout).toMatch(/Teknisk Udvalg[\s\S]*Økonomiudvalget[\s\S]*Byrådet/);
    const account = await minutebook(['person', 'Ladegren', '--store', store]);
    expect(account.stdout).toContain('initials and surname, same party and term');
    const stats = await minutebook(['stats', '--store', store]);
    expect(stats.stdout).toMatch(/28 documents[\s\S]*2022[\s\S]*█/);
  });

  it.each([
    ['search', '"open'],
    ['search', 'x', '--body', 'Nowhere'],
    ['search', 'x', '--outcome', 'liked'],
    ['query', 'DELETE FROM items'],
    ['case', '99.99'],
    ['person', 'Nobody'],
  ])('tells what is wrong with %s %s', async (...args) => {
    const { code, stderr } = await minutebook([...args, '--store', store]);
    expect(code).toBe(1);
    expect(stderr).toMatch(/[a-z]{3,}.*\./);
  });

  it('takes -word as a search term, but refuses a misspelled option', async () => {
    const run = (...args: string[]) => minutebook(['search', 'script', ...args, '--json', '--store', store]);
    expect(JSON.parse((await run('-hus', '--language', 'DA')).stdout).total).toBe(1);
    expect(JSON.parse((await run('-txt')).stdout).total).toBe(0);
    expect(await run('--limt', '3')).toMatchObject({ code: 1, stderr: expect.stringContaining('--limt') });
  });

  it('renames a body, exports the new name and undoes it', async () => {
    const run = (...args: string[]) => minutebook([...args, '--store', store]);
    const out = path.join(path.dirname(store), 'export');
    await run('bodies', 'rename', 'Fjendtlig', 'Venlig');
    await run('export', '--to', 'csv', '--all', '--out', out, '--from', '2020');
    expect(fs.readFileSync(path.join(out, 'bodies.csv'), 'utf8')).toContain('Venlig');
    await run('bodies', 'undo');
    expect((await run('bodies')).stdout).toContain('Fjendtlig · Klithede Kommune');
  });

  it('asks a catalogue that was copied away from its store', async () => {
    const copy = path.join(path.dirname(store), 'copy.sqlite');
    await minutebook(['catalogue', '--store', store]);
    fs.copyFileSync(path.join(store, 'catalogue.sqlite'), copy);
    const { stdout } = await minutebook([
      'query',
      'SELECT count(*) AS n FROM meetings',
      '--json',
      '--catalogue',
      copy,
      '--no-update',
      '--store',
      '/nowhere',
    ]);
    expect(JSON.parse(stdout)).toEqual([{ n: 28 }]);
  });
});

describe('a PDF', () => {
  it('is found by its words as soon as it is imported', async () => {
    const store = path.join(testFolder(), 'store');
    const pdf = path.join(goldenFolder, 'da-municipal-a', 'source.pdf');
    await minutebook(['import', pdf, '--store', store, '--quiet']);
    const { stdout } = await minutebook(['search', 'godkendelse dagsordenen', '--json', '--store', store]);
    expect(JSON.parse(stdout)).toMatchObject({
      total: 1,
      hits: [{ title: { text: 'Godkendelse af dagsorden' }, page: 2 }],
    });
  });
});
