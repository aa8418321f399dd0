import { describe, expect, it } from 'vitest';
import { limitDefaults, resolveLimits } from '#pipeline/system/config/limit-overrides.ts';

describe('limit overrides', () => {
  it('leave the default configuration unchanged when they equal the defaults', () => {
    expect(resolveLimits({})).toStrictEqual({ limits: {} });
    expect(resolveLimits(Object.fromEntries(limitDefaults))).toStrictEqual({ limits: {} });
  });

  it.each([
    ['500MB', 5e8],
    ['1.5 gib', 1.5 * 2 ** 30],
    [' 1000 ', 1000],
    [1000, 1000],
  ])('read the size %j', (given, streamBytes) => {
    expect(resolveLimits({ streamBytes: given })).toEqual({ limits: { streamBytes } });
  });

  it('raise dependent limits in proportion', () => {
    expect(resolveLimits({ totalSeconds: 600 })).toEqual({
      limits: { totalSeconds: 600, budgetSeconds: 500 },
      workerLimits: { documentSeconds: 3000 },
    });
  });

  it('neither lower a dependent limit nor override one that is set', () => {
    expect(resolveLimits({ 'ocr.pageSeconds': 5 })).toEqual({ limits: {}, ocrLimits: { pageSeconds: 5 } });
    expect(resolveLimits({ memoryBytes: '4GiB', heapMebibytes: 600 }).limits.heapMebibytes).toBe(600);
  });

  it.each(['', '0', '-1', '1.5', '10.000', '10,000', '5MB', 'many', '99999999', null])('refuse %j seconds', (value) => {
    expect(() => resolveLimits({ totalSeconds: value })).toThrow(/totalSeconds must be a whole number/);
  });

  it('list the limits when a name is unknown', () => {
    expect(() => resolveLimits({ timeout: 1 })).toThrow(/Unknown limit "timeout".*ocr\.pageSeconds/);
  });
});
