// Known misses may only become fewer.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

/** Lower it when a miss is fixed. Never raise it. */
const ceiling = 84;

it('marks exactly as many known misses as the ceiling allows', () => {
  const tests = path.join(import.meta.dirname, '..');
  const marks = fs.globSync('**/*.{test.ts,yaml}', { cwd: tests }).flatMap((file) => {
    const text = fs.readFileSync(path.join(tests, file), 'utf8');
    const isTable = file.endsWith('.yaml') || /import \{[^}]{0,80}\bmiss\b/u.test(text);
    return (isTable && text.match(/\bmiss[(:]/gu)) || [];
  });
  expect(marks).toHaveLength(ceiling);
});
