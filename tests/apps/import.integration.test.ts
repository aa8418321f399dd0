import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { minutesRecord } from '#schemas/record.ts';
import { descendantsOf, isGone } from '../servers/cluster.ts';
import { end, hashesBelow, makePdf, minutebook, minutesLines, start, until } from './command.ts';

const documents = 40;
const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-import-'));
const minutes = path.join(scratch, 'minutes');
const undisturbed = path.join(scratch, 'undisturbed');
let newStores = 0;
const newStore = (): string => path.join(scratch, `store-${++newStores}`);

/** Everything but the run logs and arrivals, which alone know times, and the folder for unfinished files. */
const objectsOf = (store: string) =>
  hashesBelow(store, (file) => !/^(?:arrivals|runs|updates|catalogue|\.)/.test(file));
const recordsIn = (store: string): number => fs.globSync('records/*/*', { cwd: store }).length;

/** What every store must be after the last run on it: complete, whole, and the same as if nothing had happened. */
function expectWhole(store: string): void {
  for (const file of Object.keys(objectsOf(store)).filter((name) => name.startsWith('records')))
    expect(minutesRecord.safeParse(JSON.parse(fs.readFileSync(path.join(store, file), 'utf8'))).error).toBeUndefined();
  expect(fs.existsSync(path.join(store, '.incoming')) ? fs.readdirSync(path.join(store, '.incoming')) : []).toEqual([]);
  expect(objectsOf(store)).toEqual(objectsOf(undisturbed));
  expect(new Set(fs.globSync('arrivals/*/*', { cwd: store }).map(path.dirname)).size).toBe(documents);
}

beforeAll(async () => {
  fs.mkdirSync(minutes);
  for (let number = 0; number < documents; number++) {
    // Two of one day would be versions that nothing orders.
    const lines = minutesLines(number).map((line) => (number < 28 ? line : line.replace('March', 'January')));
    fs.writeFileSync(path.join(minutes, `${String(number).padStart(3, '0')}.pdf`), await makePdf([{ lines }]));
  }
  const { code, stderr } = await minutebook(['import', minutes, '--store', undisturbed, '--quiet', '--jobs', '1']);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
});
afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

describe('an import of many PDFs', () => {
  it('leaves one original, one set of pages, one text and one record of each', () => {
    const rooms = Object.keys(objectsOf(undisturbed)).map((file) => file.split(path.sep)[0] ?? '');
    const counts = Object.fromEntries(
      [...Map.groupBy(rooms, (room) => room)].map(([room, files]) => [room, files.length]),
    );
    expect(counts).toEqual({
      current: documents,
      format: 1,
      history: 2 * documents,
      originals: documents,
      pages: documents,
      records: documents,
      text: documents,
    });
  });

  it('finishes after a kill -9 in the middle: nothing twice, nothing half-written, no process left', async () => {
    const store = newStore();
    const killed = start(['import', minutes, '--store', store, '--quiet', '--jobs', '2']);
    const ended = end(killed);
    await until(() => recordsIn(store) >= 8);
    const children = descendantsOf(killed.pid ?? 0);
    killed.kill('SIGKILL');
    expect((await ended).signal).toBe('SIGKILL');
    expect(children.length).toBeGreaterThan(0);
    await until(() => children.every(isGone));
    const before = recordsIn(store);
    expect(before).toBeLessThan(documents);
    const again = await minutebook(['import', minutes, '--store', store, '--json', '--quiet']);
    const report = JSON.parse(again.stdout);
    expect(again.code).toBe(0);
    expect(report).toMatchObject({ failed: 0, left: 0, duplicates: [] });
    expect(report.known).toBeGreaterThanOrEqual(before);
    expect(report.known + report.read).toBe(documents);
    expectWhole(store);
  });

  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('stops in good order at %s with exit code %i, and goes on from there', async (signal, code) => {
    const store = newStore();
    const stopped = start(['import', minutes, '--store', store, '--json', '--quiet', '--jobs', '2']);
    const ended = end(stopped);
    await until(() => recordsIn(store) >= 8);
    stopped.kill(signal);
    const { code: exitCode, stdout } = await ended;
    expect(exitCode).toBe(code);
    const done = recordsIn(store);
    expect(JSON.parse(stdout)).toMatchObject({ read: done, left: documents - done, failed: 0 });
    expect((await minutebook(['import', minutes, '--store', store, '--quiet'])).code).toBe(0);
    expectWhole(store);
  });

  it('is the same byte by byte with one job and with two, from two folders', async () => {
    const elsewhere = path.join(scratch, 'elsewhere', 'deeper');
    fs.cpSync(minutes, elsewhere, { recursive: true });
    const store = newStore();
    expect((await minutebook(['import', elsewhere, '--store', store, '--quiet', '--jobs', '2'])).code).toBe(0);
    expectWhole(store);
  });

  it('lets two imports into the same store at the same time end in the same objects', async () => {
    const store = newStore();
    const both = await Promise.all(
      [0, 1].map(() => minutebook(['import', minutes, '--store', store, '--quiet', '--jobs', '1'])),
    );
    expect(both.map(({ code }) => code)).toEqual([0, 0]);
    expectWhole(store);
  });

  it('is done at once the second time: everything is known', async () => {
    const { stdout } = await minutebook(['import', minutes, '--store', undisturbed, '--json', '--quiet']);
    expect(JSON.parse(stdout)).toMatchObject({ known: documents, read: 0, failed: 0, left: 0 });
  });
});
