// Adds an archive to the benchmark, or replaces its list and keys: `node bench/benchmark/add.ts FOLDER STORE`.
// FOLDER has `files/`, `sources.tsv` (name, repository, path, blob) and keys with text. STORE is the import of `files/`.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { Command } from 'commander';
import { type FileKey, mapWords, type Position } from '#evaluation/archives/key.ts';
import { wordsOf } from '#evaluation/archives/matching.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { readKeys } from '#training/accuracy/keys.ts';
import { runCommand } from '#training/options.ts';
import { openCatalogue } from '../compare/readings.ts';
import { type ListedFile, writeLines } from './archives.ts';
import { layoutReader } from './layouts.ts';
import { positionOf, wordsAt } from './positions.ts';

/** The path in the repository is left out, because Git finds a blob without it. */
function listOf(folder: string): ListedFile[] {
  const lines = fs.readFileSync(path.join(folder, 'sources.tsv'), 'utf8').split(/\r?\n/u).filter(Boolean);
  return lines.map((line) => {
    const [file = '', repository = '', , blob = ''] = line.split('\t');
    const content = fs.readFileSync(path.join(folder, 'files', file));
    if (hash('sha1', Buffer.concat([Buffer.from(`blob ${content.length}\0`), content])) !== blob)
      throw new MinutebookError('bad_args', `${file} is not the Git blob ${blob}. Correct sources.tsv.`);
    return { file: file.normalize(), repository, blob, sha256: hash('sha256', content), bytes: content.length };
  });
}

async function add(folder: string, store: string): Promise<void> {
  using db = openCatalogue(store);
  const listed = listOf(folder);
  const layoutOf = await layoutReader(store, db, listed);
  const keys: FileKey<Position>[] = [];
  for (const key of readKeys(folder)) {
    const layout = await layoutOf(key.file);
    const printed = wordsOf(layout?.text ?? '');
    const place = (words: string): Position => {
      if (!layout) throw new MinutebookError('bad_args', `${store} has no record of ${key.file}. Import it.`);
      const position = positionOf(words, layout);
      const lost = wordsOf(words).difference(wordsOf(wordsAt(position, layout)));
      if (lost.size > 0) console.error(`${key.file}: "${[...lost].join(' ')}" of "${words}" was not found.`);
      return position;
    };
    const optional = key.optional?.filter((words) => wordsOf(words).isSubsetOf(printed));
    keys.push(mapWords({ ...key, optional: optional?.length ? optional : undefined }, place));
  }
  const name = path.basename(path.resolve(folder));
  writeLines(name, 'files', listed);
  writeLines(name, 'keys', keys);
}

await runCommand(new Command('node bench/benchmark/add.ts').argument('<folder>').argument('<store>').action(add));
