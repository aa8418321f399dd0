import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { PageReader } from '#evaluation/read-pages.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { allDocuments, type TrainingDocument } from '#training/data/corpus.ts';
import { inventedPages } from '#training/data/invented.ts';
import { goldFromMarkup } from '#training/data/markup-gold.ts';
import { listOwnGold } from '#training/data/own-gold.ts';
import { commandWithFolders, commandWithSources } from '#training/options.ts';
import { runPython } from '#training/python.ts';
import { recipeFor } from '#training/recipe.ts';
import { prepareRun } from '#training/run-folder.ts';

const markup = '1. <h 1>Repair of the roof</h>\n<d adopted>It was resolved to tile the roof.</d>';
const gold = goldFromMarkup(markup, 'en');

let root = '';
let warnings: string[] = [];
const at = (...names: string[]) => path.join(root, ...names);

beforeEach(() => {
  root = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-training-'));
  warnings = [];
  vi.spyOn(console, 'warn').mockImplementation((text) => warnings.push(text));
});
afterEach(() => {
  vi.restoreAllMocks();
  fs.rmSync(root, { recursive: true, force: true });
});

function write(file: string, text: string) {
  fs.mkdirSync(path.dirname(at(file)), { recursive: true });
  fs.writeFileSync(at(file), text);
}

function label(name: string, changes: object = {}, pdf = name) {
  write(`${name}.pdf`, pdf);
  write(`${name}.gold.json`, JSON.stringify({ ...gold, ...changes }));
}

const read = vi.fn<PageReader['read']>(async (pdf) => {
  if (pdf.endsWith('broken.pdf')) throw new MinutebookError('not_pdf', 'It is no PDF.');
  return inventedPages(markup, 'roof', 0).document;
});
const reader = { read, close: async () => undefined };

async function list(folders: string[], data: string | false = false) {
  const own = await listOwnGold(folders.map((folder) => at(folder)));
  return allDocuments(data, own, { withOcr: reader, withoutOcr: reader }, at('pages'));
}
const listReal = async (...folders: string[]) => (await list(folders)).filter(({ origin }) => origin === 'real');

describe('the training documents', () => {
  it('are the invented minutes if there are no others', async () => {
    const documents = await list([]);
    expect(documents.length).toBeGreaterThan(1000);
    expect(new Set(documents.map(({ origin }) => origin))).toEqual(new Set(['invented']));
    expect(recipeFor(documents).network).toBe('single');
  });

  it('leave out every organisation that has a file in an archive kept for testing', async () => {
    label('data/training/real/holmby/2020', {}, 'the same bytes');
    label('data/training/real/holmby/2021');
    label('data/training/real/eastwick/2020');
    write('data/collections/parish/files/march.pdf', 'the same bytes');
    const real = (await list([], at('data'))).filter(({ origin }) => origin === 'real');
    expect(real.map(({ organisation }) => organisation)).toEqual(['eastwick']);
  });

  it('tell organisations apart by subfolder, or else by the name in the gold', async () => {
    label('a/holmby/2020', { meeting: { organization: 'Holmby Parish' } });
    label('a/holmby/2021');
    label('b/1', { meeting: { organization: 'Eastwick' } });
    label('b/2', { meeting: { organization: 'EASTWICK' } });
    label('b/3');
    const documents = await listReal('a', 'b');
    expect(documents.map(({ organisation }) => organisation)).toEqual(['holmby', 'holmby', 'eastwick', 'eastwick', '']);
    expect(documents.map(({ fold }) => fold)).toEqual([0, 0, 1, 1, 2]);
  });

  it('keep files of one name apart, and take a copy once', async () => {
    label('a/minutes');
    label('b/minutes');
    label('b/other', {}, 'a/minutes');
    expect(new Set((await listReal('a', 'b')).map(({ name }) => name)).size).toBe(2);
    expect(warnings).toEqual([expect.stringContaining('other.gold.json labels the same minutes')]);
  });

  it('take each meeting of a volume from its own range', async () => {
    write('a/book.pdf', 'book');
    const ranges = [1, 2].map((page) => ({ from: { page, side: 0, y: 0 }, to: null }));
    for (const [i, range] of ranges.entries())
      write(`a/${i}.gold.json`, JSON.stringify({ ...gold, file: 'book.pdf', range }));
    read.mockClear();
    expect(await listReal('a')).toHaveLength(2);
    expect(read.mock.calls).toEqual(ranges.map((range) => [at('a', 'book.pdf'), range]));
  });

  it('leave out an unreadable PDF and the gold of another document, and say so', async () => {
    label('a/broken');
    label('a/good');
    label('a/other', goldFromMarkup('4. <h 4>Library hours</h>\n<d rejected>Sunday opening refused.</d>', 'en'));
    expect(await listReal('a')).toHaveLength(1);
    expect(warnings).toEqual([
      expect.stringContaining('broken.pdf: It is no PDF.'),
      expect.stringContaining('other.pdf: Only 0 of its 2 labelled facts'),
    ]);
  });

  it.each([
    ['a missing folder', () => undefined, 'cannot be read'],
    ['a folder without gold', () => write('a/minutes.pdf', ''), 'There is no gold record'],
    ['invalid gold', () => label('a/minutes', { items: 3 }), 'minutes.gold.json does not match its schema'],
    ['gold without its PDF', () => write('a/minutes.gold.json', JSON.stringify(gold)), 'has no PDF'],
    ['a folder with nothing usable', () => label('a/broken'), 'is usable'],
  ])('refuse %s', async (_, prepare, message) => {
    prepare();
    await expect(list(['a'])).rejects.toThrow(message);
  });

  it('point to --gold if --data names a folder of own gold', async () => {
    label('a/minutes');
    await expect(list([], at('a'))).rejects.toThrow('--gold');
  });
});

