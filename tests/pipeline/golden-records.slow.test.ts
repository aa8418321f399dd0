import { describe, expect, it } from 'vitest';
import { differenceOf, extractGoldenRecords } from '#fixtures/expected.ts';
import { goldenCases } from '#fixtures/golden.ts';

describe('golden records', () => {
  it('are byte-identical to the committed ones', { timeout: 300_000 }, async () => {
    const records = await extractGoldenRecords();
    expect(records.length).toBeGreaterThanOrEqual(goldenCases.length);
    expect(records.flatMap((record) => differenceOf(record)?.message ?? [])).toEqual([]);
  });

  const record = (pipelineVersion: string, confidence: number) =>
    JSON.stringify({ confidence, extraction: { pipelineVersion, configHash: 'c' } }, null, 2);

  it('need a version bump for any change, even of a confidence', () => {
    expect(differenceOf({ file: 'a.json', expected: record('1', 0.9), actual: record('1', 0.91) })).toEqual({
      needsVersionBump: true,
      message: expect.stringContaining('a.json:2 changed without a version bump'),
    });
  });

  it('may be rewritten after a version bump', () => {
    const difference = differenceOf({ file: 'a.json', expected: record('1', 0.9), actual: record('2', 0.91) });
    expect(difference?.needsVersionBump).toBe(false);
  });
});
