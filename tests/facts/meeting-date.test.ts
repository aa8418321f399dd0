import { describe, expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { items, present } from '../extractors/meetings/samples.ts';
import { documentOf } from '../extractors/typeset.ts';

const read = async (...lines: string[]) => (await extractPages(documentOf(lines))).record;
const title = ['!Eastby Town Council', '!Minutes of the Council Meeting'];
const danish = [
  'Til stede: Anna Holm, Bo Lund, Eva Dam',
  '',
  '!1. Ny flagstang',
  'Bestyrelsen besluttede at købe en ny flagstang til klubhuset.',
  '',
  '!2. Eventuelt',
  'Der var intet til dette punkt.',
];

describe('the date of the meeting', () => {
  it.each([
    [['!APPROVED BY COUNCIL', '!20 March 2024']],
    [['APPROVED BY COUNCIL', 'Date: March 20, 2024']],
    [['20 March 2024', 'RECEIVED']],
    [['Minutes confirmed at the meeting of', 'Wednesday 20 March 2024']],
  ])('is not that of the stamp %j', async (stamp) => {
    for (const attendees of [[present], []]) {
      const { meeting } = await read(...stamp, '', ...title, '21 February 2024', '', ...attendees, ...items);
      expect(meeting.date).toBe('2024-02-21');
    }
  });

  it.each([
    ['14 Møde\nAar 1938 den 20 Januar var Sogneraadet forsamlet', '1938-01-20'],
    ['Møde 14\nDen 20 Januar 1938 var Sogneraadet forsamlet', '1938-01-20'],
    ['Referat af møde nr. 19 - 20. januar 2024', '2024-01-20'],
    ['Referat af bestyrelsesmøde 14 - 20. januar 2024', '2024-01-20'],
    ['Referat af bestyrelsesmøde 18. - 20. januar 2024', '2024-01-18'],
    ['Referat af bestyrelsesmøde den 18. til den 20. januar 2024', '2024-01-18'],
  ])('begins a range of days, but is not the number of the meeting, in %j', async (head, date) => {
    expect((await read(...head.split('\n'), '', ...danish)).meeting.date).toBe(date);
  });

  it('is not that of a Danish stamp', async () => {
    const head = ['!GODKENDT', '!20. marts 2024', '', '!Referat af bestyrelsesmøde', '21. februar 2024', ''];
    expect((await read(...head, ...danish)).meeting.date).toBe('2024-02-21');
  });

  it('is not that of a stamp on minutes without a title', async () => {
    const head = ['!APPROVED', '!20 March 2024', '', '!Eastby Rowing Club', '21 February 2024', ''];
    expect((await read(...head, present, ...items)).meeting.date).toBe('2024-02-21');
  });

  it('stays below the title "Approved minutes"', async () => {
    const head = ['!Eastby Town Council', '!Approved Minutes', '20 March 2024', 'Agenda circulated 12 March 2024'];
    expect((await read(...head, '', present, ...items)).meeting.date).toBe('2024-03-20');
  });

  it('is not one that a preamble mentions', async () => {
    const preamble = [
      'The Chair welcomed the engineer, who explained that the old ferry would be taken out of service',
      'on Wednesday 24th April 2024 and that the new one would start to sail later in the same summer.',
      'He answered several questions from the public and promised to write to the Clerk about the fares.',
    ];
    const { meeting } = await read(...preamble, '', ...title, '21 February 2024', '', present, ...items);
    expect(meeting.date).toBe('2024-02-21');
  });

  it('is read from a heading with a misspelled month', async () => {
    const approval = ['', '!Minutes of the meeting held on 17th January 2024', 'They were approved and signed.'];
    const { meeting } = await read(...title, 'Wednesday 21st Febuary 2024', '', present, ...approval, ...items);
    expect(meeting.date).toBe('2024-02-21');
  });

  it('takes its missing year from a date in the text', async () => {
    const head = [
      '!Referat af bestyrelsesmøde, onsdag d. 21. februar',
      '',
      'Vi fulgte listen, som Bo lavede d. 18-02-2024.',
    ];
    expect((await read(...head, '', ...danish)).meeting).toMatchObject({ date: '2024-02-21', yearInferred: true });
  });

  it('is the printed one that fits the weekday', async () => {
    const opening = 'A meeting of the Council was held on Monday 8 January 2024 in the Town Hall.';
    const { meeting } = await read(...title, 'Monday 8 January 2023', '', opening, '', present, ...items);
    expect(meeting.date).toBe('2024-01-08');
  });
});

describe('papers that report no meeting', () => {
  it('include an agenda that mentions minutes and resolutions', async () => {
    const record = await read(
      '!AGENDA',
      'Wednesday, March 20, 2024',
      '',
      '1. Declarations of interest.',
      '2. Resolution: Adopt the minutes of the meeting held February 21, 2024.',
      '3. Resolution: Award the contract for the harbour wall.',
      '4. Adjournment.',
    );
    expect(record.documentKind).toBe('agenda');
    expect(record.items.flatMap(({ decisions }) => decisions)).toEqual([]);
  });

  it('include a register of the decisions of a year', async () => {
    const subjects = ['Harbour dues', 'Library roof', 'Ferry timetable'];
    const entries = ['17/01/2024', '21/02/2024', '20/03/2024'].flatMap((date, i) =>
      subjects.map((subject, k) => `${date}      2024-0${3 * i + k + 1}      ${subject.padEnd(24)}Approved`),
    );
    const record = await read('!Register of the decisions of the Council, 2024', '', ...entries);
    expect([record.documentKind, record.meeting.date]).toEqual(['other', null]);
  });
});
