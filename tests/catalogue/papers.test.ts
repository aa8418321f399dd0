import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { listPaperChoices, papersOf } from '../../catalogue/browse/papers.ts';
import { type PaperRequest, paperEditFor } from '../../catalogue/links/edits/papers.ts';
import { appendEdit } from '../../catalogue/links/edits/repository.ts';
import { undoEdit } from '../../catalogue/links/edits/undo.ts';
import { findDocumentNamed, findTarget } from '../../catalogue/lookup.ts';
import { closedPapers } from '../../catalogue/protection/papers/closed.ts';
import { keys } from '../../pipeline/store/objects/keys.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { catalogueOf, dumped, reading, rowsOf, testFolder, updated } from './archive.ts';
import { inventedVersion, keep, section, sha256, storeOf } from './invented.ts';
import { agendaAt, listing, minutesAt, paperAt } from './papers.ts';

const linksIn = (file: string) =>
  rowsOf(
    file,
    `SELECT p.path || ' > ' || m.path || substr(coalesce(attachment, item, meeting), 65) AS link
      FROM paper_links JOIN documents p ON p.id = paper JOIN documents m ON m.id = meeting ORDER BY 1`,
  ).map(({ link }) => link);
const links = async (...records: MinutesRecord[]) => linksIn(await catalogueOf(...records));

const [march, april] = ['2024-03-12', '2024-04-09'];
const lists = (path: string, date: string, ...names: string[]) => minutesAt(path, date, [listing(1, path, names)]);

describe('a listed attachment', () => {
  it.each([
    ['Appendix A - Roof survey', 'Appendix A - Roof survey.pdf', null],
    ['Appendix A - Roof survey', '2024-03-12_AppendixA_RoofSurvey.docx', null],
    ['Appendix A - Roof survey', 'scan0042.pdf', 'Roof survey'],
    ['Bilag 2: Tilbud på høj mur (åbent)', 'bilag_02_tilbud_paa_hoej_mur.pdf', null],
    ['Anlage 3 Prüfbericht Dach', 'Pruefbericht Dach.pdf', null],
    ['Annexe n° 1 : Devis de la toiture', 'annexe1.pdf', null],
    ['Liite 4', 'Liite 4 Talousarvio.pdf', null],
    ['Site report 01.03.2024', 'Site report 2024-03-01.pdf', null],
  ])('%s is linked to %s', async (listed, name, title) => {
    expect(await links(lists('m.pdf', march, listed), paperAt(name, title))).toEqual([`${name} > m.pdf.i1.a1`]);
  });

  it.each([
    ['Appendix A - Roof survey', 'Appendix B - Roof survey.pdf'],
    ['Appendix A - Roof survey', 'Appendix A - Boat prices.pdf'],
    ['Budget 2024', 'Budget 2023.pdf'],
    ['Site report 01.03.2024', 'Site report 2024-02-01.pdf'],
    ['Treasurer’s report', 'Treasurer’s report 2024-09-10.pdf'],
    ['Appendix 1', 'Appendix 1 - Boat prices 2019-05-01.pdf'],
  ])('%s is not linked to %s', async (listed, name) => {
    expect(await links(lists('m.pdf', march, listed), paperAt(name))).toEqual([]);
  });

  it('with a name that recurs is linked only where a folder or a date tells the files apart', async () => {
    const name = 'Treasurer’s report';
    expect(await links(lists('a.pdf', march, name), lists('b.pdf', april, name), paperAt(`${name}.pdf`))).toEqual([]);
    const folders = [lists('x/a.pdf', march, name), lists('y/b.pdf', april, name), paperAt(`y/more/${name}.pdf`)];
    expect(await links(...folders)).toEqual([`y/more/${name}.pdf > y/b.pdf.i1.a1`]);
    const dated = [lists('a.pdf', march, name), lists('b.pdf', april, name), paperAt(`${name} ${april}.pdf`)];
    expect(await links(...dated)).toEqual([`${name} ${april}.pdf > b.pdf.i1.a1`]);
  });

  it('with a number that recurs needs the number of its item', async () => {
    const minutes = minutesAt('m.pdf', march, [listing(1, 'Roof', ['Bilag 1']), listing(2, 'Pier', ['Bilag 1'])]);
    expect(await links(minutes, paperAt('Bilag 1.pdf'))).toEqual([]);
    expect(await links(minutes, paperAt('Punkt 2/Bilag 1.pdf'))).toEqual(['Punkt 2/Bilag 1.pdf > m.pdf.i2.a1']);
  });

  it('gets the PDF of a paper that is also there as a Word file, and neither of two different files', async () => {
    const minutes = lists('m.pdf', march, 'Roof survey');
    const twins = [paperAt('Roof survey.docx'), paperAt('Roof survey.pdf')];
    expect(await links(minutes, ...twins)).toEqual(['Roof survey.pdf > m.pdf.i1.a1']);
    expect(await links(minutes, paperAt('a/Roof survey.pdf'), paperAt('b/Roof survey.pdf'))).toEqual([]);
  });
});

