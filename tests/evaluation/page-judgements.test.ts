import { describe, expect, it } from 'vitest';
import { agreementOf, halfOf, type LabelledPage, readLabelledPages } from '#evaluation/page-judgements.ts';

describe('agreement', () => {
  const labelled: LabelledPage[] = (['recognise', 'recognise', 'readable', 'blank'] as const).map((verdict, index) => ({
    document: '0123456789ab',
    page: index + 1,
    verdict,
    kind: 'invented',
  }));
  const judged = (...recognised: boolean[]) =>
    recognised.map((found, index) => ({
      page: index + 1,
      layer: found ? ('absent' as const) : ('true' as const),
      trust: 1,
      reason: null,
      regions: found ? [[0, 0, 1, 1] as [number, number, number, number]] : [],
    }));

  it('counts pages recognised in vain, and pages missed', () => {
    const agreement = agreementOf(labelled, new Map([['0123456789ab', judged(true, false, true, false)]]));
    expect(agreement).toMatchObject({ pages: 4, positives: 2, precision: 0.5, recall: 0.5 });
    expect(agreement.disagreements.map(({ page }) => page)).toEqual([2, 3]);
  });

  it('names pages that were not found', () => {
    expect(agreementOf(labelled, new Map()).disagreements).toHaveLength(4);
  });
});

describe('the list', () => {
  it('has each page once, of every verdict, in both halves', async () => {
    const labelled = await readLabelledPages();
    expect(new Set(labelled.map(({ document, page }) => `${document} ${page}`)).size).toBe(labelled.length);
    expect(labelled.length).toBeGreaterThanOrEqual(150);
    for (const half of ['tuning', 'held out'] as const) {
      expect(new Set(labelled.filter((page) => halfOf(page) === half).map(({ verdict }) => verdict)).size).toBe(3);
    }
  });
});
