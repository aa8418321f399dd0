import { expect, it } from 'vitest';
import { labelRole } from '../../../extractors/segment/sections/labels.ts';
import { lexiconOf } from '../decided.ts';

it.each(['v e d t a k :', 'vedtak:'])('a label may be typed with a blank behind every letter: %s', (label) => {
  expect(labelRole(label, lexiconOf('no'))).toBe('decision');
});