it.each([
  [99, 50, 'single'],
  [500, 19, 'single'],
  [100, 20, 'student'],
])('trains %i real minutes of %i organisations as %s', (length, organisations, network) => {
  const documents = Array.from({ length }, (_, i) => ({ gold, fold: 0, organisation: `${i % organisations}` }));
  expect(recipeFor(documents as TrainingDocument[]).network).toBe(network);
});

describe('a run', () => {
  it('resumes only on the same documents and labels', async () => {
    label('a/minutes');
    write('invented.txt', markup);
    const prepare = async (...folders: string[]) => {
      const documents = (await listReal(...folders)).map((each) => ({ ...each, files: [at('invented.txt')] }));
      prepareRun(at('run'), documents);
    };
    await prepare('a');
    fs.renameSync(at('a'), at('moved'));
    await prepare('moved');
    await expect(prepare()).rejects.toThrow('--fresh');
    for (const change of [
      () => label('moved/minutes', {}, 'another PDF'),
      () => label('moved/minutes', { attendance: undefined }, 'a/minutes'),
      () => write('invented.txt', ''),
    ]) {
      change();
      await expect(prepare('moved')).rejects.toThrow('--fresh');
      label('moved/minutes', {}, 'a/minutes');
    }
  });

  it('without a checksum resumes only if its examples are those of the documents', async () => {
    label('a/minutes');
    const documents = await listReal('a');
    write(`run/examples/${documents[0]?.name}.json`, '');
    expect(() => prepareRun(at('run'), [])).toThrow('--fresh');
    expect(() => prepareRun(at('run'), documents)).not.toThrow();
  });

  it('names the option if Python cannot be started', async () => {
    await expect(runPython(at('python'), 'check.py')).rejects.toThrow('--python');
  });
});

describe('the options', () => {
  beforeEach(() => {
    vi.stubEnv('MINUTEBOOK_DATA', undefined);
    return () => vi.unstubAllEnvs();
  });

  const parse = (args: string[], command = commandWithSources('train', at('shared'))) =>
    command
      .exitOverride()
      .configureOutput({ writeErr: () => undefined })
      .action(() => undefined)
      .parse(args, { from: 'user' })
      .opts();

  it('use the real minutes only where they are', () => {
    expect(parse([])).toMatchObject({ data: false, gold: [] });
    write('shared/notes.txt', '');
    expect(parse([]).data).toBe(false);
    write('shared/training/real/notes.txt', '');
    expect(parse([]).data).toBe(at('shared'));
    expect(parse(['--no-data']).data).toBe(false);
  });

  it('take the real minutes from MINUTEBOOK_DATA, unless a flag says otherwise', () => {
    write('elsewhere/collections/notes.txt', '');
    write('other/notes.txt', '');
    vi.stubEnv('MINUTEBOOK_DATA', at('elsewhere'));
    expect(parse([]).data).toBe(at('elsewhere'));
    expect(parse(['--data', at('other')]).data).toBe(at('other'));
    expect(parse(['--no-data']).data).toBe(false);
  });

  it.each([
    ['absent', /MINUTEBOOK_DATA names .* does not exist/],
    ['unrelated', /MINUTEBOOK_DATA names .* has none of the folders/],
  ])('refuse an %s folder in MINUTEBOOK_DATA', (name, message) => {
    write('unrelated/notes.txt', '');
    vi.stubEnv('MINUTEBOOK_DATA', at(name));
    expect(() => parse([])).toThrow(message);
  });

  it('take several folders of gold', () => {
    expect(parse(['--gold', 'a', '--gold', 'b']).gold).toEqual(['a', 'b']);
  });

  it('refuse a --data that does not exist, and a missing default where the data is required', () => {
    expect(() => parse(['--data', at('absent')])).toThrow('does not exist');
    expect(() => parse([], commandWithFolders('train', at('shared')))).toThrow('does not exist');
  });
});
