import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { IntegerIndex } from '#extractors/text/integer-index.ts';

describe('an index of integers', () => {
  const keys = fc.array(fc.oneof(fc.nat(50), fc.nat(2 ** 31 - 1)), { maxLength: 200, size: 'max' });

  it('finds what indexOf finds', () =>
    fc.assert(
      fc.property(keys, keys, (listed, others) => {
        const index = new IntegerIndex(listed);
        const wanted = [0, ...listed, ...others];
        expect(wanted.map((key) => index.indexOf(key))).toEqual(wanted.map((key) => listed.indexOf(key)));
      }),
    ));
});
