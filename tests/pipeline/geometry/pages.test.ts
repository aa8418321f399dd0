import { describe, expect, it } from 'vitest';
import { extractDrawn, type Pdf, put, rotate, useReader, watermark, write } from './drawing.ts';

useReader();

const first = [
  '!Elm Ford Town Council',
  'Minutes of the meeting held on 4 March 2019',
  'Present: Vera Mellor, Amos Farrow and Cecil Danforth',
  '',
  '!1. Roof',
  'The clerk said that the roof of the hall is in need of repair.',
  'RESOLVED that the quotation be accepted.',
];
const second = [
  '!2. Gate',
  'It was reported that the gate is broken.',
  'RESOLVED that the matter be deferred.',
  '',
  '!3. Bench',
  'RESOLVED that the request be refused.',
];
const landscape = (pdf: Pdf) => pdf.addPage({ size: [842, 595] });
const minutes = (more: (pdf: Pdf) => void) =>
  extractDrawn((pdf) => {
    write(pdf.addPage(), [...first, '', ...second]);
    more(pdf);
  });

function expectBoxesOnTitles({ record, pages }: Awaited<ReturnType<typeof extractDrawn>>) {
  expect(record.items.map(({ title }) => title)).toEqual(['Roof', 'Gate', 'Bench']);
  expect(record.extraction.pages).toMatchObject(
    pages.map(({ width, height, rotation }) => ({ width, height, rotation })),
  );
  for (const { number, title, evidence, pageStart, pageEnd } of record.items) {
    const [x = 0, y = 0, width = 0, height = 0] = evidence[0]?.box ?? [];
    const inside = pages[0]?.words.filter(
      ({ box }) =>
        box[0] > x - 0.1 && box[1] > y - 0.1 && box[0] + box[2] < x + width + 0.1 && box[1] + box[3] < y + height + 0.1,
    );
    expect(inside?.map(({ text }) => text)).toEqual([`${number}.`, title]);
    expect([evidence[0]?.page, pageStart, pageEnd]).toEqual([1, 1, 1]);
  }
}

describe('turned pages', () => {
  it.each([90, 180, 270])('have evidence on the page as displayed at %i°', async (turn) => {
    expectBoxesOnTitles(await minutes((pdf) => rotate(pdf, turn)));
  });

  it('are read when the content is turned and the page is not', async () => {
    expectBoxesOnTitles(
      await extractDrawn((pdf) => write(landscape(pdf).translate(0, 595).rotate(-90), [...first, '', ...second])),
    );
  });

  it('keep upright text beside a larger sideways table', async () => {
    const { body } = await minutes((pdf) =>
      write(pdf.rotate(-90), Array(20).fill('Balance of the general fund at the end of the year'), -700, 100),
    );
    expect(body).toMatch(/request be refused\.\nBalance of/);
  });

  it('are not confused with a long stamp in the margin', async () => {
    const { body } = await extractDrawn((pdf) => {
      write(pdf.addPage(), ['The meeting closed.']);
      write(pdf.rotate(-90), ['Signed electronically and entered in the register of the town'], -700, 25);
    });
    expect(body).toBe('The meeting closed.');
  });

  it('report a sideways passage that is not read', async () => {
    const { record } = await minutes((pdf) =>
      write(pdf.rotate(-90), Array(3).fill('It was agreed to pay for it'), -600, 300),
    );
    expect(record.issues).toContainEqual(expect.objectContaining({ code: 'TEXT_LOST', severity: 'warning' }));
  });
});

describe('spreads', () => {
  it.each([
    [460, 0],
    [500, 270],
    [410, 0],
  ])('are split without page numbers: right page at %i, turned by %i°', async (left, turn) => {
    expectBoxesOnTitles(
      await extractDrawn((pdf) => {
        write(landscape(pdf), first);
        write(pdf, second, left);
        rotate(pdf, turn);
      }),
    );
  });

  it('have evidence on the sheet when they were reduced', async () => {
    expectBoxesOnTitles(
      await extractDrawn((pdf) => {
        write(landscape(pdf).scale(Math.SQRT1_2), first);
        write(pdf, second, 655);
      }),
    );
  });

  it('are split without any numbering', async () => {
    const { body } = await extractDrawn((pdf) => {
      write(
        landscape(pdf),
        first.map((line) => line.replace(/\d\. /, '')),
      );
      write(pdf, ['It was paid in full.', ...second.map((line) => line.replace(/\d\. /, ''))], 480);
    });
    expect(body).toMatch(/be accepted\.\sIt was paid/);
  });

  it.each([[[]], [['!Minutes of the board', '']]])('are not confused with an unruled table below %j', async (title) => {
    const { body } = await extractDrawn((pdf) => {
      const rows = ['roof', 'gate', 'bench'];
      write(landscape(pdf), [
        ...title,
        ...rows.flatMap((row, i) => [`${i + 1}. Quotations for the repair of the old ${row}`, '']),
      ]);
      write(
        pdf,
        rows.flatMap((row) => [`Agreed that the ${row} be repaired in the spring`, '']),
        470,
        80 + 14 * title.length,
      );
    });
    expect(body).toMatch(/old roof\sAgreed that the roof/);
  });
});

describe('watermarks', () => {
  it.each([
    ['DRAFT', { angle: -45 }, 'draft'],
    ['D R A F T', { y: 200 }, 'draft'],
    ['ENTWURF', { colour: 'red', size: 30 }, 'draft'],
    ['PROJET', { colour: 'black', opacity: 0.15, y: 170 }, 'draft'],
    ['LUONNOS', { angle: -90 }, 'draft'],
    ['DRAFT COPY', { size: 32 }, 'draft'],
    ['IKKE GODKENDT', { angle: 30, size: 40 }, 'provisional'],
    ['APPROVED', { angle: -20, colour: 'green', size: 16 }, 'approved'],
    ['COPY', { y: 180 }, 'unknown'],
  ])('%s %j stays out of the text and gives the status %s', async (text, style, status) => {
    const marked = await minutes((pdf) => watermark(pdf, text, style));
    expect(marked.body).toBe((await minutes(() => undefined)).body);
    expect(marked.record.approvalStatus).toBe(status);
  });

  it.each([0, -30])('may be tiled at %i°, with more letters than the text', async (angle) => {
    const marked = await minutes((pdf) => {
      for (let y = 100; y < 700; y += 30) watermark(pdf, 'DRAFT   '.repeat(5), { angle, size: 20, y });
    });
    expectBoxesOnTitles(marked);
    expect(marked.body).not.toContain('DRAFT');
    expect(marked.record.approvalStatus).toBe('draft');
  });

  it('on an appended page say nothing about the minutes', async () => {
    const { record } = await minutes((pdf) => {
      write(pdf.addPage(), ['Lease of the hall to the playgroup']);
      watermark(pdf, 'DRAFT', { angle: -45 });
    });
    expect(record.approvalStatus).toBe('unknown');
  });

  it('are not confused with a large grey title', async () => {
    expect((await minutes((pdf) => put(pdf.fillColor('#bbbbbb'), 'Minutes', 60, 60, 44))).body).toMatch(/^Minutes/);
  });
});
