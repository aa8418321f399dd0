// A table of contents or bookmarks that the pages confirm decide the items.
import { describe, expect, it } from 'vitest';
import type { Minutes } from '#extractors/validation/record-build.ts';
import { extractMeetings } from '#pipeline/jobs/workers/extract-pages.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { printed } from './printed-pages.ts';

type Bookmark = [level: number, page: number, title: string];

const cover = `REFERAT Havneudvalget d. 14-05-2031

Mødedato|@170 Onsdag d. 14. maj 2031 kl. 16:00

Mødested|@170 Mødelokale 2

Mødedeltagere|@170 Alma Quist, Bo Fink, Carl Rask`;

const row = (title: string, page: number | string) =>
  `${title}${'.'.repeat(Math.max(0, 84 - title.length))}|@520 ${page}`;
const contents = (...rows: [string, number][]) =>
  ['Indholdsfortegnelse', ...rows.map(([title, page]) => row(title, page))].join('\n\n');
const pages = (...all: string[]) => printed(all.join('\n---\n'));
const item = (decision: string, background = 'Forvaltningen har gennemgået sagen og fremlægger den nu.') =>
  `Sagsfremstilling\n${background}\n\nIndstilling\nForvaltningen indstiller, at forslaget godkendes.\n\nBeslutning\n${decision}`;

const backgrounds = ['Havnen er vokset.', 'Der kommer flere både.', 'Anlægget er slidt.', 'Noget må gøres.'];

async function recordOf(document: ReadDocument) {
  const meetings = await extractMeetings(document);
  expect(meetings).toHaveLength(1);
  return (meetings[0] as Minutes).record;
}

const summary = ({ items }: MinutesRecord) =>
  items.map(({ level, number, title, decisions }) =>
    [level > 1 ? '>' : [], number ?? [], title, decisions.map(({ outcome }) => `(${outcome})`)].flat().join(' '),
  );
const read = async (document: ReadDocument) => summary(await recordOf(document));
const bookmarked = (document: ReadDocument, ...bookmarks: Bookmark[]) => ({
  ...document,
  info: { ...document.info, outline: bookmarks.map(([level, page, title]) => ({ level, page, title })) },
});

