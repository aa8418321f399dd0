// The files of closed attachments are withheld, and what a PDF blacks out is masked in its original.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { appendEdit, digestOf } from '#catalogue/links/edits/repository.ts';
import type { Meeting } from '#catalogue/protection/meeting.ts';
import { inheritedRedactions } from '#catalogue/protection/redactions/masks.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { searchable } from '#extractors/privacy/masks/matches.ts';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { deleteFile } from '#pipeline/store/records/removal.ts';
import type { PageModel, Word } from '#schemas/pages.ts';
import { rowsOf } from '../catalogue/archive.ts';
import { folderWith } from '../pipeline/formats/folder.ts';
import { fileOf } from '../pipeline/volumes/samples.ts';
import { cliFor, newFolder } from '../upgrade/frozen-store.ts';
import { draft, openArchive } from './archive.ts';

/** The public views, with the text outside their items, which is all that most papers have. */
async function published(archive: Awaited<ReturnType<typeof openArchive>>, id = '') {
  const file = `${archive.place}.public.sqlite`;
  await updateCatalogue({ store: archive.store, file, public: (await archive.protect()).checked });
  const passages = rowsOf(file, `SELECT text FROM passages WHERE meeting LIKE '${id}%'`);
  return (await archive.published(id)) + JSON.stringify(passages);
}

const languages = [
  {
    minutes: [...draft, 'Attachments:', 'Appendix B - Statement of rent arrears (confidential)'],
    name: 'Appendix B - Statement of rent arrears.pdf',
    paper: ['!Appendix B - Statement of rent arrears', 'The tenant of the lodge, Mr Yarrow, owes £4,200.'],
  },
  {
    minutes: [
      ...['Klithede Kommune', 'Referat af møde i Økonomiudvalget den 9. januar 2024'],
      ...['Til stede: Anna Holm (formand), Bo Lind, Carl Dam', '!1. Cykelsti', 'Beslutning: Godkendt.'],
      ...['!2. Lukket punkt: Salg af grund', 'Beslutning: Grunden sælges.', 'Bilag:', '1. Købstilbud på Søvej 4'],
    ],
    name: 'koebstilbud_soevej_4.pdf',
    paper: ['!Tilbud', 'Undertegnede Yarrow tilbyder hermed 2.400.000 kr. for grunden.'],
  },
  {
    minutes: [
      ...['Gemeinde Lindenau', 'Niederschrift über die Sitzung des Gemeinderates am 9. Januar 2024'],
      ...['Anwesend: Anna Holm (Vorsitzende), Bo Lind, Carl Damm', '!1. Radweg', 'Beschluss: Der Radweg wird gebaut.'],
      ...['!Nichtöffentlicher Teil', '!2. Stundung', 'Die Aufstellung der Mietrückstände lag vor (Anlage 2).'],
      'Beschluss: Die Stundung wird gewährt.',
    ],
    name: 'Scan 17.pdf',
    paper: ['!Aufstellung der Mietrückstände', '', 'Der Mieter Yarrow schuldet der Gemeinde seit März 4.200 Euro.'],
  },
] as const;

