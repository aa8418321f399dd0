// What minutes hide does not become public through their agenda or their other papers.
import { describe, expect, it } from 'vitest';
import { updateCatalogue } from '#catalogue/update.ts';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { deleteFile } from '#pipeline/store/records/removal.ts';
import { rowsOf } from '../catalogue/archive.ts';
import { fileOf } from '../pipeline/volumes/samples.ts';
import { draft, mask, openArchive } from './archive.ts';

const minutes = draft.map((line) => line.replace('Caretaker', 'Caretaker (confidential)'));
const heading = ['Thornwick Parish Council', '!Agenda for the meeting on 9 January 2024'];
const allotments = ['!1. Allotments', 'To consider a letter about the hedge.'];
const shelter = ['!2. Bus shelter', 'To consider the estimates for painting.'];
const conduct = (number: number) => [`!${number}. Conduct of Mr Yarrow`, 'To consider a complaint.'];
const agendaOf = (lines: string[], name = 'agenda.pdf') => fileOf(name, [[...heading, ...lines]]);

describe('the agenda of minutes that close an item', () => {
  it.each([
    ['another title', [...allotments, ...shelter, ...conduct(3)]],
    ['another title and number', [...allotments, ...conduct(2), '!3. Bus shelter', 'To consider the estimates.']],
    ['mostly other titles', [...allotments, '!2. Street lamps', 'To note.', '!3. Grit', 'To note.', ...conduct(4)]],
    [
      'the entry before it',
      [
        ...allotments,
        '!2. Grit',
        'To note.',
        '!3. Bus shelter',
        'To consider the estimates.',
        'Also the caretaker, Mr Yarrow.',
      ],
    ],
    ['the same title', [...allotments, ...shelter, '!3. Caretaker', 'To consider a complaint about Mr Yarrow.']],
  ])('does not show it under %s, in either order of import', async (_, lines) => {
    const agenda = agendaOf(lines);
    const files = [fileOf('minutes.pdf', [minutes]), agenda];
    for (const order of [files, files.toReversed()]) {
      const archive = await openArchive();
      for (const file of order) await archive.addFile(file).then(archive.inherit);
      expect(await archive.published(agenda.id)).toMatch(/^(?!.*Yarrow).*letter about the hedge/);
      expect(await archive.published(files[0]?.id)).toContain('painted');
      expect(await archive.inherit()).toEqual([]);
    }
  });

  it('follows a closure by a person, can be opened, and closes nothing in later minutes', async () => {
    const archive = await openArchive();
    const source = await archive.add(draft);
    const id = await archive.addFile(agendaOf([...allotments, ...shelter, ...conduct(3)]));
    expect(await archive.published(id)).toContain('Yarrow');
    await archive.correct(source, { op: 'close', fact: 'i3' });
    expect(await archive.published(id)).toMatch(/^(?!.*Yarrow).*estimates for painting/);
    await deleteFile(archive.store, source);
    const later = await archive.add([...minutes, '!4. Next meeting', 'The council meets again in February.']);
    expect(await archive.published(later)).toContain('painted');
    const { corrections } = (await readCorrections(archive.store, id)).state;
    await archive.correct(id, { op: 'undo', number: corrections[0]?.number });
    expect(await archive.published(id)).toContain('Yarrow');
  });

  it('withholds no further file for an entry that was closed only in doubt', async () => {
    const archive = await openArchive();
    await archive.add(minutes);
    const lamps = [
      '!3. Street lamps',
      'To consider a report.',
      'Attachments:',
      'Appendix A - Survey of the street lamps',
    ];
    const agenda = await archive.addFile(agendaOf([...allotments, ...shelter, ...lamps]));
    const survey = await archive.addFile(
      fileOf('Appendix A - Survey of the street lamps.pdf', [['Ten lamps are dim.']]),
    );
    expect(await archive.published(agenda)).not.toContain('To consider a report');
    expect(await archive.published(survey)).not.toContain('mask-unanchored');
    await archive.correct(agenda, { op: 'close', fact: 'i3' });
    expect(await archive.published(survey)).toContain('mask-unanchored');
  });

  it('is not withheld for a word that only contains the closed title', async () => {
    const archive = await openArchive();
    await archive.add(minutes.map((line) => line.replace('Caretaker', 'Lot')));
    const id = await archive.addFile(agendaOf([...allotments, ...shelter]));
    expect(await archive.published(id)).toContain('estimates for painting');
  });

  it('is withheld if its entries were not found', async () => {
    const archive = await openArchive();
    await archive.add(minutes);
    const id = await archive.addFile(agendaOf(['Members will hear about the hedge, and a complaint about Mr Yarrow.']));
    expect(await archive.published(id)).toContain('mask-unanchored');
  });
});

it('links only the last agenda of a meeting in public', async () => {
  const archive = await openArchive();
  await archive.add(draft);
  const lines = [...allotments, ...shelter, '!3. Caretaker', 'To consider a report.'];
  await archive.addFile(agendaOf([...lines, 'The caretaker has been rude again.'], 'agenda draft.pdf'));
  const id = await archive.addFile(agendaOf(lines));
  const file = `${archive.place}.public.sqlite`;
  await updateCatalogue({ store: archive.store, file, public: (await archive.protect()).checked });
  expect(rowsOf(file, 'SELECT paper FROM paper_links')).toEqual([{ paper: id }]);
});

it('masks in a linked report what its minutes mask', async () => {
  const archive = await openArchive();
  const source = await archive.add(draft);
  const lines = [
    'Thornwick Parish Council',
    '!Report to the meeting on 9 January 2024',
    'Hester Quill wants the hedge cut.',
  ];
  const id = await archive.addFile(fileOf('report.pdf', [lines]));
  await archive.correct(source, mask('Hester Quill'));
  await archive.inherit();
  const { corrections } = (await readCorrections(archive.store, id)).state;
  expect(corrections).toMatchObject([{ inherited: true, changes: [{ quote: 'Hester Quill' }] }]);
});