describe('a paper that is not listed', () => {
  it('is linked by its date if it is an agenda, or names an item', async () => {
    const papers = [agendaAt('a.pdf', march), paperAt(`${march} item 1.pdf`), paperAt(`Invoice ${march}.pdf`)];
    expect(await links(lists('m.pdf', march), lists('n.pdf', april), ...papers)).toEqual([
      `${march} item 1.pdf > m.pdf.i1`,
      'a.pdf > m.pdf',
    ]);
  });

  it('is not linked to the meeting of another body or organization on its day, nor to one of two', async () => {
    const planning = minutesAt('p.pdf', march, [], { body: 'Planning Committee' });
    expect(await links(planning, agendaAt('a.pdf', march, { body: 'Finance Committee' }))).toEqual([]);
    expect(await links(planning, agendaAt('a.pdf', march, { organization: 'Oak Rowing Club' }))).toEqual([]);
    expect(await links(planning, lists('m.pdf', march), agendaAt('a.pdf', march))).toEqual([]);
  });

  it.each([
    [march, true],
    ['2024-03 Board', true],
    ['årsmøte 2024', true],
    ['2024', false],
    ['2024-03', false],
    ['Meetings', false],
  ])('in the folder %s of a single meeting is linked: %s', async (folder, isLinked) => {
    expect(await links(lists(`${folder}/m.pdf`, march), paperAt(`${folder}/x.pdf`))).toHaveLength(Number(isLinked));
  });
});

it('keeps the links and unlinks of a user through a new reading, and undoes them', async () => {
  const minutes = lists('m.pdf', march, 'Roof survey', 'Boat prices');
  const store = await storeOf(
    minutes,
    lists('n.pdf', april),
    paperAt('Roof survey.pdf'),
    paperAt('x.pdf'),
    agendaAt('a.pdf', march),
  );
  const { file } = await updated(store, path.join(testFolder(), 'catalogue.sqlite'));
  const current = async () => {
    await updated(store, file);
    expect(dumped(file)).toEqual(dumped((await updated(store, `${file}.new`, { rebuild: true })).file));
    return linksIn(file);
  };
  const edit = async (action: PaperRequest['action'], paper: string, target: string) => {
    const request = (db: Parameters<typeof findTarget>[0]) =>
      paperEditFor(db, { action, paper: findDocumentNamed(db, paper), target: findTarget(db, target) });
    await appendEdit(store, reading(file, request));
    return current();
  };
  await edit('unlink', 'Roof survey.pdf', 'm.pdf');
  await edit('link', 'x.pdf', 'm.pdf:i1.a2');
  expect(await edit('link', 'a.pdf', 'n.pdf:1')).toEqual(['a.pdf > n.pdf.i1', 'x.pdf > m.pdf.i1.a2']);
  const stored = Buffer.from((await store.get('links/000002.json')) ?? []).toString();
  expect(stored).toMatch(/^(?!.*boat)\{"formatVersion":5,/i);
  await expect(edit('unlink', 'x.pdf', 'n.pdf')).rejects.toThrow('no such link');
  await expect(edit('link', 'n.pdf', 'm.pdf')).rejects.toThrow('Change its kind first');
  await expect(edit('link', 'x.pdf', 'm.pdf:i1.a9')).rejects.toThrow('No attachment');
  await store.delete(keys.record(minutes.id, inventedVersion));
  await keep(store, lists('m.pdf', march, 'Boat prices', 'Roof survey'), '0.1.0-2');
  await undoEdit(store, 'paper');
  expect(await current()).toEqual(['a.pdf > m.pdf', 'x.pdf > m.pdf.i1.a1']);
  expect(reading(file, (db) => papersOf(db, { id: minutes.id }))).toMatchObject({
    isPaper: false,
    links: { length: 2 },
  });
  const { choices } = reading(file, (db) => listPaperChoices(db, { id: sha256('x.pdf'), q: '2024-04' }));
  expect(choices.map((choice) => choice.path)).toEqual(['n.pdf']);
});

it.each(['Minutes_DRAFT2.pdf', 'Protokollentwurf.pdf', 'referat (foreløbig).pdf', 'Utkast/m.pdf', 'PV provisoire.pdf'])(
  'does not prefer %s to the final minutes, although it is longer and calls itself approved',
  async (name) => {
    const items = [listing(1, 'Roof of the boathouse', []), listing(2, 'Pier and slipway', [])];
    const draft = minutesAt(name, march, items, { more: { approvalStatus: 'approved' } });
    const file = await catalogueOf(draft, minutesAt('final.pdf', march, items));
    expect(rowsOf(file, 'SELECT name FROM documents JOIN meetings USING (id) WHERE preferred')).toEqual([
      { name: 'final.pdf' },
    ]);
  },
);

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

  it('withholds the attachments of restricted minutes', async () => {
    const restricted = { ...lists('m.pdf', march, open), supplied: { restricted: true } };
    expect(await withheld(restricted, paperAt(`${open}.pdf`))).toHaveLength(1);
  });
});
