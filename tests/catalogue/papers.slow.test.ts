import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { listPaperChoices, papersOf } from '#catalogue/browse/papers.ts';
import { type PaperRequest, paperEditFor } from '#catalogue/links/edits/papers.ts';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { undoEdit } from '#catalogue/links/edits/undo.ts';
import { findDocumentNamed, findTarget } from '#catalogue/lookup.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { catalogueOf, dumped, reading, rowsOf, testFolder, updated } from './archive.ts';
import { inventedVersion, keep, sha256, storeOf } from './invented.ts';
import { agendaAt, april, links, linksIn, listing, lists, march, minutesAt, paperAt } from './papers.ts';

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
    ['Site report 1/3/24', 'Site report 20240301.pdf', null],
    ['Site report (North)', 'Site report (north) (2).pdf', null],
    ['12 Mill Lane survey', '12_Mill_Lane_survey.pdf', null],
    ['2. Roof survey', '01 Roof survey.pdf', null],
    ['Appendix 1', 'Papers/March 2024/Appendix 1.pdf', null],
  ])('%s is linked to %s', async (listed, name, title) => {
    expect(await links(lists('m.pdf', march, listed), paperAt(name, title))).toEqual([`${name} > m.pdf.i1.a1`]);
  });

  it.each([
    ['Appendix A - Roof survey', 'Appendix B - Roof survey.pdf'],
    ['Appendix A - Roof survey', 'Appendix A - Boat prices.pdf'],
    ['Budget 2024', 'Budget 2023.pdf'],
    ['Site report (North)', 'Site report (South).pdf'],
    ['Rapport [fase 1]', 'Rapport [fase 2].pdf'],
    ['12 Mill Lane survey', '14 Mill Lane survey.pdf'],
    ['Appendix A 12 Mill Lane', 'Appendix A 14 Mill Lane.pdf'],
    ['Site report 12.03.2024', 'Site report 2024-01-23.pdf'],
    ['Site report 03.04.2024', 'Site report 04.03.2024.pdf'],
    ['Appendix 1', 'Youth club/Appendix 1.pdf'],
    ['Site report 01.03.2024', 'Site report 2024-02-01.pdf'],
    ['Treasurer’s report', 'Treasurer’s report 2024-09-10.pdf'],
    ['Appendix 1', 'Appendix 1 - Boat prices 2019-05-01.pdf'],
  ])('%s is not linked to %s', async (listed, name) => {
    expect(await links(lists('m.pdf', march, listed), paperAt(name))).toEqual([]);
  });

  it('is told from its namesake by a note in brackets', async () => {
    const minutes = lists('m.pdf', march, 'Site report (North)', 'Site report (South)');
    expect(await links(minutes, paperAt('Site report (South).pdf'))).toEqual(['Site report (South).pdf > m.pdf.i1.a2']);
    expect(await links(minutes, paperAt('Site report.pdf'))).toEqual([]);
  });

  it('has its day before its month, unless it is in English', async () => {
    const danish = { language: 'da' };
    const minutes = minutesAt('m.pdf', '2024-12-03', [listing(1, 'Tag', ['Tilsynsrapport 12.03.2024'])], danish);
    const papers = [paperAt('Tilsynsrapport 2024-12-03.pdf', null, danish), agendaAt('12.03.2024.pdf', null, danish)];
    expect(await links(minutes, ...papers)).toEqual([]);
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

  it.each([
    ['Youth club', false],
    ['Jagtforeningen/2024', false],
    ['Reports', true],
    ['Sitzungsunterlagen/2024', true],
    ['Elm Park', true],
  ])('in the folder %s is linked by its date: %s', async (folder, isLinked) => {
    const papers = [paperAt(`${folder}/${march} item 1.pdf`), agendaAt(`${folder}/a.pdf`, march)];
    expect(await links(lists('Minutes/m.pdf', march), ...papers)).toHaveLength(isLinked ? 2 : 0);
  });

  it('is not linked to the item of its number if it has the title of another', async () => {
    const minutes = minutesAt('m.pdf', march, [listing(1, 'Roof', []), listing(2, 'Mooring fees', [])]);
    const name = `${march} item 1 mooring fees.pdf`;
    expect(await links(minutes, paperAt(name))).toEqual([`${name} > m.pdf`]);
  });

  it('is not linked to the meeting of another body or organization on its day, nor to one of two', async () => {
    const planning = minutesAt('p.pdf', march, [], { body: 'Planning Committee' });
    expect(await links(planning, agendaAt('a.pdf', march, { body: 'Finance Committee' }))).toEqual([]);
    expect(await links(planning, agendaAt('a.pdf', march, { organization: 'Oak Rowing Club' }))).toEqual([]);
    expect(await links(planning, lists('m.pdf', march), agendaAt('a.pdf', march))).toEqual([]);
  });

  it.each([
    ['Elmford/m.pdf', 'Oakham/a.pdf', false],
    ['Elmford/m.pdf', 'Oakham/2024/a.pdf', false],
    ['Elmford minutes.pdf', 'Oakham agenda.pdf', false],
    ['Elmford/m.pdf', 'Agendas/a.pdf', true],
    ['Elmford/m.pdf', 'Scanner/Elmford agenda.pdf', true],
    ['Minutes/m.pdf', 'Scanner/a.pdf', true],
  ])('with minutes at %s, an agenda of a namesake body at %s is linked: %s', async (minutes, agenda, isLinked) => {
    const records = [
      minutesAt(minutes, march, [], { organization: 'City of Elmford', body: 'City Council' }),
      agendaAt(agenda, march, { organization: 'CITY COUNCIL', body: 'CITY COUNCIL' }),
    ];
    expect(await links(...records)).toHaveLength(Number(isLinked));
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
