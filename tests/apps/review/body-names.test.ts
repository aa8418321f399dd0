import { expect, it } from 'vitest';
import { bodyNames } from '#apps/review/ui/body-names.ts';

it.each([
  ['PARISH COUNCIL', 'The Elm Parish Council', ['PARISH COUNCIL', 'The Elm Parish Council']],
  ['Elm Town Council', 'Elm', ['Elm Town Council']],
  ['Board', 'Elm Boarding School', ['Board', 'Elm Boarding School']],
  ['Board', null, ['Board']],
])('keeps the name %s, and adds %s unless it repeats', (body, organization, names) => {
  expect(bodyNames(body, organization)).toEqual(names);
});
