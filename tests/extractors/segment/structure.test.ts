import { describe, expect, it } from 'vitest';
import { danish, english, factsOf, german, outline, page } from './structure-cases.ts';

const numbers = (...pages: string[][]) => factsOf(...pages).items.map(({ number }) => number);

describe('a heading that begins with a month', () => {
  it.each([
    [english, 'The clerk gave a report.', ['March newsletter', 'Roads', 'Lights']],
    [english, 'The clerk gave a report.', ['Roads', 'May Day', 'Lights']],
    [english, 'The clerk gave a report.', ['Roads', 'Lights', 'April 2021 accounts']],
    [english, 'The clerk gave a report.', ['Roads', 'Lights', 'May Day']],
    [english, 'The clerk gave a report.', ['JANUARY BILLS', 'FEBRUARY BILLS', 'MARCH BILLS']],
    [danish, 'Der var ikke noget nyt.', ['Veje', 'August Holms legat', 'Lys']],
    [german, 'Es gab keine Fragen.', ['Wege', 'Oktober Markt', 'Licht']],
  ])('is an item (%#)', (head, text, titles) => {
    const items = titles.flatMap((title, i) => [`!${i + 1}. ${title}`, text]);
    expect(outline(page(...head, ...items))).toEqual(titles.map((title, i) => `${i + 1} ${title}`));
  });
});

describe('appended pages', () => {
  const clauses = ['Parties', 'Term', 'Rent', 'Notice'].flatMap((title, i) => [
    `!${i + 1}. ${title}`,
    `The ${title} clause of the lease.`,
  ]);
  const minutes = (...text: string[]) =>
    page(...english, '!1. Boathouse', ...text, '!2. Lights', 'The plan was approved.');

  it.each([
    '!Appendix 1',
    '!Appendix A: Lease',
    '!EXHIBIT B - LEASE',
    'Annex II. Lease',
    '!Attachment 1 Lease',
    '!APPENDIX',
    '!Appendix: Lease',
    '!Appendix 1 to item 1',
  ])('hold no items below "%s"', (label) => {
    const pages = [minutes('The lease was approved.'), page(label, ...clauses)];
    expect(outline(...pages)).toEqual(['1 Boathouse: adopted', '2 Lights: adopted']);
    expect(factsOf(...pages).attachments).toMatchObject([{ appended: { pageStart: 2, pageEnd: 2 } }]);
  });

  it('hold no items below the title of another document', () => {
    expect(numbers(minutes('RESOLVED that the lease be signed.'), page('!LEASE OF THE BOATHOUSE', ...clauses))).toEqual(
      ['1', '2'],
    );
  });

  it('hold no items if the appendix starts in the middle of a page', () => {
    expect(numbers([...minutes('The lease was approved.'), ...page('!Appendix 1: Lease', ...clauses)])).toEqual([
      '1',
      '2',
    ]);
  });

  it.each([
    ['lists', ['!Attachments', '1. Lease\n2. Site map']],
    ['cites', ['The lease (appendix 1) and a map (appendix 2) were shown.']],
  ])('link to the item that %s them', (_, text) => {
    const { items, attachments } = factsOf(
      minutes(...text),
      page('!Appendix 1: Lease', ...clauses),
      page('The tenant keeps the keys.'),
      page('!Appendix 2: Site map', 'North is up.'),
    );
    expect(attachments).toEqual([]);
    expect(items[0]?.attachments).toMatchObject([
      { name: 'Lease', appended: { pageStart: 2, pageEnd: 3 } },
      { name: 'Site map', appended: { pageStart: 4, pageEnd: 4 } },
    ]);
  });

  it('do not start where an attachment list runs over a page', () => {
    const first = page(...english, '!1. Boathouse', 'The lease was approved.', 'Appendix 1: Lease');
    expect(numbers(first, page('Appendix 2: Site map', '!2. Lights', 'The plan was approved.'))).toEqual(['1', '2']);
  });
});

