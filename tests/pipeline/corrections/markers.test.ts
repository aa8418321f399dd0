// Words that OCR read through a marker stay out of public output until a person decides.
import { expect, it } from 'vitest';
import { isCleared } from '#pipeline/public/clearance.ts';
import { markedPlaces } from '#pipeline/public/markers.ts';
import { restrictionsOf } from '#pipeline/public/restrictions.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { openMeeting, readAs } from './meeting.ts';

const marked = { underMarker: true } as const;

async function openMarked(...words: string[]) {
  const meeting = await openMeeting({ scan: readAs(Object.fromEntries(words.map((word) => [word, marked]))) });
  const { text } = meeting.layout;
  const shown = (record: MinutesRecord) =>
    JSON.stringify(publicView(record, text)) + restrictionsOf(record, text).maskedText();
  return { ...meeting, shown };
}

const warningOf = ({ issues }: MinutesRecord) => issues.findIndex(({ path }) => path.endsWith('/marker'));
const selection = { quote: 'Dexter Oakes' };

it('hides the words and nothing else, and says how to decide', async () => {
  const { original, shown } = await openMarked('Dexter', 'Oakes');
  expect(shown(original)).not.toMatch(/Dexter|Oakes/);
  expect(JSON.stringify(original.issues)).not.toMatch(/Dexter|Oakes/);
  expect(shown(original)).toContain('Edith Pryor');
  expect(markedPlaces(original)).toHaveLength(1);
  expect(original.review?.status).toBe('unreviewed');
  expect(original.issues[warningOf(original)]).toMatchObject({
    code: 'HIDDEN_TEXT',
    severity: 'warning',
    message: expect.stringContaining('minutebook masks markers'),
  });
});

it('withholds a date that was read there, but keeps it in the record', async () => {
  const { original, layout } = await openMarked('12', 'March');
  expect(original.meeting.date).toBe('2024-03-12');
  expect(publicView(original, layout.text).record?.meeting.date).toBeNull();
});

it.each(['clear', 'review'] as const)('does not take `%s` for a decision', async (op) => {
  const { correct, shown } = await openMarked('Dexter', 'Oakes');
  const record = await correct(op === 'review' ? { op, clear: true } : { op });
  expect(isCleared(record)).toBe(true);
  expect(shown(record)).not.toMatch(/Dexter|Oakes/);
  await expect(correct({ op: 'dismiss', issue: `/issues/${warningOf(record)}` })).rejects.toThrow(/mask or release/);
});

it.each([
  ['mask', false],
  ['dismiss-mask', true],
] as const)('ends the warning with `%s`', async (op, isPublic) => {
  const { correct, shown } = await openMarked('Dexter', 'Oakes');
  const record = await correct({ op, selection });
  expect([warningOf(record), markedPlaces(record)]).toEqual([-1, []]);
  expect(shown(record).includes('Dexter Oakes')).toBe(isPublic);
});

it('releases only the selected words', async () => {
  const { correct, shown } = await openMarked('Dexter', 'Oakes');
  const record = await correct({ op: 'dismiss-mask', selection: { quote: 'Dexter' } });
  expect(shown(record)).toContain('Dexter');
  expect(shown(record)).not.toContain('Oakes');
});
