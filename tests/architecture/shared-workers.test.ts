// Once pdf.js is patched for reading, it cannot draw a page in that process, and it cannot be patched after it has drawn one.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import config from '../../vitest.config.ts';
import { importsOf, root, sourceFiles } from './source.ts';

interface Project {
  test: { isolate?: boolean; include: string[]; exclude?: string[] };
}

it('runs every test that patches pdf.js in a process of its own', () => {
  const imports = sourceFiles().flatMap((file) => importsOf(file).map((each) => ({ ...each, from: file.path })));
  const importers = Map.groupBy(
    imports.filter(({ typeOnly }) => !typeOnly),
    ({ target }) => target,
  );
  const patching = new Set(['pipeline/readers/pdf/patches/pdfjs.ts']);
  for (const file of patching) for (const { from } of importers.get(file) ?? []) patching.add(from);
  expect(patching).toContain('tests/pipeline/formats/revision.slow.test.ts');

  const sharing = ((config.test?.projects ?? []) as Project[])
    .filter(({ test }) => test.isolate === false)
    .flatMap(({ test }) => fs.globSync(test.include, { cwd: root, exclude: test.exclude ?? [] }))
    .map((file) => file.replaceAll(path.sep, '/'));
  expect(sharing).toContain('tests/pipeline/ocr/cached-engine.test.ts');
  expect(sharing.filter((file) => patching.has(file))).toEqual([]);
});
