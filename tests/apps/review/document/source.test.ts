import { expect, it } from 'vitest';
import { factsOf } from '#apps/review/document/facts/facts.ts';
import { sourceOf } from '#apps/review/document/facts/source.ts';
import { extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '#tests/extractors/typeset.ts';

const { record } = await extractPagesWithoutTagger(documentOf(['Minutes of the Board', 'Date: 14 May 2020']));
const fact = factsOf(record).find(({ evidence, issue }) => evidence.length > 0 && !issue);

it.each([
  ['tagger', ['tagger-date']],
  ['profile', ['tagger-date', 'profile-date']],
  ['rules', ['date']],
])('shows %s as the source of the evidence %j', (source, rules) => {
  const evidence = rules.flatMap((rule) => fact?.evidence.map((each) => ({ ...each, rule })) ?? []);
  expect(fact && sourceOf({ ...fact, evidence })).toBe(source);
});
