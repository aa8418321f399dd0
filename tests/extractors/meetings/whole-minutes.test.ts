import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { extractMeetings } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../typeset.ts';
import { closing, header, items, meeting } from './samples.ts';

const preamble = [
  'The meeting began at 7 pm when the Chair welcomed the harbour master, who spoke about the',
  'new moorings. Two members of the public were present. He answered questions on the fees.',
  'The Chair thanked him for coming. The meeting closed at 7.25 pm.',
  '',
  '',
];
const approval = (date: string) => [
  '',
  `!MINUTES OF THE MEETING HELD ON ${date}`,
  'It was proposed by Ann Reed and seconded by Tom Hale that the minutes be signed.',
  '',
];
const report = (committee: string, date: string) => [
  '',
  `!REPORT OF THE MEETING OF THE ${committee} COMMITTEE HELD ON ${date}`,
  'Ann Reed and Tom Hale attended the meeting. Ann Reed opened the meeting at 8 pm.',
  'The Committee had looked at the three tenders and had found them all to be in order.',
  'There being no further business Ann Reed closed the meeting at 8.40 pm.',
  '',
];
const council = (date: string, previous: string, committees: string) => [
  [...header(date), ...approval(previous), ...report('PARKS', committees), ...report('FINANCE', committees)],
  [...report('PLANNING', committees), ...items, ...closing],
];
const june = council('10 June 1987', '13 MAY 1987', '8 JUNE 1987');

async function datesOf(...pages: string[][]) {
  return (await extractMeetings(documentOf(...pages))).map(({ record }) => record.meeting.date);
}

describe('one set of minutes is one meeting', () => {
  it('with the approval of earlier minutes and the reports of committees', async () => {
    expect(await datesOf(...june)).toEqual(['1987-06-10']);
  });

  it('with a preamble above its heading', async () => {
    expect(await datesOf([...preamble, ...meeting('10 June 1987')])).toEqual(['1987-06-10']);
    expect(await datesOf(preamble, ...june)).toEqual(['1987-06-10']);
  });

  it('also within a volume', async () => {
    const july = council('8 July 1987', '10 JUNE 1987', '6 JULY 1987');
    expect(await datesOf(...june, ...july)).toEqual(['1987-06-10', '1987-07-08']);
  });

  it('but a volume that starts with its newest meeting is still split', () => {
    const pages = ['8 July 1987', '10 June 1987', '13 May 1987'].map((date) => meeting(date));
    expect(findBoundaries(layOut(documentOf(...pages))).map(({ page }) => page)).toEqual([2, 3]);
  });
});
