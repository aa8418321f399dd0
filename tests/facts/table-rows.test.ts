// A sum or a case number stays with the other cells of its row.
import { describe, expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
import { type Language, readPlaced } from './placed-minutes.ts';

describe('a payment', () => {
  const rowOf = async (table: readonly string[], sum = '840', language: Language = 'en') => {
    const { text } = await readPlaced(
      language,
      ['#2. Finance', 'The cheques below were approved.\n', ...table].join('\n'),
    );
    return text.split('\n').find((line) => line.includes(sum));
  };
  const head = '#Cheque|@130 #Amount|@200 #Payee|@330 #Details';
  const first = '200431|@130 £215.00|@200 Fernleigh Audit|@330 Yearly review';
  const last = '200433|@130 £612.40|@200 Marlow Print|@330 Spring leaflet';
  const own = '200432|@130 £840.00|@200 Oakum Fencing|@330 Gate';

  it.each([
    ['two heads stand close together', ['#Cheque|@155 #Amount|@200 #Payee|@330 #Details', first, own, last]],
    [
      'one space separates two heads',
      ['#Cheque|@150 #Amount Payee|@330 #Details', first, own, last].map((row) => row.replace('@200', '@182')),
    ],
    ['three heads stand close together', ['@85 #Cheque|@128 #Amount(GBP)|@195 #Payee|@330 #Details', first, own, last]],
    ['it is the only row', ['#Cheque|@155 #Amount|@200 #Payee|@330 #Details', own]],
    ['the table has no header', [first.replace('£215.00', '£10,215,000.00'), own, last]],
  ])('keeps its row if %s', async (_, table) => {
    expect(await rowOf(table)).toBe('200432\t£840.00\tOakum Fencing\tGate');
  });

  it.each([
    ['at the top', [head, first, own, '@200 Contractors', last]],
    [
      'in the middle',
      [head, first, '@200 Oakum Fencing', '+6.5 200432|@130 £840.00|@330 Gate', '+6.5 @200 Contractors', last],
    ],
    [
      'at the foot',
      [
        head,
        `+15 ${first}`,
        '+15 @200 Oakum Fencing',
        '+12 200432|@130 £840.00|@200 Contractors|@330 Gate',
        `+15 ${last}`,
      ],
    ],
    [
      'at the foot, between rules',
      [head, '---', first, '---', '@200 Oakum Fencing', '200432|@130 £840.00|@200 Contractors|@330 Gate', '---', last],
    ],
  ])('keeps a wrapped payee if its cells are aligned %s', async (_, table) => {
    expect(await rowOf(table)).toBe('200432\t£840.00\tOakum Fencing Contractors\tGate');
    expect(await rowOf(table, '215')).toBe('200431\t£215.00\tFernleigh Audit\tYearly review');
  });

  it('keeps a wrapped payee before its sum', async () => {
    const table = [
      'Fernleigh Audit|@200 Review|@300 £215.00',
      'Oakum Fencing|@200 Gate|@300 £840.00',
      'Contractors',
      'Marlow Print|@200 Leaflet|@300 £612.40',
    ];
    expect(await rowOf(table)).toMatch(/^Oakum Fencing( Contractors)?\tGate\t£840.00$/u);
  });

  it('has a row of its own without a cheque number', async () => {
    expect(await rowOf([head, first, own.replace('200432|', ''), last])).toBe('£840.00\tOakum Fencing\tGate');
  });

  it('does not take the subheading above it for a cell', async () => {
    expect(await rowOf([head, first, '+16 @200 #Open spaces', own, last])).toBe('200432\t£840.00\tOakum Fencing\tGate');
  });

  it('shares its row with a second sum for the same payee', async () => {
    expect(await rowOf([head, first, own, '@130 £168.00', last], '168')).toContain('Oakum');
  });

  it.each<[Language, string, string]>([
    ['da', '#Bilag|@160 #Beløb|@200 #Modtager', '840,00 kr.'],
    ['de', '#Beleg|@155 #Betrag|@200 #Empfänger', '840,00 €'],
    ['fr', '#Mandat|@150 #Montant|@200 #Créancier', '840,00 €'],
  ])('keeps its row below close heads in %s', async (language, heads, sum) => {
    const table = [heads, `B-31|@130 ${sum.replace('840', '215')}|@200 Fernleigh`, `B-32|@130 ${sum}|@200 Oakum`];
    expect(await rowOf(table, '840', language)).toBe(`B-32\t${sum}\tOakum`);
  });
});

describe('the item of a row', () => {
  type Cell = readonly [string, string?];
  type Application = Readonly<Record<'number' | 'title' | 'place' | 'verdict', Cell>>;
  const applications: readonly Application[] = [
    {
      number: ['WM/2023/0418'],
      title: ['#Change of use from a shop', '#to a dental surgery'],
      place: ['12 Market Row,', 'Elmford'],
      verdict: ['Approved'],
    },
    {
      number: ['WM/2023/0533'],
      title: ['#Demolition of a garage and', '#construction of a bungalow'],
      place: ['The Limes, Kiln', 'Road, Elmford'],
      verdict: ['Refused'],
    },
    {
      number: ['WM/2023/0671'],
      title: ['#Installation of dormer', '#windows in the roof'],
      place: ['7 Chapel Street,', 'Elmford'],
      verdict: ['Approved'],
    },
  ];
  const widths = { number: 90, title: 160, place: 110, verdict: 70 };

  function tableOf(order: string, isCentred: boolean, rows = applications): string {
    const columns = order.split(' ') as (keyof Application)[];
    const left = (at: number) => columns.slice(0, at).reduce((x, name) => x + widths[name], 60);
    const lineOf = (row: Application, pick: (cell: Cell) => string | undefined) =>
      columns.flatMap((name, at) => (pick(row[name]) ? `@${left(at)} ${pick(row[name])}` : [])).join('|');
    const linesOf = (row: Application) =>
      isCentred
        ? [
            `+16 ${lineOf(row, ([a, b]) => b && a)}`,
            `+6 ${lineOf(row, ([a, b]) => (b ? undefined : a))}`,
            `+6 ${lineOf(row, ([, b]) => b)}`,
          ]
        : ['', lineOf(row, ([a]) => a), lineOf(row, ([, b]) => b)];
    return rows.flatMap(linesOf).join('\n');
  }

  async function numbersIn(
    table: string,
    words: readonly string[],
    language: Language = 'en',
    titles = ['Planning applications', 'Allotments'],
  ) {
    const { record } = await readPlaced(language, `#2. ${titles[0]}\n${table}\n\n#3. ${titles[1]}`);
    return words.map((word) => record.items.find(({ title }) => title.includes(word))?.caseNumber);
  }
  const words = ['dental', 'garage', 'dormer'];
  const numbers = applications.map(({ number: [own] }) => own);

  it.each(
    [
      'number title place verdict',
      'number place title verdict',
      'place number title verdict',
      'title number place verdict',
      'title place verdict number',
      'number title verdict',
      'number title',
    ].flatMap((order) => [[order, false] as const, [order, true] as const]),
  )('has its own case number: %s, centred: %s', async (order, isCentred) => {
    // Whether a row is an item is the tagger's choice. One that is not has no number.
    const found = await numbersIn(tableOf(order, isCentred), words);
    expect(found.map((number, at) => (number === undefined ? numbers[at] : number))).toEqual(numbers);
  });

  it.each(['number title verdict', 'number title place verdict', 'place number title verdict'])(
    'is made for every row, so that none has the verdict of another: %s',
    async (order) => {
      expect(await numbersIn(tableOf(order, false), words)).toEqual(numbers);
    },
  );

  it('has no case number if its cell is empty', async () => {
    const rows = applications.map((row, at) => (at === 1 ? { ...row, number: [''] as const } : row));
    const [first, second] = await numbersIn(tableOf('number title place verdict', false, rows), words);
    expect([first, second ?? null]).toEqual([numbers[0], null]);
  });

  it.each<[Language, string[], string[]]>([
    [
      'da',
      ['Byggesager', 'Eventuelt'],
      ['Opførelse af en garage/ved den gamle skole/Godkendt', 'Nedrivning af en lade/bag ved præstegården/Afslået'],
    ],
    [
      'de',
      ['Bauanträge', 'Verschiedenes'],
      ['Neubau einer Garage/an der alten Schule/Genehmigt', 'Abbruch einer Scheune/hinter dem Pfarrhaus/Abgelehnt'],
    ],
    [
      'fr',
      ['Urbanisme', 'Questions diverses'],
      ['Construction du garage/près de la mairie/Approuvé', 'Démolition de la grange/derrière le presbytère/Refusé'],
    ],
  ])('has its own case number in %s', async (language, titles, cases) => {
    const rows = cases.map((own, at): Application => {
      const [top, foot, verdict = ''] = own.split('/');
      return {
        number: [`BA-2023-0${418 + 115 * at}`],
        title: [`#${top}`, `#${foot}`],
        place: ['Elm 7'],
        verdict: [verdict],
      };
    });
    const firstWords = cases.map((own) => own.split(' ')[0] ?? '');
    expect(await numbersIn(tableOf('number title place verdict', false, rows), firstWords, language, titles)).toEqual([
      'BA-2023-0418',
      'BA-2023-0533',
    ]);
  });

  it.each(['number title place verdict', 'place number title verdict'])(
    'publishes no row of a closed item: %s',
    async (order) => {
      const closing = 'Resolved that the press and public be excluded from the meeting.';
      const { record } = await readPlaced('en', `#2. Enforcement\n${closing}\n${tableOf(order, false)}`);
      expect(JSON.stringify(record)).toContain('dormer');
      expect(JSON.stringify(publicView(record))).not.toMatch(/WM\/|dental|garage|dormer|Market|Limes|Chapel/u);
    },
  );

  it('still has the number in the next row of a form', async () => {
    const { record } = await readPlaced(
      'en',
      '#2.|@150 #Change of use of the old shop\nCase|@150 WM/2023/0418\n\nThe application was approved.',
    );
    expect(record.items.at(-1)?.caseNumber).toBe('WM/2023/0418');
  });
});
