// The manual describes the present product. Only the page on upgrading names earlier versions.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { schemaVersion } from '#schemas/record.ts';

const read = (file: string) => fs.readFileSync(path.join(packageRoot, file), 'utf8');
const upgrading = path.join('docs', 'upgrading.md');
const pages = fs.globSync(['README.md', 'docs/**/*.md'], { cwd: packageRoot }).filter((page) => page !== upgrading);
const current = [JSON.parse(read('package.json')).version, schemaVersion];

/** Versions of minutebook and of the record schema. An IP address has more parts. */
const oldVersionsIn = (text: string) =>
  (text.match(/(?<![\d.])0\.\d+\.\d+(?!\.?\d)|(?<=schema )1\.\d+\.\d+/gi) ?? []).filter(
    (version) => !current.includes(version),
  );

it.each(pages)('%s names no old version', (page) => {
  expect(oldVersionsIn(read(page))).toEqual([]);
});

it('tells old versions from current ones and from addresses', () => {
  const text = `Before 0.8.0. Schema 1.3.0, ${current[0]}, schema ${current[1]}, 127.0.0.1, 0.0.0.0, Tesseract 5.3.0`;
  expect(oldVersionsIn(text)).toEqual(['0.8.0', '1.3.0']);
  expect(oldVersionsIn(read(upgrading))).toContain('0.1.0');
});
