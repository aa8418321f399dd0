import fs from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { exportStore } from '#exports/export.ts';
import type { ExportFormat } from '#exports/format.ts';
import { openOutFolder } from '#exports/output/out-folder.ts';
import { withBoundary } from '../protected.ts';
import { emptyFolder, exported, removeFolders, selection } from './exporting.ts';
import { inventedRecord, storeOf } from './invented.ts';

afterAll(removeFolders);

const open = (place: string) => openOutFolder(place, { public: false, onlyCleared: false });
const manifest = { format: 'ndjson', cursor: '0', public: false };

async function write(place: string, content: string): Promise<void> {
  const folder = await open(place);
  await folder.put('items.ndjson', content);
  await folder.commit(manifest);
}

const order = { selection, settings: { baseUrl: 'https://example.org/' } };
const never = new AbortController().signal;

/** A format that gives up in the middle. */
const failing = (error: Error): ExportFormat => ({
  name: 'failing',
  summary: '',
  async open(folder) {
    const file = await folder.file('half.txt');
    return {
      async add() {
        await file.write('half');
        throw error;
      },
      remove: async () => undefined,
      finish: async () => undefined,
    };
  },
});

describe('the folder of an export', () => {
  it('is there when all of it is written, and then takes the place of the one before', async () => {
    const place = path.join(emptyFolder(), 'deep', 'out');
    const folder = await open(place);
    await folder.put('items.ndjson', 'first');
    expect(fs.existsSync(place)).toBe(false);
    await folder.commit(manifest);
    expect(fs.readFileSync(path.join(place, 'items.ndjson'), 'utf8')).toBe('first');
    await write(place, 'second');
    expect(fs.readFileSync(path.join(place, 'items.ndjson'), 'utf8')).toBe('second');
    expect(fs.readdirSync(path.dirname(place))).toEqual(['out']);
  });

  it('is not made where something else is', async () => {
    const place = emptyFolder();
    fs.writeFileSync(path.join(place, 'letter.txt'), 'mine');
    await expect(open(place)).rejects.toMatchObject({ code: 'bad_args' });
    await expect(open(path.join(place, 'letter.txt'))).rejects.toMatchObject({ code: 'bad_args' });
    fs.symlinkSync(emptyFolder(), path.join(place, 'elsewhere'));
    await expect(open(path.join(place, 'elsewhere'))).rejects.toMatchObject({ code: 'store_unavailable' });
    expect(fs.readdirSync(place).sort()).toEqual(['elsewhere', 'letter.txt']);
  });

  it.each([
    ['the disk is full', Object.assign(new Error('no space'), { code: 'ENOSPC' }), 'disk_full'],
    ['the format breaks', new TypeError('oops'), 'internal'],
  ])('stays as it was when %s in the middle', async (_, error, code) => {
    const place = path.join(emptyFolder(), 'out');
    await write(place, 'before');
    const store = await storeOf([inventedRecord('a')]);
    const run = exportStore({ ...order, ...withBoundary(store), out: place, format: failing(error), signal: never });
    await expect(run).rejects.toMatchObject({ code });
    expect(fs.readFileSync(path.join(place, 'items.ndjson'), 'utf8')).toBe('before');
    expect(fs.readdirSync(path.dirname(place))).toEqual(['out']);
  });

  it('stays as it was when the user interrupts', async () => {
    const place = path.join(emptyFolder(), 'out');
    await write(place, 'before');
    const store = await storeOf([inventedRecord('a')]);
    const run = exportStore({
      ...order,
      ...withBoundary(store),
      out: place,
      format: failing(new Error()),
      signal: AbortSignal.abort(),
    });
    await expect(run).rejects.toMatchObject({ name: 'AbortError' });
    expect(fs.readdirSync(path.dirname(place))).toEqual(['out']);
  });

  it('has the same bytes for the same store and choices', async () => {
    const store = await storeOf([inventedRecord('a'), inventedRecord('b')]);
    for (const format of ['csv', 'parquet', 'ndjson', 'opensearch', 'popolo', 'akoma-ntoso', 'oparl']) {
      const [one, other] = [await exported(store, format), await exported(store, format)];
      expect([...one.files].map(([name, bytes]) => [name, bytes.toString('base64')])).toEqual(
        [...other.files].map(([name, bytes]) => [name, bytes.toString('base64')]),
      );
    }
  });
});

describe('after a killed export', () => {
  /** No process has this id. */
  const deadPid = 2 ** 30;
  const content = (place: string) => fs.readFileSync(path.join(place, 'items.ndjson'), 'utf8');

  async function setAside(place: string, pid: number, ending: string): Promise<string> {
    await write(place, 'before');
    const hidden = path.join(path.dirname(place), `.${path.basename(place)}.${pid}.0123abcd.${ending}`);
    fs.renameSync(place, hidden);
    return hidden;
  }

  it.each([
    ['is gone', deadPid, false],
    ['has an id that was reused', process.ppid, false],
    ['is gone, and an empty folder was made since', deadPid, true],
  ])('the earlier export is restored at once if the process %s', async (_, pid, recreated) => {
    const place = path.join(emptyFolder(), 'out');
    await setAside(place, pid, 'old');
    if (recreated) fs.mkdirSync(place);
    await (await open(place)).discard();
    expect(content(place)).toBe('before');
    expect(fs.readdirSync(path.dirname(place))).toEqual(['out']);
  });

  it.each([deadPid, process.pid])('an unfinished folder is removed, and never restored (%#)', async (pid) => {
    const place = path.join(emptyFolder(), 'out');
    await setAside(place, pid, 'part');
    await (await open(place)).discard();
    expect(fs.readdirSync(path.dirname(place))).toEqual([]);
  });

  it('what belongs to a folder with a longer name is left alone', async () => {
    const parent = emptyFolder();
    const hidden = await setAside(path.join(parent, 'out.v2'), deadPid, 'old');
    await write(path.join(parent, 'out'), 'other');
    expect(content(hidden)).toBe('before');
  });

  it('a running export keeps its folder, and fails if it loses it', async () => {
    const place = path.join(emptyFolder(), 'out');
    const running = await open(place);
    await write(place, 'before');
    const hidden = fs.globSync(path.join(path.dirname(place), '.out.*'));
    expect(hidden).toHaveLength(1);
    for (const folder of hidden) fs.rmSync(folder, { recursive: true });
    await running.put('a/b.txt', 'the rest');
    await expect(running.commit({})).rejects.toMatchObject({ code: 'store_unavailable' });
    await running.discard();
    expect(content(place)).toBe('before');
  });
});
