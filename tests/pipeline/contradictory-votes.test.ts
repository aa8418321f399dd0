import { describe, expect, it } from 'vitest';
import { factsOf } from '#apps/review/document/facts/facts.ts';
import { allParts } from '#catalogue/document-source.ts';
import { documentRow } from '#catalogue/rows/document-rows.ts';
import { markCorrected } from '#extractors/assemble/typed-values.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { contradictoryVotes } from '#schemas/contradictory-votes.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { itemMinutes } from '../facts/item-minutes.ts';

const motion = 'Holm moved to sell the ferry, seconded by Lund. The motion carried.';
const read = async (lists: string) => (await extractPages(itemMinutes('en', `${motion}\n${lists}`))).record;
const review = { unanchored: [], openedItems: [], closedText: [], closedNames: [] };

function shown(record: MinutesRecord) {
  const item = publicView(record).record?.items[1];
  const [vote] = item?.votes ?? [];
  return { ballots: vote?.ballots.length, no: vote?.counts.no, dissent: item?.decisions[0]?.dissent.length };
}

const whole = { ballots: 4, no: 1, dissent: 1 };

describe.each([
  ['a voter on both sides', 'Ayes: Holm, Lund, Berg\nNays: Berg'],
  ['more names than votes', 'Ayes (2): Holm, Lund, Ek\nNays: Berg'],
])('a vote with %s', async (_, lists) => {
  const record = await read(lists);

  it('lowers the grade without an error, also of a stored record', () => {
    expect(record.extraction.grade).toBe('fair');
    expect(record.issues.filter(({ severity }) => severity === 'error')).toEqual([]);
    const stored: MinutesRecord = { ...record, extraction: { ...record.extraction, grade: 'good', quality: 0.8 } };
    const grades = (each: MinutesRecord) =>
      [allParts(each, null), publicView(each)].map((view) => view.record && documentRow(view.record, '', '').grade);
    expect(grades(stored)).toEqual(['fair', 'fair']);
    expect(grades({ ...stored, review: { ...review, status: 'reviewed' } })).toEqual(['good', 'good']);
  });

  it('stays withheld after a correction of its mover alone', () => {
    const corrected = (changed: object): MinutesRecord => ({
      ...record,
      items: record.items.map((item) => ({
        ...item,
        votes: item.votes.map((vote) => markCorrected(vote, 'vote', changed)),
      })),
    });
    expect([shown(corrected({ mover: 'Ek' })).ballots, shown(corrected({ ballots: [] })).ballots]).toEqual([0, 4]);
  });

  it('has no public ballots or dissent, even if cleared', () => {
    const cleared: MinutesRecord = { ...record, review: { ...review, status: 'unreviewed', clearance: 'cleared' } };
    expect(shown(cleared)).toEqual({ ballots: 0, no: null, dissent: 0 });
    expect(JSON.stringify(publicView(record).record?.issues)).not.toContain('named twice');
  });

  it('is public after a review or a dismissal', () => {
    expect(shown({ ...record, review: { ...review, status: 'reviewed' } })).toEqual(whole);
    expect(shown({ ...record, issues: record.issues.map((issue) => ({ ...issue, dismissed: true })) })).toEqual(whole);
  });
});

it('publishes a sound vote, and one in which a party is split', async () => {
  expect(shown(await read('Ayes: Holm, Lund, Ek\nNays: Berg'))).toEqual(whole);
  const split = await read('For: Labour (2), Green (1)\nAgainst: Labour (1), Conservative (1)');
  expect([shown(split).ballots, contradictoryVotes(split)]).toEqual([4, []]);
});

it('publishes a vote that only disagrees with the attendance, with its mark', async () => {
  const present = 'Anna Holm, Peter Lund, Ida Berg. Absent: Bo Ek';
  const { record } = await extractPages(itemMinutes('en', `${motion}\nAyes: Holm, Lund, Ek\nNays: Berg`, { present }));
  expect(shown(record)).toEqual(whole);
  expect(publicView(record).record?.items[1]?.votes[0]?.reconciliation.status).toBe('mismatch');
});

it('names the unmatched voters of a vote in one row, unless there is no attendance list', async () => {
  const record = await read('Ayes: Holm, Lund, Quill, Marsh\nNays: Berg');
  const issues = record.issues.filter(({ code }) => code === 'NAME_UNRESOLVED');
  expect(issues.map(({ message }) => message)).toEqual(['Quill, Marsh vote, but are not in the attendance.']);
  const stored = issues.flatMap((issue) => [2, 3].map((i) => ({ ...issue, path: `/items/1/votes/0/ballots/${i}` })));
  const rows = (attendance: MinutesRecord['attendance']) =>
    factsOf({ ...record, attendance, issues: stored }).flatMap(({ issue, names }) => (issue ? names : []));
  expect(rows(record.attendance)).toEqual(['Quill, Marsh']);
  expect(rows(record.attendance.slice(0, 1))).toEqual([]);
});
