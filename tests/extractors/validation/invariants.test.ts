import { describe, expect, it } from 'vitest';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { applyRules } from '#extractors/rules/rules.ts';
import { validate } from '#extractors/validation/validate.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const lines = [
  '!Minutes of the Town Council',
  '4 March 2019 at 7:30 pm',
  '',
  'Present: Vera Mellor, Amos Farrow',
  '',
  '!1. Roof',
  'RESOLVED that $950 be paid.',
  '',
  '!2. Gate',
  ...englishText,
];

function violations(change: (facts: MinutesFacts) => unknown) {
  const facts = assemble(applyRules(segmentedText(lines)));
  change(facts);
  const { record } = validate(
    facts,
    { sha256: '0'.repeat(64), name: 'a.pdf', size: 1 },
    { pipelineVersion: '1', configHash: 'c' },
  );
  return record.issues.filter(({ severity }) => severity === 'error').map(({ code, path }) => `${code} ${path}`);
}

describe('evidence', () => {
  it.each([{ page: 999 }, { box: [1, 2, 3, 4] }, { start: 9000, end: 9010 }, { start: 0, end: 7 }])(
    'is rejected with %j',
    (change) => {
      expect(violations(({ items }) => Object.assign(items[0]?.decisions[0]?.evidence[0] ?? {}, change))).toEqual([
        'EVIDENCE_MISMATCH /items/0/decisions/0',
      ]);
    },
  );

  it.each([{ text: 'RESOLVED that $95 be paid.' }, { text: 'RESOLVED that $950 be not paid.' }, { evidence: [] }])(
    'does not support a decision with %j',
    (change) => {
      expect(violations(({ items }) => Object.assign(items[0]?.decisions[0] ?? {}, change))).toEqual([
        'EVIDENCE_MISMATCH /items/0/decisions/0',
      ]);
    },
  );

  it.each([
    ['date', '2019-03-05'],
    ['date', '2018-03-04'],
    ['startTime', '19:00'],
    ['body', 'Harbour Board'],
    ['location', 'Hall'],
  ])('does not support the %s %s', (field, value) => {
    expect(violations(({ meeting }) => Object.assign(meeting, { [field]: value }))).toEqual([
      `EVIDENCE_MISMATCH /meeting/${field}`,
    ]);
  });

  it('is not required of an organisation typed in a profile', () => {
    expect(
      violations(({ meeting }) =>
        Object.assign(meeting, { organization: 'Elm Ford', evidence: { ...meeting.evidence, organization: [] } }),
      ),
    ).toEqual([]);
  });
});

it('reports visible words that are in no block', () => {
  expect(violations(({ segmented }) => segmented.layout.blocks.pop())).toEqual(['TEXT_LOST /extraction/pages/0']);
});
