// Floors for the minutes of city councils that have labelled decisions. Each is a little under today's score.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { countsOf, scoreOf } from '#evaluation/archives/scores.ts';
import { scoreStore } from '#training/accuracy/archives.ts';
import { keyedFiles, readKeys } from '#training/accuracy/keys.ts';
import { minutebook } from '../apps/command.ts';
import { scratchFolder } from '../scratch.ts';
import { shared, whereShared } from '../shared.ts';

const cities = path.join(shared, 'cities');

describe.skipIf(!whereShared(cities))('city councils (skipped without the real minutes)', () => {
  it.each([
    { name: 'andover', items: 94, decisions: 95, rightTotals: 5, falseDecisions: 4 },
    { name: 'great-bend', items: 95, decisions: 93, rightTotals: 5, falseDecisions: 3 },
    { name: 'kansas-city', items: 88, decisions: 91, rightTotals: 2, falseDecisions: 4 },
    // These minutes need no sum counted, so only a false total can fail.
    { name: 'olathe', items: 96, decisions: 96, rightTotals: 0, falseDecisions: 3 },
  ])('$name keeps its items, decisions and spending', async ({ name, ...limits }) => {
    const [city, store] = [path.join(cities, name), path.join(scratchFolder(), name)];
    const { code } = await minutebook(['import', ...keyedFiles(city), '--text-files', '--store', store, '--quiet']);
    expect(code).toBe(0);
    expect((await minutebook(['catalogue', '--store', store, '--quiet'])).code).toBe(0);
    const verdicts = scoreStore(store, readKeys(city));
    const [decisions, spending] = [countsOf(verdicts, 'decisions'), countsOf(verdicts, 'spending')];
    expect.soft(scoreOf(verdicts, 'items'), 'items').toBeGreaterThanOrEqual(limits.items);
    expect.soft(scoreOf(verdicts, 'decisions'), 'decisions').toBeGreaterThanOrEqual(limits.decisions);
    expect.soft(decisions.false + decisions.wrong, 'false decisions').toBeLessThanOrEqual(limits.falseDecisions);
    expect.soft(spending.right, 'right totals').toBeGreaterThanOrEqual(limits.rightTotals);
    expect.soft(spending.false, 'totals that are too high').toBe(0);
  });
});
