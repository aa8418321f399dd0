// A note in the margin, such as who is to act, is no part of the decision beside it.
import { expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
import { type Language, readPlaced } from './placed-minutes.ts';

const report = [
  '@100 The caretaker had written about the state of the roof, which lets in water above',
  '@100 the stage whenever it rains. Two members had been to look at the damage.\n',
];
/** The first line ends at x = 505. */
const resolution = [
  'It was resolved that the council will have the roof repaired before the end of the autumn',
  'term, that the stage will be closed to the public until the work has been done, and',
  'that the hirers will be told.',
];
const footpaths = (x: number) =>
  `\n#3. Footpaths\n@100 The stile at the mill is broken.\n\n@100 A reminder will be sent.|@${x} IH`;

async function decisionsIn(lines: readonly string[], language: Language = 'en') {
  const { record, text } = await readPlaced(language, ['#2. Hall', ...lines].join('\n'));
  return {
    text,
    decisions: record.items
      .filter(({ number }) => number?.startsWith('2'))
      .flatMap((item) => item.decisions.map((each) => each.text)),
  };
}

const beside = (notes: readonly (string | undefined)[], lines = resolution) =>
  lines.map((line, at) => [`@100 ${line}`, notes[at] ?? []].flat().join('|'));

it.each<[string, string[], string]>([
  ['initials close to a line', [...beside(['@510 KS']), footpaths(510)], 'KS'],
  ['the only initials, close to a line', beside(['@515 KS']), 'KS'],
  ['an office close to a line', [...beside(['@510 Clerk']), footpaths(510)], 'Clerk'],
  ['an office', beside(['@530 Clerk']), 'Clerk'],
  ['a name beside the second line', beside([undefined, '@525 Cllr Skov']), 'Cllr Skov'],
  ['a label and initials', beside(['@525 Action: KS']), 'Action: KS'],
  ['a note of two lines', beside(['@530 Cllr', '@530 Skov']), 'Cllr Skov'],
  ['initials beside the last line', beside([undefined, undefined, '@530 KS']), 'KS'],
  [
    'initials between two lines',
    [`@100 ${resolution[0]}`, '+6 @530 KS', `+7 @100 ${resolution[1]}`, `@100 ${resolution[2]}`],
    'KS',
  ],
  ['initials close to a line on the left', beside([undefined, '@80 KS']), 'KS'],
  ['an office on the left', beside([undefined, '@40 Clerk']), 'Clerk'],
])('leaves out %s, and keeps it in the text', async (_, lines, note) => {
  const { decisions, text } = await decisionsIn([...report, ...lines]);
  expect(decisions).toEqual([resolution.join(' ')]);
  expect(text).toContain(`\n${note}`);
});

it('leaves out initials beside a decision of one line', async () => {
  const line = 'It was resolved that the council will have the roof repaired before the end of the year.';
  for (const x of [505, 540])
    expect((await decisionsIn([...report, `@100 ${line}|@${x} KS`, footpaths(x)])).decisions).toEqual([line]);
});

it.each(['#Minute', '#2.1 The roof'])('leaves out initials directly below "%s" and a head for them', async (head) => {
  const { decisions } = await decisionsIn([`@100 ${head}|@530 #Action`, ...beside(['@530 KS']), footpaths(530)]);
  expect(decisions).toEqual([resolution.join(' ')]);
});

it('leaves out initials between the points of a decision', async () => {
  const points = [
    '#Resolved:',
    ...beside(
      ['@530 KS'],
      [
        'a) that the council will have the roof of the hall repaired before the end of the autumn',
        'term, whatever it may cost;',
      ],
    ),
    '@100 b) that the hirers will be told.|@530 PW',
  ];
  const { decisions } = await decisionsIn([...report, ...points]);
  expect(decisions?.join(' ')).toMatch(/autumn term, whatever it may cost; b\) that the hirers will be told\.$/u);
});

it('leaves out initials in a table of numbers, text and actions', async () => {
  const { decisions } = await decisionsIn([
    ...report,
    ...beside(['@510 KS']).map((line, at) => (at ? line : `@40 21/14|${line}`)),
    footpaths(510),
  ]);
  expect(decisions).toEqual([resolution.join(' ')]);
});

it.each<[Language, string, string[]]>([
  [
    'da',
    'Formand',
    [
      'Det blev besluttet, at taget på forsamlingshuset skal repareres inden udgangen af',
      'efteråret, og at scenen lukkes indtil da.',
    ],
  ],
  [
    'de',
    'Bauamt',
    [
      'Der Gemeinderat beschließt, das Dach der Halle noch vor dem Ende des laufenden',
      'Jahres zu erneuern und die Bühne bis dahin zu sperren.',
    ],
  ],
  [
    'fr',
    'M. Lind',
    [
      'Le conseil décide de faire réparer le toit de la salle des fêtes avant la fin du',
      'trimestre et de fermer la scène en attendant.',
    ],
  ],
])('leaves out a note in %s', async (language, note, lines) => {
  expect((await decisionsIn(beside([`@520 ${note}`], lines), language)).decisions).toEqual([lines.join(' ')]);
});

it.each([' ', '  '])('keeps an abbreviation that ends a long line after "%s"', async (space) => {
  const lines = [
    `${resolution[0]?.replace('end of the autumn', 'next visit of the')}${space}PCC`,
    'and its architect.',
  ];
  expect((await decisionsIn([...report, ...beside([], lines)])).decisions?.[0]).toContain(
    'of the PCC and its architect.',
  );
});

it('keeps a verdict in the margin as the decision', async () => {
  const lines = ['The scouts had asked for leave to put up their tents on the green during the last', 'week of July.'];
  expect((await decisionsIn(beside(['@520 Approved'], lines))).decisions?.join()).toContain('Approved');
});

it.each([[['@525 Not', '@525 Approved']], [['@525 NOT', '@525 CARRIED']]])(
  'does not part the lines of the verdict %s',
  async (notes) => {
    const motion = resolution.map((line) => line.replace('resolved', 'proposed'));
    const { record } = await readPlaced('en', ['#2. Hall', ...report, ...beside(notes, motion)].join('\n'));
    expect(record.items.at(-1)?.decisions.map(({ outcome }) => outcome)).toEqual(['rejected']);
  },
);

async function publicTitles(lines: readonly string[]) {
  const { record } = await readPlaced('en', [...lines, '\n#3. Footpaths\nThe stile at the mill is broken.'].join('\n'));
  return publicView(record).record?.items.map(({ title }) => title);
}

it.each([
  ['in the margin', [], ['@520 Part II']],
  ['of two lines', [], ['@520 Exempt', '@520 Items']],
  ['below a head', ['@100 #Minute|@520 #Action'], ['@520 Part II']],
])('withholds the item whose last paragraph has a closure marker %s', async (_, head, notes) => {
  expect(await publicTitles(['#2. Hall', ...report, ...head, ...beside(notes)])).toEqual(['Minutes']);
});

it('ends no closed part with a note', async () => {
  const lines = ['#PART II - EXEMPT ITEMS\n', '#2. Hall', ...report, ...beside(['@520 Open Session'])];
  expect(await publicTitles(lines)).toEqual(['Minutes']);
});
