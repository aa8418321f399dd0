import { expect, it } from 'vitest';
import { layOut } from '../../../extractors/layout/lay-out.ts';
import { labelRole } from '../../../extractors/segment/sections/labels.ts';
import { segment } from '../../../extractors/segment/segment.ts';
import { decisionsOf } from '../../../extractors/sources/rules/decisions/decisions.ts';
import { lexiconOf } from '../decided.ts';
import { documentOf } from '../typeset.ts';

const nobody = { personId: () => null, attendanceStatements: [], meetingDate: null, bodies: [] };

const prose = 'Ordföranden berättade om arbetet under året och om planerna för hamnen och för huset.';

const lines = [
  ...['!1. Avgift för båtplats', '', '!Nämndens beslut', ''],
  ...['Avgiften höjs till 65 kronor.', '', '', 'Avgiften har varit oförändrad sedan 2011.', ''],
  ...['!2. Huset', prose, '', '!3. Övriga frågor', prose],
];

it('a decision ends at the short rule below it, and the case is told under the rule', () => {
  const document = documentOf(lines);
  const pages = document.pages.map((page) => {
    const y = 16 + (page.words.find(({ text }) => text === 'höjs')?.baseline ?? 0);
    return { ...page, rules: [{ x1: 50, y1: y, x2: 170, y2: y, width: 1 }] };
  });
  const decided = [document, { ...document, pages }].map((printed) => {
    const segmented = segment(layOut(printed));
    const [item] = segmented.items;
    return item && decisionsOf(item, segmented, nobody).decisions.map(({ text }) => text);
  });
  expect(decided).toEqual([
    ['Avgiften höjs till 65 kronor. Avgiften har varit oförändrad sedan 2011.'],
    ['Avgiften höjs till 65 kronor.'],
  ]);
});

it.each(['v e d t a k :', 'vedtak:'])('a label may be typed with a blank behind every letter: %s', (label) => {
  expect(labelRole(label, lexiconOf('no'))).toBe('decision');
});
