import { describe, expect, it } from 'vitest';
import { closedPapers } from '#catalogue/protection/papers/closed.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { catalogueOf, reading } from './archive.ts';
import { attachment, section } from './invented.ts';
import { agendaAt, april, links, listing, lists, march, minutesAt, paperAt } from './papers.ts';

describe('closed business', () => {
  const withheld = async (...records: MinutesRecord[]) => {
    const ids = reading(await catalogueOf(...records), closedPapers);
    return records.flatMap(({ id, file }) => (ids.has(id) ? file.path : []));
  };
  const [open, closed] = ['Appendix A - Roof survey', 'Appendix B - Statement of rent arrears'];
  const minutes = lists('m.pdf', march, open, `!${closed} (confidential)`);

  it.each([
    [`${closed}.pdf`, null],
    ['private/App B.docx', null],
    ['Appendix B - Lodge.pdf', null],
    ['RentArrears_v2.pdf', null],
    ['arrears.pdf', null],
    ['scan0042.pdf', 'STATEMENT OF RENT ARREARS'],
  ])('withholds %s, and not the open attachment or a newsletter', async (name, title) => {
    const others = [paperAt(`${open}.pdf`), paperAt('Spring newsletter.pdf'), agendaAt('Agenda.pdf', march)];
    expect(await withheld(minutes, paperAt(name, title), ...others)).toEqual([name]);
  });

  it('withholds every file that may be the attachment, although none is linked', async () => {
    const papers = [paperAt(`a/${closed}.pdf`), paperAt(`b/${closed}.pdf`)];
    expect([await links(minutes, ...papers), (await withheld(minutes, ...papers)).length]).toEqual([[], 2]);
  });

  it('withholds an attachment that was mistaken for minutes, but no series of real minutes', async () => {
    for (const said of [{}, { attendance: [] }])
      expect(await withheld(minutes, minutesAt(`files/${closed}.pdf`, march, [], said))).toHaveLength(1);
    const series = [1, 2, 3, 4].map((month) => minutesAt(`Harbour minutes 2023-0${month}-15.pdf`, `2023-0${month}-15`));
    expect(await withheld(lists('m.pdf', march, '!Harbour minutes'), ...series)).toEqual([]);
    expect(await withheld(lists('m.pdf', march, '!Harbour minutes 15.02.2023'), ...series)).toEqual([
      series[1]?.file.path,
    ]);
  });

  it.each(['2012-208960', '2012–208960', '132893/22', '412/24', '20120896'])(
    'links and withholds a file that is named by the number %s and its title',
    async (reference) => {
      const attachments = [attachment('i1.a1', 'Report', { reference, public: false })];
      const source = minutesAt('m.pdf', march, [listing(1, 'Lodge', [], { attachments })]);
      const name = `files/${reference.replace(/\D/, '-')} - Report.pdf`;
      const other = paperAt('files/2011-100200 - Boat prices.pdf');
      expect(await links(source, paperAt(name), other)).toEqual([`${name} > m.pdf.i1.a1`]);
      for (const file of [paperAt(name), minutesAt(name, '2024-02-01')])
        expect(await withheld(source, file, other)).toEqual([name]);
    },
  );

  it('leaves the namesake of another meeting public', async () => {
    const records = [lists('x/m.pdf', march, '!Bilag 1'), lists('y/n.pdf', april, 'Bilag 1')];
    expect(await withheld(...records, paperAt('x/Bilag 1.pdf'), paperAt('y/Bilag 1.pdf'))).toEqual(['x/Bilag 1.pdf']);
  });

  it('withholds what a closed item lists, names in its text or is named after', async () => {
    const sections = [section('Members read the caretaker’s medical certificate, notes.pdf and Enclosure 4.')];
    const item = listing(3, 'Lease of the lodge', ['Valuation'], { public: false, sections });
    const names = ['Valuation', 'Medical certificate', 'notes', 'Enclosure 4', 'Lease of the lodge', `${march} item 3`];
    const papers = [...names, 'Enclosure 5', 'Lodge opening hours'].map((name) => paperAt(`${name}.pdf`));
    expect(await withheld(minutesAt('m.pdf', march, [item]), ...papers)).toEqual(names.map((name) => `${name}.pdf`));
  });

  it('does not withhold short minutes whose heading a closed item repeats', async () => {
    const sections = [section('The special harbour conference was adjourned.')];
    const short = minutesAt('n.pdf', april, [], { attendance: [] });
    const titled = { ...short, meeting: { ...short.meeting, title: 'Special harbour conference' } };
    expect(
      await withheld(minutesAt('m.pdf', march, [listing(1, 'Close', [], { public: false, sections })]), titled),
    ).toEqual([]);
  });

  it('does not withhold the series of a body that a closed item mentions', async () => {
    const sections = [section('The Planning Committee had asked for a second officer.')];
    const series = [1, 2].flatMap((month) => [
      agendaAt(`Planning Committee 2023-0${month}-15.pdf`, `2023-0${month}-15`),
      minutesAt(`Planning Committee 2022-0${month}-15.pdf`, `2022-0${month}-15`, [], { attendance: [] }),
    ]);
    const source = minutesAt('m.pdf', march, [listing(1, 'Staffing', [], { public: false, sections })]);
    expect(await withheld(source, ...series)).toEqual([]);
  });

  it('withholds a file with the date of the meeting, although the list gives another', async () => {
    const [own, other] = [`${march} Offer for Mill Lane.pdf`, `${april} Offer for Mill Lane.pdf`];
    const records = [lists('m.pdf', march, '!Offer for Mill Lane 03.01.2024'), lists('n.pdf', april)];
    expect(await withheld(...records, paperAt(own), paperAt(other))).toEqual([own]);
  });

  it('withholds a file that shares only its number with an open attachment', async () => {
    const items = [listing(1, 'Roof', ['Appendix 1']), listing(2, 'Lodge', ['!Appendix 1 - Offer for Mill Lane'])];
    expect(await withheld(minutesAt('m.pdf', march, items), paperAt('Appendix 1 - Mill bid.pdf'))).toHaveLength(1);
  });

  it.each([
    ['Lodge', ['!Statement of rent arrears'], 'Item 7 - rent arrears.pdf'],
    ['Arrears of rent at the lodge', [], 'Item 7 - rent arrears.pdf'],
    ['Arrears of rent at the lodge', [], 'Punkt 7/Rent arrears.pdf'],
    ['Lodge', [], 'Item 103.pdf'],
    ['Lodge', [], 'Item 2.pdf'],
  ])('withholds for item 103, %s with %j, the file %s', async (title, names, name) => {
    const items = [listing(102, 'Roof of the lodge', []), listing(103, title, names, { public: false })];
    const others = [paperAt('Item 1.pdf'), paperAt('Item 6 - lodge roof.pdf')];
    expect(await withheld(minutesAt('m.pdf', march, items), paperAt(name), ...others)).toEqual([name]);
  });

  it('withholds a file with the title of a closed item and the number of an open one', async () => {
    const items = [listing(1, 'Roof', []), listing(2, 'Arrears of rent', [], { public: false })];
    const papers = [paperAt('Item 1 - rent arrears.pdf'), paperAt('Item 1 - roof.pdf')];
    expect(await withheld(minutesAt('m.pdf', march, items), ...papers)).toEqual(['Item 1 - rent arrears.pdf']);
  });

  it('withholds a file with the number of a closed item and a word of an open one', async () => {
    const items = [listing(1, 'Caretaker’s lodge', []), listing(2, 'Staffing', [], { public: false })];
    const papers = [paperAt('Item 2 - caretaker appraisal.pdf'), paperAt('Item 1 - lodge.pdf')];
    expect(await withheld(minutesAt('m.pdf', march, items), ...papers)).toEqual(['Item 2 - caretaker appraisal.pdf']);
  });

  it('withholds the Word original of a withheld file', async () => {
    const papers = [paperAt('x.pdf', 'Statement of rent arrears'), paperAt('x.docx')];
    expect(await withheld(minutes, ...papers)).toEqual(['x.pdf', 'x.docx']);
  });

  it('withholds a file that a closed item cites, unless it is older or an open item lists it', async () => {
    const sections = [section('Under the Standing Orders the clerk left the room.')];
    const source = minutesAt('m.pdf', march, [listing(1, 'Staffing', [], { public: false, sections })]);
    const [other, paper] = [lists('n.pdf', april), paperAt('Standing Orders.pdf')];
    expect(await withheld(source, other, paper)).toEqual(['Standing Orders.pdf']);
    expect(await withheld(source, other, paperAt('2019/Standing Orders.pdf'))).toEqual([]);
    const open = [april, '2024-05-14'].map((date) => lists(`${date}.pdf`, date, 'Standing Orders'));
    expect(await withheld(source, ...open, paper)).toEqual([]);
    const agenda = agendaAt('a.pdf', march, { items: [listing(1, 'Staffing', ['Standing Orders'])] });
    expect(await withheld(source, other, agenda, paper)).toEqual(['Standing Orders.pdf']);
  });

  it('withholds an unplaced file by its number, unless it is of another year or an open item', async () => {
    const open = minutesAt('n.pdf', april, [listing(1, 'Ny cykelsti', ['Bilag 1'])]);
    const names = [
      'Bilag 1 Skolebudget.pdf',
      'Bilag 1 Cykelsti.pdf',
      '2019/Bilag 1.pdf',
      'Bilag 1 Havn 2019-05-01.pdf',
    ];
    const papers = names.map((name) => paperAt(name));
    expect(await withheld(lists('m.pdf', march, '!Bilag 1'), open, ...papers)).toEqual(names.slice(0, 1));
  });

  it('leaves the other years of a series public, but not a single old file', async () => {
    const records = [lists('m.pdf', march, '!Financial statement'), lists('n.pdf', april)];
    const of = (...dates: string[]) => dates.map((date) => paperAt(`Financial statement ${date}.pdf`));
    expect(await withheld(...records, ...of('2019-01-15', '2019-02-15', '2020-01-15', '2021-01-15'))).toEqual([]);
    expect(await withheld(...records, ...of('2020', '2021', '2023'))).toEqual(['Financial statement 2023.pdf']);
    expect(await withheld(...records, ...of('2009-05-01'))).toHaveLength(1);
  });

  it('does not take the year of a folder that the minutes lie in too', async () => {
    const records = [lists('2019-/m.pdf', march, '!Bilag 1'), lists('2019-/n.pdf', april)];
    expect(await withheld(...records, paperAt('2019-/Bilag 1.pdf'))).toHaveLength(1);
  });

  it('withholds the attachments of restricted minutes', async () => {
    const restricted = { ...lists('m.pdf', march, open), supplied: { restricted: true } };
    expect(await withheld(restricted, paperAt(`${open}.pdf`))).toHaveLength(1);
  });
});
