import { expect, it } from 'vitest';
import { allForests } from '#training/forests.ts';
import { installedFit } from '#training/model-folder.ts';

it('has installed trees of the shape that the tagger assumes', () => {
  expect(allForests.parse(installedFit.forests)).toEqual(installedFit.forests);
});
