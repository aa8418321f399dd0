import { expect, it } from 'vitest';
import { eraOf } from '#extractors/assemble/era.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../typeset.ts';

it.each([
  ['Meeting held on 4 March 1921', 'The grant is 2000 pounds.', 'old'],
  ['Meeting held on 4 March 2021', 'The hall of 1890 was rebuilt in 1921.', 'modern'],
  ['Ordinary meeting', 'The accounts for 1921 and 1922 were read.', 'old'],
  ['Ordinary meeting', 'The accounts were read.', 'unknown'],
])('%s: %s is %s', async (header, text, era) => {
  const document = documentOf(['!Minutes of the Harbour Board', header, '', '!1. Accounts', text]);
  expect(eraOf(await extractRuleFacts(document))).toBe(era);
});
