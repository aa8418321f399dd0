// Floors for the rates in docs/accuracy.md.
import { expect, it } from 'vitest';
import { closureRates } from './rates.ts';

it.each([
  ['tuning', 74, 18],
  ['held-out', 40, 9],
])(
  'of the %s wording, finds at least %i closures, with at most %i false alarms',
  async (name, found, alarms) => {
    const { closed, open } = await closureRates(name);
    expect(closed.withheld).toBeGreaterThanOrEqual(found);
    expect(open.withheld).toBeLessThanOrEqual(alarms);
  },
  240_000,
);
