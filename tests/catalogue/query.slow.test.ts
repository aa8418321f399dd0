import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Answer } from '#catalogue/query/child.ts';
import { ask, hasSecondStatement } from '#catalogue/query/query.ts';
import { linkedRecords, testFolder, updated } from './archive.ts';
import { inventedRecord, item, storeOf } from './invented.ts';

const hostile = `Robert'); DROP TABLE items;--`;

async function catalogue(): Promise<string> {
  const file = path.join(testFolder(), 'catalogue.sqlite');
  await updated(await storeOf(...linkedRecords, inventedRecord({ name: 'hostile', items: [item(1, hostile)] })), file);
  return file;
}

async function answered(file: string, sql: string, seconds?: number): Promise<Answer[]> {
  return Array.fromAsync(ask(seconds === undefined ? { file, sql } : { file, sql, seconds }));
}

describe('a question in SQL', () => {
  it('is answered with columns and rows', async () => {
    const file = await catalogue();
    expect(await answered(file, `SELECT title, closed, NULL AS unsaid FROM items WHERE title LIKE 'Robert%'`)).toEqual([
      { columns: ['title', 'closed', 'unsaid'] },
      { rows: [[hostile, 0, null]] },
    ]);
  });

  it.each([
    'DELETE FROM items',
    `UPDATE items SET title = ''`,
    'DROP TABLE items',
    'CREATE TABLE more (a)',
    'CREATE TEMP TABLE more (a)',
    `INSERT INTO search_index (search_index) VALUES ('delete-all')`,
    'PRAGMA query_only = OFF',
    'PRAGMA writable_schema = ON',
    'PRAGMA journal_mode = WAL',
    `SELECT load_extension('x')`,
    'BEGIN IMMEDIATE',
    'VACUUM',
  ])('that would write is refused: %s', async (sql) => {
    const file = await catalogue();
    const before = fs.readFileSync(file);
    await expect(answered(file, sql)).rejects.toMatchObject({ code: 'bad_args' });
    expect(fs.readFileSync(file).equals(before)).toBe(true);
  });

  it.each([(out: string) => `ATTACH '${out}' AS other`, (out: string) => `VACUUM INTO '${out}'`])(
    'that would make another file is refused',
    async (sql) => {
      const file = await catalogue();
      const out = path.join(path.dirname(file), 'other.sqlite');
      await expect(answered(file, sql(out))).rejects.toMatchObject({ code: 'bad_args' });
      expect(fs.existsSync(out)).toBe(false);
    },
  );

  it.each([
    ['SELECT 1; SELECT 2', true],
    [`SELECT 'it''s'; /* next */ SELECT 2;`, true],
    ['SELECT 1;;\n-- done; really', false],
    [`SELECT ';' AS "a;b", 2 AS [c;d] /* e; f */;`, false],
  ])('%j has a second statement: %s', (sql, expected) => {
    expect(hasSecondStatement(sql)).toBe(expected);
  });

  it('is not told about PDFs when it takes too long', async () => {
    const endless = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n';
    await expect(answered(await catalogue(), endless, 0.1)).rejects.toMatchObject({
      code: 'limit',
      advice: expect.stringContaining('join'),
    });
  });

  it('counts the time of all its parts, but not that of a slow reader', async () => {
    const file = await catalogue();
    const sql = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n';
    let rows = 0;
    for await (const part of ask({ file, sql: `${sql} LIMIT 1000`, seconds: 2 }))
      if ('rows' in part) rows += part.rows.length;
      else await sleep(2_100);
    expect(rows).toBe(1_000);
    await expect(answered(file, sql, 0.7)).rejects.toMatchObject({ code: 'limit' });
  });

  it.skipIf(process.platform !== 'linux')('sorts in the temporary folder', async () => {
    const [file, folder] = [await catalogue(), testFolder()];
    vi.stubEnv('TMPDIR', folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    const rows = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 100000)';
    await using parts = ask({ file, sql: `${rows} SELECT printf('%01000d', i) p FROM n ORDER BY p DESC` });
    await parts.next();
    await parts.next();
    // SQLite's file has no name, so only the open descriptor shows it.
    expect(spawnSync('sh', ['-c', 'ls -l /proc/*/fd'], { encoding: 'utf8' }).stdout).toContain(`-> ${folder}/`);
  });

  it('runs its first statement only', async () => {
    const file = await catalogue();
    await answered(file, 'SELECT 1; DELETE FROM items');
    expect(await answered(file, 'SELECT count(*) FROM items')).toContainEqual({ rows: [[7]] });
  });

  it.each(['SELECT * FROM nowhere', 'SELEC', '', `SELECT 'open`])(
    'that is no SQL is refused with a sentence: %s',
    async (sql) => {
      await expect(answered(await catalogue(), sql)).rejects.toMatchObject({ code: 'bad_args' });
    },
  );

  it('that never ends is stopped', async () => {
    const endless = 'WITH RECURSIVE n(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM n) SELECT sum(x) FROM n';
    await expect(answered(await catalogue(), endless, 1)).rejects.toMatchObject({ code: 'limit' });
  });

  it('that builds a giant text is refused', async () => {
    await expect(answered(await catalogue(), 'SELECT hex(zeroblob(500000000))')).rejects.toMatchObject({
      code: 'bad_args',
    });
  });

  it('may describe tables', async () => {
    const [head, ...rows] = await answered(await catalogue(), `PRAGMA table_info('meetings')`);
    expect(head).toMatchObject({ columns: expect.arrayContaining(['name']) });
    expect(rows).not.toEqual([]);
  });
});
