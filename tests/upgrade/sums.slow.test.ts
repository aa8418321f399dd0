// The frozen stores 0.13.0-sums and 0.13.0-verdicts (see fixtures/stores/README.md). They hold the same verdicts.
import { expect, it } from 'vitest';
import { type Cli, cliFor, copyFrozen } from './frozen-store.ts';

/** The limit gives the record a new version even in the release that wrote it. */

async function expectVerdicts({ json }: Cli) {
  const years = [{ total: 12_400, confirmedTotal: 12_400, unknownTotal: 0 }];
  expect(await json('spending')).toMatchObject({ years });
  expect(
    await json('query', "SELECT value, counted FROM decision_amounts WHERE confirmed_by = 'person' ORDER BY value"),
  ).toEqual([
    { value: 200, counted: 1 },
    { value: 450, counted: 1 },
    { value: 2750, counted: 1 },
    { value: 5800, counted: 0 },
    { value: 9000, counted: 1 },
  ]);
  expect(await json('query', 'SELECT value, counted FROM amounts_without_decision ORDER BY value')).toEqual([
    { value: 12_300, counted: 0 },
    { value: 46_000, counted: 0 },
  ]);
}

const certain = 'SELECT id FROM decisions WHERE confidence = 1 OR confirmed_by NOT NULL';

it('keeps the sums that 0.13.0 counted or left out, and no longer takes their decisions for certain', async () => {
  const cli = cliFor(copyFrozen('0.13.0-sums'));
  await expectVerdicts(cli);
  await cli.upgrade('0.13.0-sums');
  await expectVerdicts(cli);
  expect(await cli.json('query', certain)).toEqual([]);

  await cli.json('corrections', 'count', 'd09b3899', '46,000');
  await cli.json('corrections', 'leave-out', 'd09b3899', '9,000');
  await cli.json('corrections', 'review', 'd09b3899');
  expect(await cli.json('query', 'SELECT value FROM amounts_without_decision ORDER BY value')).toEqual([
    { value: 9000 },
    { value: 12_300 },
  ]);
  expect(await cli.json('spending')).toMatchObject({ years: [{ total: 49_400 }] });
});

it('keeps the verdicts of format 1.8.0', async () => {
  const cli = cliFor(copyFrozen('0.13.0-verdicts'));
  await expectVerdicts(cli);
  await cli.upgrade('0.13.0-verdicts');
  await expectVerdicts(cli);
  expect(await cli.json('query', certain)).toEqual([]);
  expect(await cli.json('verify')).toMatchObject({ faults: [], unverified: [] });
});