describe('a table of contents', () => {
  it('gives the titles of pages that print no heading', async () => {
    const list = contents(['Ny mole', 3], ['Takster for gæstesejlere', 4], ['Salg af færgen', 5], ['Kran', 6]);
    const record = await recordOf(
      pages(
        cover,
        list,
        ...['Godkendt.', 'Udsat.', 'Ikke godkendt.', 'Godkendt.'].map((decision, i) =>
          item(decision, backgrounds.slice(i).join('\n')),
        ),
      ),
    );
    expect(summary(record)).toEqual([
      'Ny mole (adopted)',
      'Takster for gæstesejlere (postponed)',
      'Salg af færgen (rejected)',
      'Kran (adopted)',
    ]);
    expect(record.items.map(({ pageStart, evidence }) => [pageStart, evidence.at(-1)?.page])).toEqual(
      [3, 4, 5, 6].map((page) => [page, 2]),
    );
    expect(record.items[1]?.sections.map(({ role }) => role)).toEqual(['background', 'recommendation', 'decision']);
  });

  it('keeps the entries without text in their places', async () => {
    const list = contents(['Ny mole', 3], ['Meddelelser', 4], ['Kran', 4], ['Eventuelt', 5], ['Underskrift', 5]);
    expect(await read(pages(cover, list, `#Ny mole\n\n${item('Godkendt.')}`, `#Kran\n\n${item('Udsat.')}`))).toEqual([
      'Ny mole (adopted)',
      'Meddelelser',
      'Kran (postponed)',
      'Eventuelt',
      'Underskrift',
    ]);
  });

  it('has its short titles completed by the headings', async () => {
    const title = 'Endelig vedtagelse af lokalplan 12 for boliger og erhverv ved den gamle havn og langs strandvejen';
    const heading = `#${title.replace(' den gamle', '\n#den gamle')}`;
    const list = contents([title.slice(0, 92), 3], ['Kran', 4]);
    expect(await read(pages(cover, list, `${heading}\n\n${item('Godkendt.')}`, `#Kran\n\n${item('Udsat.')}`))).toEqual([
      `${title} (adopted)`,
      'Kran (postponed)',
    ]);
  });

  it('makes items of titles that begin like a label, and takes their numbers from the pages', async () => {
    const titles = ['Beslutning om ny mole', 'Beslutning - Kran', 'Underskriftsark'];
    const texts = titles.map((title, i) => `#Punkt ${i + 7}: ${title}\n\n${item('Godkendt.')}`);
    expect(
      await read(pages(cover, contents(...titles.map((title, i): [string, number] => [title, i + 3])), ...texts)),
    ).toEqual(titles.map((title, i) => `${i + 7} ${title} (adopted)`));
  });

  it('reads a title that wraps beside its number', async () => {
    const [start, rest] = ['Ansøgning om tilskud til ny belysning og nye bænke på molen ved', 'den gamle havn'];
    const list = `1.|@110 Ny mole|@520 3\n2.|@110 ${start}\n@110 ${rest}|@520 4\n3.|@110 Kran|@520 5`;
    const texts = [
      `#1. Ny mole\n\n${item('Godkendt.')}`,
      `#2. ${start}\n#${rest}\n\n${item('Udsat.')}`,
      `#3. Kran\n\n${item('Godkendt.')}`,
    ];
    expect(await read(pages(cover, list, ...texts))).toEqual([
      '1 Ny mole (adopted)',
      `2 ${start} ${rest} (postponed)`,
      '3 Kran (adopted)',
    ]);
  });

  it('keeps the case numbers that open such pages', async () => {
    const texts = [1, 2, 3].map(
      (k) => `Sagsnr.: 31-00412${k}\n\n${item('Godkendt.', backgrounds.slice(k).join('\n'))}`,
    );
    const { items } = await recordOf(pages(cover, contents(['Ny mole', 3], ['Takster', 4], ['Kran', 5]), ...texts));
    expect(items.map(({ caseNumber }) => caseNumber)).toEqual(['31-004121', '31-004122', '31-004123']);
  });

  it('may have a single entry', async () => {
    expect(await read(pages(cover, contents(['Ny mole', 3]), item('Godkendt.')))).toEqual(['Ny mole (adopted)']);
  });

  it('keeps a meeting whole whose item prints the head of another', async () => {
    const calendar = `#Referat af møde i Havneudvalget\n#Onsdag den 11. juni 2031\n\nMødested: Havnekontoret\nTil stede: Dora Munk, Egon Thy\n\n${item('Godkendt.')}`;
    const list = contents(['Ny mole', 3], ['Mødeplan', 4], ['Kran', 6]);
    const texts = [
      `#Ny mole\n\n${item('Godkendt.')}`,
      '#Mødeplan\n\nPlanen følger.',
      calendar,
      `#Kran\n\n${item('Udsat.')}`,
    ];
    const { items } = await recordOf(pages(cover, list, ...texts));
    expect(items.map(({ title }) => title)).toEqual(['Ny mole', 'Mødeplan', 'Kran']);
  });

  it('does not join two meetings that each have one', async () => {
    const meeting = (front: string) => [
      front,
      contents(['Ny mole', 3], ['Kran', 4]),
      `#Ny mole\n\n${item('Godkendt.')}`,
      item('Udsat.'),
    ];
    const later = cover.replace('14-05', '11-06').replace('14. maj', '11. juni');
    const meetings = await extractMeetings(pages(...meeting(cover), ...meeting(later)));
    expect(meetings.map(({ record }) => [record.meeting.date, ...summary(record)])).toEqual([
      ['2031-05-14', 'Ny mole (adopted)', 'Kran (postponed)'],
      ['2031-06-11', 'Ny mole (adopted)', 'Kran (postponed)'],
    ]);
  });

  it('holds where an annex shifts the pages', async () => {
    const list = `Beslut|@110 Rubrik|@520 Sida\n§ 4|@110 Ny brygga|@520 3\n§ 5|@110 Taxor för gästhamnen|@520 4 - 5\n§ 6|@110 Kran|@520 6`;
    const head = (number: number, title: string) => `§ ${number}|@400 Dnr 2031/${number}1\n\n#${title}\n\n`;
    const decision = '#Beslut\nNämnden godkänner förslaget.';
    const document = pages(
      'Hamnnämnden\nSammanträdesprotokoll 2031-05-14\n\nBeslutande:|@200 Alma Quist\n@200 Bo Fink',
      list,
      head(4, 'Ny brygga') + decision,
      'Ritning över den nya bryggan och dess fästen i berget.',
      `${head(5, 'Taxor för gästhamnen')}#Ärendebeskrivning\nFörvaltningen har sett över taxorna.`,
      `§ 5 forts\n\n${decision}`,
      head(6, 'Kran') + decision,
    );
    expect(await read(document)).toEqual([
      '4 Ny brygga (adopted)',
      '5 Taxor för gästhamnen (adopted)',
      '6 Kran (adopted)',
    ]);
  });

  it('is ignored in an extract of the meeting that it lists', async () => {
    const list = contents(['Ny mole', 3], ['Takster', 4], ['Kran', 9]);
    expect(await read(pages(cover, list, `#3. Kran\n\n${item('Udsat.')}`))).toEqual(['3 Kran (postponed)']);
  });

  it('is ignored if the headings stand on other pages', async () => {
    const list = contents(['Ny mole', 3], ['Takster', 4], ['Kran', 5]);
    const texts = [
      `#1. Ny mole\n\n${item('Godkendt.')}\n\n#2. Takster\n\n${item('Udsat.')}`,
      `#3. Kran\n\nSagsfremstilling\nKranen er gammel.`,
      'Beslutning\nGodkendt.',
    ];
    expect(await read(pages(cover, list, ...texts))).toEqual([
      '1 Ny mole (adopted)',
      '2 Takster (postponed)',
      '3 Kran (adopted)',
    ]);
  });

  it('is ignored in a report that is bound in', async () => {
    const minutes = `${cover}\n\n#1. Ny mole\n\n${item('Godkendt.')}\n\n#2. Kran\n\n${item('Udsat.')}\n\nMødet sluttede kl. 18.00.`;
    const report = ['#Bølger\n\nBølgerne er målt i to år.', '#Strøm\n\nStrømmen er svag.', '#Bund\n\nBunden er sand.'];
    const list = `#Bilag 1: Rapport om molen\n\n${contents(['Bølger', 3], ['Strøm', 4], ['Bund', 5])}`;
    expect(await read(pages(minutes, list, ...report))).toEqual(['1 Ny mole (adopted)', '2 Kran (postponed)']);
  });
});

