// Validates bags with the Library of Congress's bagit, which .ci/validators installs.
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { toolFolder } from '#tests/servers/program.ts';
import { exported, removeFolders } from '../exporting.ts';
import { frozenStore, hostileNames, storeWith } from './stores.ts';

afterAll(removeFolders);

const program = (name: string) => path.join(toolFolder, 'validators', 'bin', name);
const validate = (folder: string) => spawnSync(program('bagit.py'), ['--validate', folder], { encoding: 'utf8' });

it.each([
  ['a failed file', () => frozenStore('0.1.0')],
  ['profiles', () => frozenStore('0.2.0')],
  ['a volume and corrections', () => frozenStore('0.3.0')],
  ['awkward file names', () => storeWith(hostileNames.map((name) => ({ name })))],
  ['no files', () => storeWith([])],
])('accepts a bag with %s, without a warning', async (_, open) => {
  const { status, stderr } = validate((await exported(await open(), 'bagit')).folder);
  expect(stderr).not.toMatch(/WARNING|ERROR/);
  expect(stderr).toContain('is valid');
  expect(status).toBe(0);
});

const changeByte = (file: string) => fs.writeFileSync(file, 'X', { flag: 'r+' });

it.each([
  ['data/objects/*/*.pdf', changeByte, /sha512 validation failed/],
  ['export.json', changeByte, /export\.json sha256 validation failed/],
  ['data/metadata/metadata.csv', fs.rmSync, /Payload-Oxum validation failed/],
])('rejects a bag after tampering with %s', async (pattern, tamper, message) => {
  const { folder } = await exported(await storeWith([{ name: 'a.pdf' }]), 'bagit');
  for (const file of fs.globSync(path.join(folder, pattern))) tamper(file);
  const { status, stderr } = validate(folder);
  expect(stderr).toMatch(message);
  expect(status).toBe(1);
});

it("Python's CSV reader, which Archivematica uses, finds each original by its row, and lxml accepts the cells", async () => {
  const names = [...hostileNames, 'x'.repeat(200_000)];
  const { folder } = await exported(await storeWith(names.map((name) => ({ name }))), 'bagit');
  const script = `
import csv, os, lxml.etree
header, *rows = csv.reader(open('data/metadata/metadata.csv', encoding='utf-8'))
assert header[0] == 'filename'
for row in rows:
    for column, cell in zip(header, row, strict=True):
        lxml.etree.Element(column.split('.')[-1]).text = cell
print(len({row[0] for row in rows if row[0].startswith('data/') and os.path.isfile(row[0])}))`;
  expect(Number(execFileSync(program('python'), ['-c', script], { cwd: folder }))).toBe(names.length);
});
