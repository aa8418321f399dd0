// Margins, tables and lists as transcriptions state them, and files as older programs write them.
import { describe, expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { alto, altoLine, coords, head, margin, onScan, pageFile, readOnScan, region, unicode } from './page-files.ts';

const bodyOf = async (...regions: string[]) => (await readOnScan(pageFile(...regions))).body;
const recordOf = async (...regions: string[]) => (await extractPages(await onScan(pageFile(...regions)))).record;
const headingsOf = async (...regions: string[]) =>
  (await recordOf(head, ...regions)).items.map(({ number, title }) => [number, title]);

const bench = ['A letter was read about the bench on the green, and', 'it was resolved that the bench be repaired.'];
const pond = ['The Clerk reported that the pond is full of weed, and', 'it was resolved that the pond be dredged.'];

describe('a heading in the margin', () => {
  const titles = [
    [null, 'Bench on the green'],
    [null, 'Pond.'],
  ];
  const text = region(350, 4, [...bench, '', ...pond]);

  it.each([
    ['in regions of their own', [margin(4, 'Bench on', 'the green'), margin(7, 'Pond.'), text]],
    ['in one region after the text', [text, margin(4, 'Bench on', 'the green', '', 'Pond.')]],
    ['without a tag', [region(30, 4, ['Bench on', 'the green', '', 'Pond.']), text]],
    ['on the right', [text, region(1020, 4, ['Bench on', 'the green', '', 'Pond.'], 'type="marginalia"')]],
  ])('is a title %s', async (_, regions) => {
    const found = await headingsOf(...regions);
    expect(found.map(([number, title]) => [number, title?.replace(/\.$/u, '')])).toEqual(
      titles.map(([number, title]) => [number, title?.replace(/\.$/u, '')]),
    );
  });

  it.each([
    ['in the margin', [margin(4, '1.', 'Bench'), margin(7, '2. Pond'), text]],
    ['above the text', [margin(5, 'Bench'), margin(8, 'Pond'), region(350, 4, ['§ 1.', ...bench, '§ 2.', ...pond])]],
    [
      'before the text',
      [
        margin(4, 'Bench'),
        margin(7, 'Pond'),
        region(350, 4, [`1. ${bench[0]}`, `${bench[1]}`, '', `2. ${pond[0]}`, `${pond[1]}`]),
      ],
    ],
  ])('has its number %s', async (_, regions) => {
    expect(await headingsOf(...regions)).toEqual([
      ['1', 'Bench'],
      ['2', 'Pond'],
    ]);
  });

  it('is not a result, or a note within a sentence', async () => {
    const { body, furniture } = await readOnScan(pageFile(margin(4, 'Approved.'), margin(8, 'Gasworks'), text));
    expect([body, furniture]).toEqual([
      [bench.join(' '), pond.join(' ')],
      ['Approved.', 'Gasworks'],
    ]);
  });
});

describe('a number in the margin', () => {
  it.each(['', 'type="marginalia"'])('of a register is not that of an item (%s)', async (type) => {
    const text = region(350, 4, ['§. 1.', ...bench, '§. 2.', ...pond]);
    const { body, furniture } = await readOnScan(
      pageFile(text, region(250, 5, ['No.', '87.', '', 'No.', '88.'], type)),
    );
    expect(body).toEqual(['§. 1.', bench.join(' '), '§. 2.', pond.join(' ')]);
    expect(furniture).toEqual(['No.', '87.', 'No.', '88.']);
  });

  it('is that of its item if the numbers count up', async () => {
    const found = await headingsOf(
      region(300, 4, ['14.', '', '', '15.'], 'type="marginalia"'),
      region(350, 4, [...bench, '', ...pond]),
    );
    expect(found.map(([number]) => number)).toEqual(['14', '15']);
  });
});

it('reads untagged notes before the paragraph that they stand beside', async () => {
  const text = region(350, 4, [`${bench[0]}`, 'as it has been broken since the autumn of last year', `${bench[1]}`]);
  const body = await bodyOf(text, region(130, 5, ['Reporter: Mr Ek,', 'see folio 12']));
  expect(body.at(-1)).toMatch(/^A letter .* green, and as it .* year it was .* repaired\.$/u);
  expect(body.slice(0, -1).join(' ')).toBe('Reporter: Mr Ek, see folio 12');
});

it.each([
  ['Present:', 'Absent:'],
  ['Present', 'Apologies'],
])('reads %s and %s side by side as two lists', async (left, right) => {
  const lists = [
    region(100, 4, [left, 'Alma Quill', 'Bruno Marlow']),
    region(420, 4, [right, 'Ida Fenn', 'Jon Marsh', 'Kit Roe']),
  ];
  const { attendance } = await recordOf(
    head.replace(/<TextLine[^>]*><[^>]*><TextEquiv><Unicode>Present.*<\/TextLine>/u, ''),
    ...lists,
    region(100, 9, ['1. Bench', ...bench]),
  );
  expect(attendance.map(({ name, status }) => [name, status === 'present'])).toEqual([
    ['Alma Quill', true],
    ['Bruno Marlow', true],
    ['Ida Fenn', false],
    ['Jon Marsh', false],
    ['Kit Roe', false],
  ]);
});

it('keeps the absent absent where their list has titles and reasons', async () => {
  const present = region(100, 4, ['Present:', 'Alma Quill,', 'Bruno Marlow.']);
  const absent = region(520, 4, [
    'Absent:',
    'Rev. Dr. Ida Fenn, in',
    'London',
    'Jon Marsh, laid up with gout,',
    'Kit Roe.',
  ]);
  const { attendance } = await recordOf(
    region(350, 0, ['Meeting held on 5 March 1924']),
    present,
    absent,
    region(100, 10, ['1. Bench', ...bench]),
  );
  const names = (status: string) => attendance.filter((one) => one.status === status).map(({ name }) => name);
  expect(names('present')).toEqual(['Alma Quill', 'Bruno Marlow']);
  expect(attendance.map(({ name }) => name)).toContain('Kit Roe');
});

describe('a table', () => {
  const cells: [number, number, number, string[]][] = [
    [0, 0, 4, ['1. Tender for the repair', 'of the village pump, with', 'two estimates.']],
    [1, 0, 7, ['2. Application for lamps', 'in Mill Lane.']],
    [0, 1, 6, ['Accepted.']],
    [1, 1, 8, ['Refused.']],
  ];
  const rows = [
    '1. Tender for the repair of the village pump, with two estimates.',
    'Accepted.',
    '2. Application for lamps in Mill Lane.',
    'Refused.',
  ];

  it('keeps each cell whole and in its row, in the form of Transkribus and of PAGE 2019', async () => {
    const transkribus = cells.map(([row, col, at, lines]) =>
      region(100 + 310 * col, at, lines, `row="${row}" col="${col}"`, 'TableCell'),
    );
    const standard = cells.map(([row, col, at, lines]) =>
      region(100 + 310 * col, at, lines).replace(
        '>',
        `><Roles><TableCellRole rowIndex="${row}" columnIndex="${col}"/></Roles>`,
      ),
    );
    for (const own of [transkribus, standard])
      expect(await bodyOf(`<TableRegion>${own.join('')}</TableRegion>`)).toEqual(rows);
  });
});

describe('ALTO', () => {
  it('has text in a margin of the page, beside a footer', async () => {
    const blocks = [altoLine(1400, 'It was resolved that the pond be dredged.'), altoLine(1500, 'Printed by Fenn')];
    const bottom = `<BottomMargin>${blocks.map((block) => `<TextBlock>${block}</TextBlock>`).join('')}</BottomMargin>`;
    expect(
      await readOnScan(
        alto(`${bottom}<PrintSpace><ComposedBlock>${altoLine(100, '2. Pond')}</ComposedBlock></PrintSpace>`),
      ),
    ).toEqual({
      body: ['2. Pond', 'It was resolved that the pond be dredged.'],
      furniture: ['Printed by Fenn'],
    });
  });

  it('of version 2 is in tenths of a millimetre unless it says otherwise', async () => {
    const { pages } = await onScan(alto(`<PrintSpace>${altoLine(254, 'Pond')}</PrintSpace>`, '', ''));
    expect(pages[0]?.words[0]?.box[1]).toBeCloseTo(72);
  });

  it.each([
    ['Schiff', 'fahrt', 'Schiffahrt'],
    ['be', 'eindiging', 'beëindiging'],
    ['café', 'tje', 'cafeetje'],
    ['zee', 'egel', 'zee-egel'],
    ['Noord', 'Holland', 'Noord-Holland'],
    ['Mac', 'Leod', 'MacLeod'],
  ])('spells %s-%s as SUBS_CONTENT does: %s', async (first, second, whole) => {
    const part = (y: number, content: string, number: number) =>
      altoLine(y, content, `SUBS_TYPE="HypPart${number}" SUBS_CONTENT="${whole}"`);
    const file = alto(`<PrintSpace>${part(100, `(${first}`, 1)}${part(140, `${second})`, 2)}</PrintSpace>`);
    expect((await readOnScan(file)).body).toEqual([`(${whole})`]);
  });
});

describe('PAGE', () => {
  it('of 2010 has its points as elements', async () => {
    const points = '<Coords><Point x="200" y="400"/><Point x="300" y="430"/></Coords>';
    const { pages } = await onScan(
      pageFile(`<TextRegion><TextLine>${points}${unicode('Pond')}</TextLine></TextRegion>`),
    );
    expect(pages[0]?.words[0]?.lineBox).toEqual([100, 200, 50, 15]);
  });

  it('with text only in its regions keeps a heading apart', async () => {
    const text = unicode(['2. Village pond', ...pond].join('\n'));
    expect(await bodyOf(`<TextRegion>${coords(100, 100, 700, 120)}${text}</TextRegion>`)).toEqual([
      '2. Village pond',
      pond.join(' '),
    ]);
  });

  it('strikes a range of a line that also has words', async () => {
    const words = ['Was', 'not', 'granted.'].map(
      (text, at) => `<Word>${coords(100 + 60 * at, 100, 50, 30)}${unicode(text)}</Word>`,
    );
    const line = `<TextLine custom="textStyle {offset:4; length:3;strikethrough:true;}">${words.join('')}${unicode('Was not granted.')}</TextLine>`;
    expect(await readOnScan(pageFile(`<TextRegion>${line}</TextRegion>`))).toEqual({
      body: ['Was granted.'],
      furniture: ['not'],
    });
  });

  it('that states twice the size of its image and coordinates is placed by the image', async () => {
    const file = pageFile(region(350, 4, bench));
    const doubled = await onScan(file.replace('1200', '2400').replace('1600', '3200'));
    expect(doubled.pages[0]?.words).toEqual((await onScan(file)).pages[0]?.words);
  });
});