describe('the file of a closed attachment', () => {
  it.each(languages)('is withheld in either order of import: $name', async ({ minutes, name, paper }) => {
    const files = [fileOf('minutes.pdf', [[...minutes]]), fileOf(name, [[...paper]])];
    for (const order of [files, files.toReversed()]) {
      const archive = await openArchive();
      for (const file of order) await archive.addFile(file).then(archive.inherit);
      expect(await published(archive)).toMatch(/^(?!.*Yarrow).*(?:Bus shelter|Cykelsti|Radweg)/);
    }
  });

  const [{ name, paper, minutes }] = languages;

  const copy = name.replace('.pdf', '.txt');
  it.each([[['.']], [['0042.txt', 'minutes.md', copy]]])(
    'is withheld under any name that it came with: %s',
    async (imports) => {
      const letter = 'Dear Clerk,\n\nThe tenant of the lodge, Mr Yarrow, owes £4,200.';
      const text = minutes.join('\n\n').replaceAll('!', '## ');
      const folder = folderWith({ '0042.txt': letter, [copy]: letter, 'minutes.md': text });
      const { json, run, store } = cliFor(newFolder());
      for (const each of imports) await json('import', path.join(folder, each), '--text-files');
      const found = async (...flags: string[]) => (await run('search', 'Yarro*', ...flags)).stdout.includes('Yarrow');
      expect([await found(), await found('--public')]).toEqual([true, false]);
      const [link] = rowsOf(path.join(store, 'catalogue.sqlite'), 'SELECT paper FROM paper_links');
      await json('remove', String(link?.paper), '--yes');
      expect(fs.globSync('names/*/*', { cwd: store })).toEqual([]);
    },
  );

  it('says why, outlives its minutes, and is released by one undo', async () => {
    const archive = await openArchive();
    const [source, id] = [await archive.add([...minutes]), await archive.addFile(fileOf(name, [[...paper]]))];
    const other = await archive.add([...minutes, '!4. Next meeting', 'The council meets again in February.']);
    await archive.inherit();
    const { corrections } = (await readCorrections(archive.store, id)).state;
    expect(corrections).toMatchObject([
      { changes: [{ unplaced: true, quote: expect.stringContaining('rent arrears') }] },
    ]);
    expect([source, other]).toContain(corrections[0]?.closedIn);
    await deleteFile(archive.store, source);
    expect(await published(archive, id)).not.toContain('Yarrow');
    await archive.correct(id, { op: 'undo', number: corrections[0]?.number });
    expect(await published(archive, id)).toContain('Yarrow');
  });

  it('is withheld when a person closes its item, again after a release, and while its minutes are damaged', async () => {
    const archive = await openArchive();
    const source = await archive.add(minutes.map((line) => line.replace(' (confidential)', '')));
    const id = await archive.addFile(fileOf(name, [[...paper]]));
    for (const _ of [1, 2]) {
      expect(await published(archive, id)).toContain('Yarrow');
      await archive.correct(source, { op: 'close', fact: 'i3' });
      expect(await published(archive, id)).not.toContain('Yarrow');
      await archive.correct(source, { op: 'undo' });
      await archive.correct(id, {
        op: 'undo',
        number: (await readCorrections(archive.store, id)).state.corrections.at(-1)?.number,
      });
    }
    fs.rmSync(path.join(archive.place, 'records', source), { recursive: true });
    expect(await published(archive, id)).toContain('"damaged":true');
  });
});

