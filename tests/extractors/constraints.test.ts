import { expect, it } from 'vitest';
import { type DecisionAnnotation, rejectOthers } from '#extractors/annotations/annotation.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { explainMeeting } from '#extractors/explain/explain.ts';
import { type Constraints, constrained } from '#extractors/resolve/constraints.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { recordOf } from '#training/cross-validation.ts';
import { documentOf } from './typeset.ts';

const [roof, fence] = ['The roof is repaired.', 'The fence can wait.'];
const rules = await extractRuleFacts(
  documentOf(['Minutes of the Board', 'Date: 14 May 2020', '', '*1. Roof', '', roof, '', '*2. Fence', '', fence]),
);
const proposed = [roof, fence].map((text): DecisionAnnotation => {
  const start = rules.segmented.layout.text.indexOf(text);
  return { start, end: start + text.length, role: 'decision', source: 'tagger', confidence: 0.9, outcome: 'adopted' };
});

function resolvedBy(constraints: Constraints<DecisionAnnotation, null>) {
  const { facts, dropped } = constrained(proposed, constraints, null);
  return { ...rules, annotations: [...rules.annotations, rejectOthers('decision', 'tagger'), ...facts, ...dropped] };
}

it('names the constraints that changed or dropped a reading, and no others', () => {
  const annotated = resolvedBy({
    keepsAll: (readings) => readings,
    dropsFirst: (readings) => readings.slice(1),
    postpones: (readings) => readings.map((each) => ({ ...each, outcome: 'postponed' })),
  });
  const candidates = proposed.map((each) => ({
    ...each,
    probability: 0.9,
    network: 0.9,
    touched: 1,
    values: {},
    agreement: 0,
  }));
  const text = explainMeeting({ candidates }, annotated, 'board.pdf');
  expect(text).toMatch(/unused +"The roof is repaired\." +network 0\.90; decided by dropsFirst$/mu);
  expect(text).toMatch(/stands +"The fence can wait\." +outcome postponed; network 0\.90; decided by postpones$/mu);
});

it.each([
  [false, '/items/1/decisions/0'],
  [true, '/items'],
])('warns of a contradiction, and keeps the grade below excellent (dropped: %s)', (isDropped, path) => {
  const contradiction = { code: 'OUTCOME_CONTRADICTS_VOTE', message: 'Check it.' } as const;
  const record = recordOf(
    assemble(
      resolvedBy({ doubts: (all) => all.map((each, i) => (i === 1 ? { ...each, contradiction, isDropped } : each)) }),
    ),
  );
  expect(record.issues).toContainEqual(expect.objectContaining({ ...contradiction, severity: 'warning', path }));
  expect(record.items[1]?.decisions).toHaveLength(isDropped ? 0 : 1);
  expect(record.extraction.grade).not.toBe('excellent');
});
