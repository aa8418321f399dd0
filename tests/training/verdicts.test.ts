import { expect, it } from 'vitest';
import { examplesOf } from '#training/verdicts/examples.ts';
import { fitWeights } from '#training/verdicts/fit.ts';
import { verdictModel } from '#training/verdicts/models.ts';

it('keeps names out of the weights, also where they open a sentence', () => {
  const labelled = [
    ['Zelda Quill stemte imod.', 'none'],
    ['Imod stemte Ida.', 'none'],
    ['Godkendt.', 'adopted'],
    ['Sagen blev godkendt.', 'adopted'],
  ] as const;
  const sentences = labelled.flatMap(([text, label]) =>
    Array.from({ length: 5 }, () => ({ language: 'da', organisation: 'holmby', text, label })),
  );
  const weights = JSON.stringify(fitWeights(examplesOf(sentences, verdictModel), verdictModel));
  expect(weights).toContain('word godkendt');
  expect(weights).not.toMatch(/zelda|quill|\bida\b/u);
});
