// Small synthetic minutes in `cases` of the data folder, each with checks on its record in NAME.expect.json.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { openPageReader } from '#evaluation/read-pages.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { shared, whereShared } from '../shared.ts';

const cases = path.join(shared, 'cases');

describe.skipIf(!whereShared(cases))('cases (skipped without the real minutes)', async () => {
  const reader = await openPageReader(defaultConfiguration, 1);
  afterAll(() => reader.close());

  it.each(
    fs
      .globSync(['{reading,regions}/*.pdf', 'ordinary/{motion,attendance,vote,margin,bilingual,packet}-*.pdf'], {
        cwd: cases,
      })
      .sort(),
  )('%s', async (file) => {
    const { record } = await extractPages(await reader.read(path.join(cases, file)));
    const { checks } = JSON.parse(fs.readFileSync(path.join(cases, file.replace(/pdf$/u, 'expect.json')), 'utf8'));
    const unmet = checks.filter(({ js }: { js: string }) => !new Function('r', `return ${js}`)(record));
    expect(checks.length).toBeGreaterThan(0);
    expect(unmet.map(({ says }: { says: string }) => says)).toEqual([]);
  });
});