describe('a numbered attachment list', () => {
  it.each([
    ['!', ''],
    ['', ''],
    ['!', '!'],
  ])('holds no items (%#)', (heading, entry) => {
    const list = ['Kort', 'Notat', 'Tilbud', 'Tegning'].map((name, i) => `${entry}${i + 1}. ${name}`).join('\n');
    const { items } = factsOf(
      page(
        ...danish,
        `${heading}1. Molen`,
        'Planen blev godkendt.',
        'Bilag:',
        list,
        `${heading}2. Skolen`,
        'Sagen blev udsat.',
      ),
    );
    expect(items.map(({ title, attachments }) => [title, attachments.length])).toEqual([
      ['Molen', 4],
      ['Skolen', 0],
    ]);
  });

  it('ends before an unstyled heading whose number would continue it', () => {
    expect(
      outline(
        page(...danish, '1. Molen', 'Planen blev godkendt.', 'Bilag:', '1. Kort', '2. Skolen', 'Sagen blev udsat.'),
      ),
    ).toEqual(['1 Molen: adopted', '2 Skolen: postponed']);
  });
});

describe('municipal headings', () => {
  it.each(['!N. ORD 21-10N       Title', '!N. 21-010N Title', '!N. File No. 21-010N\n\n!Title', '!Item N — Title'])(
    'have their title after "%s"',
    (form) => {
      const items = ['Harbour dues', 'Street lights'].flatMap((title, i) => [
        form.replaceAll(/N(?!o)/gu, `${i + 1}`).replace('Title', title),
        'The plan of the committee for the year was approved.',
      ]);
      const found = factsOf(page(...english, ...items)).items;
      expect(found.map(({ title }) => title)).toEqual(['Harbour dues', 'Street lights']);
      expect(found[0]?.caseNumber).toBe(/(?:ORD )?21-\d+N/u.exec(form)?.[0].replace('N', '1') ?? null);
    },
  );

  it.each([
    ['!Punkt # @\n\n00.01.00-P35-#-19', '00.01.00-P35-41-19'],
    ['!#.\n\n00.01.00-P35-#-19\n\n!@', '00.01.00-P35-41-19'],
    ['!#. @\n00.01.00A00 - 2008/1457#', '2008/145741'],
    ['!#. 11/158# @', '11/15841'],
    ['!Nr. #  BR 3#/07. @', 'BR 341/07'],
    ['!Pkt. # @\nnotat.pdf\n\n!Pkt. #\n\n!@', null],

    ['!# Åben        @', null],
    ['!#.  #. @', null],
    ['!#@', null],
  ])('are read in the Danish form %j', (form, caseNumber) => {
    const titles = ['Ny mole', 'Udbud af rengøring', 'Salg af areal'];
    const text = ['!Sagsfremstilling', 'Der er ikke afsat midler til det i budgettet.', '!Beslutning', 'Godkendt.'];
    const lines = page(
      ...danish,
      ...titles.flatMap((title, i) => [form.replaceAll('#', `4${i + 1}`).replaceAll('@', title), ...text]),
    );
    expect(outline(lines)).toEqual(titles.map((title, i) => `4${i + 1} ${title}: adopted`));
    expect(factsOf(lines).items[0]?.caseNumber).toBe(caseNumber);
  });

  it('may be out of order', () => {
    const order = ['1', '2', '6', '3', '4', '5', '7'];
    expect(
      numbers(
        page(...english, ...order.flatMap((n) => [`!${n}. Pier ${'abcdefgh'[Number(n)]}`, 'The clerk gave a report.'])),
      ),
    ).toEqual(order);
  });

  it('are not repeated by the decision, a sentence or a session divider', () => {
    const lines = page(
      ...danish,
      '!Til behandling - for åbne døre',
      '!1. Ny mole',
      '!Beslutning',
      'Dagsordenspunkt 1: Ny mole',
      'Godkendt.',
      '!2. Skolen',
      'Punkt 2 blev udsat.',
      '!Til behandling - for lukkede døre',
      '!3. Salg af grund',
    );
    expect(outline(lines)).toEqual(['1 Ny mole: adopted', '2 Skolen: postponed', '3 Salg af grund']);
  });
});