describe('bookmarks', () => {
  const minutes = pages(
    `${cover}\n\nBeslutning om ny mole\n\n${item('Godkendt.')}\n\nOrientering\n\n${item('Taget til efterretning.')}`,
    `Beslutning - Kran\n\n${item('Udsat.')}`,
  );
  const items = ['Beslutning om ny mole (adopted)', 'Orientering (noted)', 'Beslutning - Kran (postponed)'];

  it('give the items, at the level between the title and the labels', async () => {
    const marks: Bookmark[] = [
      [1, 1, 'REFERAT Havneudvalget d. 14-05-2031'],
      [2, 1, 'Beslutning om ny mole'],
      [3, 1, 'Beslutning'],
      [2, 1, 'Orientering'],
      [2, 2, 'Beslutning - Kran'],
    ];
    expect(await read(bookmarked(minutes, ...marks))).toEqual(items);
  });

  it('add no word of their own to the record', async () => {
    const marks: Bookmark[] = [
      [1, 1, 'Beslutning om ny mole (SECRET)'],
      [1, 1, 'Orientering'],
      [1, 2, 'Beslutning - Kran'],
    ];
    const record = await recordOf(bookmarked(minutes, ...marks));
    expect(summary(record)).toEqual(items);
    const unprinted = await recordOf(bookmarked(minutes, ...marks, [1, 2, 'SECRET sag om havnefogeden']));
    expect(JSON.stringify([record, unprinted])).not.toMatch(/SECRET/u);
  });

  it('are ignored if they only name the lines of the title', async () => {
    const document = pages(
      `#Havneudvalget\n#Referat\n#14. maj 2031\n\n#1. Ny mole\nMolen blev godkendt.\n\n#2. Kran\nSagen blev udsat.`,
    );
    const marks = ['Havneudvalget', 'Referat', '14. maj 2031'].map((title): Bookmark => [1, 1, title]);
    expect(await read(bookmarked(document, ...marks))).toEqual(['1 Ny mole (adopted)', '2 Kran (postponed)']);
  });
});

describe('an item keeps the decision under its label', () => {
  const inner = {
    'a numbered list': ['1. Flere pladser', '2. Færre uheld', '3. Bedre lys'],
    'a row of dates': ['12. marts 2032', '9. april 2032', '14. juni 2032'],
  };
  for (const [name, lines] of Object.entries(inner))
    for (const list of [[], [contents(['Ny mole', 3], ['Havneplan', 4], ['Kran', 5])]])
      it(`below ${name}, ${list.length > 0 ? 'with' : 'without'} contents`, async () => {
        const background = `Planen har tre dele.\n\n${lines.map((line) => `#${line}\nHer bygges havnen om.`).join('\n\n')}`;
        const texts = [
          `#1. Ny mole\n\n${item('Godkendt.')}`,
          `#2. Havneplan\n\n${item('Udsat.', background)}`,
          `#3. Kran\n\n${item('Godkendt.')}`,
        ];
        expect(await read(pages(cover, ...list, ...texts))).toEqual([
          '1 Ny mole (adopted)',
          '2 Havneplan (postponed)',
          '3 Kran (adopted)',
        ]);
      });

  it('below the day of the meeting and the absentees', async () => {
    const decided = (title: string) =>
      `#${title}\n\nBeslutning\n\nHAVNEUDVALGET DEN 14-05-2031 16:00\n\nFraværende\n\nDora Munk.\n\nHavneudvalget godkendte indstillingen.\n\nTidligere beslutninger\n\n.\n\nIndstilling\nForvaltningen indstiller, at forslaget godkendes.`;
    expect(
      await read(pages(cover, contents(['Ny mole', 3], ['Kran', 4]), decided('1 Ny mole'), decided('2 Kran'))),
    ).toEqual(['1 Ny mole (adopted)', '2 Kran (adopted)']);
  });
});
