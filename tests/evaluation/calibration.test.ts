import { describe, expect, it } from 'vitest';
import { calibrate, fitNonNegative, type Sample } from '#evaluation/calibration/fit.ts';
import { calibrationReport } from '#evaluation/calibration/report.ts';
import { calibrationTable, identityTable, probability } from '#extractors/confidence/confidence.ts';
import { inventedGold } from './invented.ts';
import { recordFromGold } from './specimen.ts';

const observed = (raw: number, target: number) => ({ features: { raw, constant: 0.7 }, target, weight: 500 });

describe('fitting a model', () => {
  it('reproduces the observed shares and ignores a constant feature', () => {
    const model = fitNonNegative([observed(2, 0.6), observed(0, 0.2)], 1);
    expect(probability(model, { raw: 2 })).toBeCloseTo(0.6, 1);
    expect(probability(model, { raw: 0 })).toBeCloseTo(0.2, 1);
    expect(Object.keys(model.weights)).toEqual(['raw']);
  });

  it('drops a feature that would count against the fact', () => {
    expect(fitNonNegative([observed(2, 0.2), observed(0, 0.8)], 1).weights).toEqual({});
  });
});

describe('calibrating', () => {
  const right: Sample = {
    set: 'series',
    organisation: 'Holmby',
    weight: 9,
    gold: inventedGold,
    record: recordFromGold(inventedGold),
  };
  const wrong: Sample = { ...right, organisation: 'Klitby', gold: { ...inventedGold, items: [], attendance: [] } };

  it('keeps raw scores without data', () => {
    expect(calibrate([]).table).toEqual(identityTable);
  });

  it('estimates each organisation from the others', () => {
    const [first, second] = calibrate([right, wrong]).heldOut.map(({ record }) => record.items[0]?.confidence);
    expect(first).toBeLessThan(0.2);
    expect(second).toBeGreaterThan(0.8);
  });

  it('measures validation samples without fitting to them or naming them', () => {
    const { table, heldOut } = calibrate([right, { ...wrong, set: 'validation', weight: 0 }]);
    expect(calibrationTable.parse(table)).toEqual(calibrate([right]).table);
    expect(calibrationReport(heldOut)).toContain('| validation |');
    expect(calibrationReport(heldOut) + JSON.stringify(table)).not.toMatch(/Holmby|Klitby/u);
  });
});
