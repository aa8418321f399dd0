// Imports the smaller real archives whole, and scores their catalogues against their keys.
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { minutebook } from '../apps/command.ts';
import { testFolder } from '../catalogue/archive.ts';
import { shared, whereShared } from '../shared.ts';

const collections = path.join(shared, 'collections');
const scorer = path.join(shared, 'eval', 'check-archive.py');

describe.skipIf(!whereShared(collections, scorer))('whole archives (skipped without the real minutes)', () => {
  // Each floor is about three points under today's score.
  it.each([
    ['alslevnord', 97],
    ['arrowhead', 97],
    ['nkc', 95],
    ['taquari', 88],
  ])('%s scores at least %i', async (name, floor) => {
    const store = path.join(testFolder(), 'store');
    const files = path.join(collections, name, 'files');
    const { code } = await minutebook(['import', files, '--text-files', '--store', store, '--quiet']);
    expect(code).toBe(0);
    const scores = execFileSync('python3', [scorer, path.join(collections, name, 'key.json'), store], {
      cwd: path.join(import.meta.dirname, '..', '..'),
      encoding: 'utf8',
    });
    expect(Number(/mean ([\d.]+)/.exec(scores)?.[1]), scores).toBeGreaterThanOrEqual(floor);
  });
});