describe('the original of a redacted PDF', () => {
  const secret = /Hester|Quill|^owes|^rent/;
  const boxes = (words: Word[], fill = '#000000') => words.map(({ box }) => ({ box, fill }));
  const labelled = (text: string) => (shown: Word[], hidden: Word[]) => ({
    words: [...shown, ...hidden.map((word) => ({ ...word, text }))],
  });
  const ways: Record<string, (shown: Word[], hidden: Word[]) => Partial<PageModel>> = {
    'a box in place of the words': (words, hidden) => ({ words, areas: boxes(hidden) }),
    'a box over the words': (shown, hidden) => ({
      words: [...shown, ...hidden.map((word): Word => ({ ...word, text: '█', hidden: 'redacted' }))],
    }),
    'a gap': (words) => ({ words }),
    'a grey box': (words, hidden) => ({ words, areas: boxes(hidden, '#bfbfbf') }),
    'a placeholder': labelled('XXXX'),
    'a label': labelled('GESCHWÄRZT'),
    initials: labelled('NN'),
  };
  function redacted(lines: string[], hides: (word: Word) => boolean, way = 'a box in place of the words') {
    const file = fileOf('published.pdf', [lines]);
    const pages = file.document.pages.map((page) => ({
      ...page,
      ...ways[way]?.(
        page.words.filter((word) => !hides(word)),
        page.words.filter(hides),
      ),
    }));
    return { ...file, document: { ...file.document, pages } };
  }
  const extra = 'The painters will start after Easter.';
  const longer = [...draft.slice(0, 9), extra, ...draft.slice(9)];
  const original = fileOf('minutes.html', [longer]);

  it('hides the other spellings of a merged payee', async () => {
    const archive = await openArchive();
    const paying = (payee: string) => [...draft, '!4. Relief', `Resolved that £60 be paid to ${payee} for new boots.`];
    await archive.addFile(fileOf('minutes.html', [[...paying('Tabitha Wrenfield'), extra]]));
    await archive.addFile(redacted(paying('Tabitha Wrenfield'), ({ text }) => /Tabitha|Wrenfield/.test(text)));
    const later = await archive.add(paying('Larkspur Crafts').map((line) => line.replace('9 January', '7 May')));
    expect(await published(archive, later)).toContain('Larkspur');
    const targets = ['tabithawrenfield', 'larkspurcrafts'].map(digestOf);
    await appendEdit(archive.store, { subject: 'payee', action: 'merge', targets });
    await updateCatalogue({ store: archive.store, file: `${archive.place}.sqlite` });
    expect(await published(archive, later)).toMatch(/^(?!.*Larkspur).*new boots/);
  });

  it.each(Object.keys(ways))('has masks where the PDF has %s, and nowhere else if it is no Word file', async (way) => {
    const archive = await openArchive();
    await archive.addFile(original);
    const copy = await archive.addFile(redacted(draft, ({ text }) => secret.test(text), way));
    expect(await published(archive, original.id)).toMatch(/^(?!.*(?:Hester|Quill|owes rent)).*after Easter/);
    expect((await readCorrections(archive.store, original.id)).state.corrections[0]).toMatchObject({
      redactedIn: copy,
    });
    expect(await published(archive, copy)).toContain('hedge');
    expect(await archive.inherit()).toEqual([]);
  });

  it.each(Object.keys(ways))(
    'has exactly the masks for %s and a deleted sentence if it is a Word file',
    async (way) => {
      const archive = await openArchive();
      const id = await archive.addFile(fileOf('minutes.docx', [longer]));
      const copy = await archive.addFile(redacted(draft, ({ text }) => secret.test(text), way));
      expect(await published(archive, id)).toMatch(/^(?!.*(?:Hester|Quill|owes rent|Easter)).*three estimates/);
      expect((await readCorrections(archive.store, id)).state.corrections).toMatchObject(
        ['Hester Quill', 'owes rent', extra.slice(0, -1)].map((quote) => ({ redactedIn: copy, changes: [{ quote }] })),
      );
      expect(await published(archive, copy)).toContain('hedge');
      expect(await archive.inherit()).toEqual([]);
    },
  );

  it.each(Object.keys(ways))('has masks where the PDF of its draft has %s, and nowhere else', async (way) => {
    const archive = await openArchive();
    const id = await archive.addFile(fileOf('minutes.docx', [longer]));
    const copy = redacted(draft, ({ text }) => secret.test(text), way);
    await archive.addFile({ ...copy, original: { ...copy.original, name: 'minutes draft.pdf' } });
    expect(await published(archive, id)).toMatch(/^(?!.*(?:Hester|Quill|owes rent)).*after Easter/);
  });

  it('has masks if its name has no extension', async () => {
    const archive = await openArchive();
    await archive.addFile({ ...original, original: { ...original.original, name: 'JANUARY' } });
    await archive.addFile(redacted(draft, ({ text }) => secret.test(text)));
    expect(await published(archive, original.id)).toMatch(/^(?!.*(?:Hester|Quill|Easter)).*three estimates/);
  });

  /** The public text of each file, by its name. */
  async function publicTexts(files: Record<string, string[]>) {
    const archive = await openArchive();
    const ids = await Array.fromAsync(Object.entries(files), ([name, lines], at) =>
      archive.addFile(fileOf(name, [[...lines, ...Array<string>(at).fill('')]])),
    );
    return Array.fromAsync(ids, (id) => published(archive, id));
  }
  const reworded = (words: string) => draft.map((line) => line.replace('Hester Quill', words));

  it.each(['a resident', 'name withheld', ''])(
    'has masks for all that the PDF of a Word file lacks: %s',
    async (words) => {
      const [word, pdf] = await publicTexts({ 'minutes.docx': longer, 'minutes.pdf': reworded(words) });
      expect(word).toMatch(/^(?!.*(?:Hester|Quill|Easter)).*three estimates/);
      expect(pdf).toMatch(/^(?!.*█).*about the hedge/);
    },
  );

  it('has only its names masked beside the PDF of a draft', async () => {
    const [word] = await publicTexts({ 'minutes.docx': longer, 'minutes draft.pdf': reworded('a resident') });
    expect(word).toMatch(/^(?!.*(?:Hester|Quill)).*after Easter/);
  });

  it.each<Record<string, string[]>>([
    { 'minutes.docx': draft, 'minutes.pdf': draft.map((line) => line.replace('Caretaker', 'Care taker')) },
    { 'minutes.docx': longer, 'minutes.pdf': longer, 'minutes 1.pdf': draft },
    { 'minutes.docx': draft, 'minutes.pdf': draft, 'minutes draft.pdf': reworded('Hester Quail') },
    { 'minutes final.pdf': longer, 'minutes.pdf': draft },
    { 'minutes.pdf': longer, 'minutes draft.pdf': reworded('TBC') },
  ])('has no masks beside an ordinary PDF or an earlier version (%#)', async (files) => {
    for (const text of await publicTexts(files)) expect(text).toMatch(/^(?!.*█).*about the hedge/);
  });

  it('passes on a name to the papers of its meeting, but no small word that its PDF lacks', async () => {
    const [word, , report] = await publicTexts({
      'minutes.docx': draft.map((line) => line.replace('from local', 'from the local')),
      'minutes.pdf': reworded('a resident'),
      'report.pdf': [
        'Thornwick Parish Council',
        '!Report to the meeting on 9 January 2024',
        'Hester Quill has written twice.',
        'Nobody has seen her since last autumn, when storms brought down both elms.',
        'Several tenants now want the gate locked every night during winter months.',
      ],
    });
    expect(word).toMatch(/from █+ local/);
    expect(report).toMatch(/^(?!.*Quill).*want the gate/);
  });

  it('has no masks for a footer that it repeats on more pages', () => {
    const text = (pages: number) => `${draft.join('\n')}\n\f\n${'As corrected in May\n'.repeat(pages)}`;
    const blackouts = [{ offset: text(2).length - 1, isCertain: false }];
    const copy = { id: 'pdf', text: text(2), blackouts, isScan: false, relation: 'print' } as const;
    const masked = (own: string) =>
      inheritedRedactions(copy, { ...searchable(own), record: {} } as Meeting).map(({ quote }) => quote);
    expect([masked(text(4)), masked(`${text(2)}Yarrow`)]).toEqual([[], ['Yarrow']]);
  });

  it('leaves the final PDF whole if it is the Word file of a draft', async () => {
    const final = [...draft, 'The caretaker has since apologised.'];
    const [word, pdf] = await publicTexts({ 'minutes draft.docx': longer, 'minutes.pdf': final });
    expect(word).not.toContain('Easter');
    expect(pdf).toMatch(/^(?!.*█).*has since apologised/);
  });

  it('has a mask for a whole line, also if it is an undated paper', async () => {
    const lines = [
      '!Survey of the pier',
      'The piles are rotten below the waterline.',
      'Mr Yarrow fell in and sues.',
      'New piles cost £9,000.',
    ];
    const archive = await openArchive();
    const original = await archive.addFile(fileOf('published.docx', [[...lines, '']]));
    await archive.addFile(redacted(lines, ({ text }) => lines[2]?.split(' ').includes(text) === true));
    expect(await published(archive)).not.toMatch(/Yarrow|fell/);
    expect(await published(archive, original)).toContain('waterline');
  });
});
