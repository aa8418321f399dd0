// A decision that answers a recommendation is read point by point.
import { expect, it } from 'vitest';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractPages, segmentPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { Decision, Item } from '#schemas/record.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes } from './item-minutes.ts';
import { rows, testFacts } from './table.ts';

/** The labels, the lead-in, and three points, each with the word by which it is known here. */
const forms = {
  da: 'Indstilling|Beslutning|Forvaltningen indstiller,|at *planen* for havnen godkendes|at der bevilges 40.000 kr. til *broen*|at *vejen* ved skolen lukkes',
  en: 'Recommendation|Decision|The officers recommend:|That the harbour *plan* be approved|That £40,000 be spent on the *bridge*|That the school *road* be closed',
  sv: 'Förvaltningens förslag till beslut|Beslut|Förvaltningen föreslår:|att *planen* för hamnen godkänns|att 40 000 kr anslås till *bron*|att *vägen* vid skolan stängs',
  de: 'Beschlussvorschlag|Beschluss|Die Verwaltung schlägt vor:|Der *Plan* für den Hafen wird gebilligt.|Für die *Brücke* werden 40.000 € bereitgestellt.|Die *Straße* an der Schule wird gesperrt.',
  no: 'Innstilling|Vedtak|Rådmannen foreslår:|*Planen* for havna godkjennes.|Det bevilges 40.000 kr til *brua*.|*Veien* ved skolen stenges.',
} as const;
type Language = keyof typeof forms & Code;
const numbered = ['1. ', '2. ', '3. '];

function minutesOf(code: Language, decision: string, marks: readonly string[] = numbered, background = '') {
  const [recommendation, label, lead, ...points] = forms[code].replaceAll('*', '').split('|');
  const list = points.map((point, i) => `${marks[i]}${point}`);
  const text = [background, `!${recommendation}`, lead, ...list, `!${label}`, decision].filter(Boolean).join('\n');
  return itemMinutes(code, text, code === 'da' ? { metBy: 'Byrådet' } : {});
}

function summaryOf(code: Language, { outcome, kind, operative = [] }: Decision): string {
  const words = Array.from(forms[code].matchAll(/\*(\p{L}+)\*/gu), ([, word = '']) => word);
  const own = words.flatMap((word, i) => (operative.some(({ text }) => text.includes(word)) ? i + 1 : []));
  return [kind === 'step' && kind, outcome, own.join('')].filter(Boolean).join(' ');
}

async function itemOf(...given: Parameters<typeof minutesOf>): Promise<Item> {
  const { record } = await extractPages(minutesOf(...given));
  const item = record.items.find(({ decisions }) => decisions.length > 0);
  if (!item) throw new Error('No decision was read.');
  return item;
}

const read = (code: Language, marks?: readonly string[]) => async (decision: string) =>
  (await itemOf(code, decision, marks)).decisions.map((each) => summaryOf(code, each)).join(', ');

const refused = 'Ad 1. Godkendt.\nAd 2. Ikke godkendt.\nAd 3. Godkendt.';
const lost = 'Bo Ek stillede ændringsforslag om, at broen udskydes.\nFor stemte 1. Imod stemte 3.';
const delay = 'Bo Ek foreslog, at punkt 2 udsættes. Forslaget blev';
const quoted = (gap: string, result: string) =>
  `SF fremsatte følgende forslag:${gap}"Indstillingens pkt. 2 udsættes, indtil skolen er hørt."\nForslaget ${result}.`;

testFacts([
  ...rows('da', read('da'), [
    [refused, 'adopted 1, rejected 2, adopted 3'],
    ['Ad 1. Godkendt. Ad 2. Ikke godkendt', 'adopted 1, rejected 2'],
    ['Ad 1) Godkendt.\nAd 2) Godkendt.\nAd 3) Godkendt.', 'adopted 123'],
    [
      'Ad 1-2. Anbefales.\nAd 3. Ikke godkendt, idet udvalget har vedtaget en anden plan.',
      'recommended 12, rejected 3',
    ],
    ['1. og 3. Godkendt.\n2. Udsat til næste møde.', 'adopted 13, postponed 2'],
    ['Pkt. 1 til 2: Tiltrådt.\nPkt. 3: Sendes tilbage til forvaltningen.', 'adopted 12, referred 3'],
    ['Indstillingens 1. og 2. at tiltrådt.\nIndstillingens 3. at udsættes.', 'adopted 12, postponed 3'],
    ['Byrådet godkendte pkt. 1 og udsatte pkt. 2.', 'adopted 1, postponed 2'],
    ['Godkendt, dog udsættes punkt 3.', 'adopted 12, postponed 3'],
    ['Punkt 2 blev ikke godkendt. De øvrige punkter blev godkendt.', 'rejected 2, adopted 13'],
    ['Godkendt med undtagelse af punkt 2.', 'adopted 13, unknown 2'],
    ['Byrådet besluttede, at punkt 2 udsættes.', 'postponed 2'],
    ['Ad 1. Godkendt.', 'adopted 1'],
    ['Punkt 2 blev udsat. Indstillingen blev herefter godkendt.', 'postponed 2, adopted 13'],
    ['Punkt 2 udgår. Godkendt.', 'withdrawn 2, adopted 13'],
    ['Godkendt, idet beløbet i punkt 1 ændres til 30.000 kr.', 'adopted-amended 123'],
    ['Indstillingen blev godkendt med den tilføjelse til punkt 3, at skolen høres.', 'adopted-amended 123'],
    ['Ikke godkendt, idet punkt 2 er for dyrt.', 'rejected 123'],
    ['Byrådet godkendte efter en drøftelse punkt 1 i indstillingen.', 'adopted 1'],
    ['Godkendt.\nBo Ek kan ikke tiltræde pkt. 2.', 'adopted 123'],
    ['Godkendt med følgende bemærkninger:\n1. Skolen høres.\n2. Åbningen udsættes ikke.', 'adopted 123'],
    ['Ikke godkendt, idet byrådet har godkendt en anden plan.', 'rejected 123'],
    [`${lost}\nForslaget blev forkastet.\nIndstillingen blev godkendt.`, 'adopted 123'],
    ['Udsat, jf. punkt 2.', 'postponed'],
    ['SF stillede følgende ændringsforslag: SF foreslår, at punkt 2 udsættes. Forslaget blev vedtaget.', 'postponed 2'],
    ['Ad 1. Godkendt jf. indstillingen\nAd 2. Ikke godkendt\nAd 3. Godkendt', 'adopted 1, rejected 2, adopted 3'],
    ['Sagen blev udsat (se beslutningen under punkt 2).', 'postponed'],
    ['Ikke godkendt, jf. pkt. 3 i vedtægten.', 'rejected 123'],
    [`${delay} vedtaget. Indstillingen blev herefter godkendt.`, 'postponed 2, adopted 13'],
    [`${delay} vedtaget. De øvrige punkter blev godkendt.`, 'postponed 2, adopted 13'],
    [`${quoted(' ', 'vedtaget')}\nPkt. 1 og 3 godkendt uden afstemning.`, 'postponed 2, adopted 13'],
    [`${quoted('\n', 'vedtaget')}\nPkt. 1 og 3 godkendt uden afstemning.`, 'postponed 2, adopted 13'],
    [`${quoted('\n', 'forkastet')}\nIndstillingen blev herefter godkendt.`, 'adopted 123'],
    [`${delay} vedtaget.`, 'postponed 2'],
    [`${delay} forkastet. Indstillingen blev herefter godkendt.`, 'adopted 123'],
    [
      'Bo Ek stillede ændringsforslag om, at punkt 2 udgår.\nFor stemte 3. Imod stemte 1.\nÆndringsforslaget blev vedtaget.\nIndstillingen blev herefter godkendt.',
      'withdrawn 2, adopted 13',
    ],
    [
      'Ad 1. Godkendt.\nAd 2. Bo Ek foreslog, at punktet udsættes. Forslaget blev vedtaget.\nAd 3. Godkendt.',
      'adopted 1, postponed 2, adopted 3',
    ],
    ['Bo Ek foreslog, at sagen udsættes. Forslaget blev vedtaget.', 'postponed'],
    ['Bo Ek foreslog, at åbningen udsættes. Forslaget blev vedtaget. Indstillingen blev godkendt.', 'adopted 123'],
  ]),
  ...rows('da, lettered', read('da', ['a) ', 'b) ', 'c) ']), [
    ['a) Godkendt.\nb) og c) Udsat.', 'adopted 1, postponed 23'],
  ]),
  ...rows('da, with the numbers lost', read('da', ['', '', '']), [[refused, 'adopted 1, rejected 2, adopted 3']]),
  ...rows(
    'da, with no recommendation',
    async (decision: string) => {
      const { record } = await extractPages(itemMinutes('da', `!Beslutning\n${decision}`));
      return record.items[1]?.decisions.map(({ outcome }) => outcome).join(', ');
    },
    [
      ['1. Tiltrådt.\n2. Ikke tiltrådt.', 'adopted, rejected'],
      ['1. Godkendt.\n2. a) Godkendt.\nb) Udsat.', 'adopted, postponed'],
    ],
  ),
  ...rows('en', read('en'), [
    ['Recommendations 1 and 3 were approved. Recommendation 2 was deferred.', 'adopted 13, postponed 2'],
    ['1. Approved.\n2. Not approved.\n3. Approved.', 'adopted 1, rejected 2, adopted 3'],
  ]),
  ...rows('sv', read('sv'), [['Punkt 1-2 godkänns. Punkt 3 avslås.', 'adopted 12, rejected 3']]),
  ...rows('de', read('de'), [['Ziffer 1 und 2: Beschlossen.\nZiffer 3: Abgelehnt.', 'adopted 12, rejected 3']]),
  ...rows('no', read('no'), [
    ['Punkt 1 vedtatt. Punkt 2 og 3 utsettes.', 'adopted 1, postponed 23'],
    ['Bo Ek foreslo at punkt 2 utsettes. Forslaget ble vedtatt. Innstillingen ble vedtatt.', 'postponed 2, adopted 13'],
    ['Bo Ek foreslo at punkt 2 utsettes. Forslaget falt. Innstillingen ble vedtatt.', 'adopted 123'],
  ]),
]);

it('gives a vote and its dissent to their point', async () => {
  const voted =
    'Ad 1. Godkendt.\nFor stemte 3. Imod stemte Bo Ek.\nAd 2-3. Ikke godkendt.\nFor stemte 1. Imod stemte 3.';
  const { decisions, votes } = await itemOf('da', voted);
  const yes = (id: string) => votes.find((vote) => vote.id === id)?.counts.yes;
  expect(
    decisions.map((each) => [each.outcome, each.votes.map(yes), each.dissent.map(({ person }) => person)]),
  ).toEqual([
    ['adopted', [3], ['Bo Ek']],
    ['rejected', [1], []],
  ]);
});

it.each([
  [refused, [[], [40_000], []]],
  ['Godkendt.', [[40_000]]],
  ['Godkendt, idet tidsplanen i punkt 1 ændres.', [[40_000]]],
  ['Udsat.', [[]]],
])('takes only the sums of its own points: %s', async (decision, expected) => {
  const background = '!Sagsfremstilling\nFra 2015 til 2020 har havnen samlet kostet 48.500.000 kr.';
  const { decisions } = await itemOf('da', decision, numbered, background);
  expect(decisions.map(({ amounts }) => amounts.map(({ value }) => value))).toEqual(expected);
});

it.each([
  'Bo Ek foreslog 75.000 kr. i stedet for 40.000 kr.\nForslaget blev vedtaget enstemmigt.',
  'Bo Ek stillede ændringsforslag om, at beløbet i 2. at hæves til 75.000 kr.\nÆndringsforslaget blev vedtaget.',
])('does not count a recommended sum that was replaced: %s', async (proposal) => {
  const { decisions } = await itemOf('da', `${proposal}\nIndstillingen blev med denne ændring godkendt.`);
  const replaced = decisions.flatMap(({ amounts }) => amounts.filter(({ value }) => value === 40_000));
  expect(new Set(replaced.map(({ kind }) => kind))).toEqual(new Set(['other']));
});

it('gives separate matters separate decisions', async () => {
  const matters = [
    '• Fællesmøde om arbejdsmiljø. Direktionen drøftede oplægget.',
    '• Nyt lønsystem. Sagen blev drøftet. Der ansættes en projektleder.',
    '• Ny organisering af havnen. Punktet blev udsat.',
  ];
  const { record } = await extractPages(itemMinutes('da', ['!Beslutning', ...matters].join('\n')));
  expect(record.items[1]?.decisions.map(({ outcome }) => outcome)).toEqual(['noted', 'adopted', 'postponed']);
});

it('takes no label of a row for a payee', async () => {
  const years = [1, 2, 3].map((year) => `${`År ${year}`.padEnd(40)}${year}0.000 kr.`);
  const { record } = await extractPages(
    itemMinutes('da', ['!Beslutning', 'Der bevilges følgende tilskud:', ...years].join('\n')),
  );
  const amounts = record.items[1]?.decisions.flatMap((each) => each.amounts);
  expect(amounts?.map(({ value, payee }) => [value, payee])).toEqual(
    [10_000, 20_000, 30_000].map((value) => [value, undefined]),
  );
});

it('takes a table of payments whole', async () => {
  const table = [
    'Ashby Roofing|Repair of the shed|£1,400.00',
    'Elm Joinery|New notice board|£320.00',
    'Garland Seeds|Grass seed|£86.50',
  ];
  const lines = table.map((row) => row.replaceAll(/([^|]+)\|/gu, (_, cell: string) => cell.padEnd(28)));
  const text = [...lines, 'RESOLVED that the payments be approved.'].join('\n');
  const { record } = await extractPages(itemMinutes('en', text, { title: 'Payments' }));
  const operative = record.items[1]?.decisions[0]?.operative?.map((each) => each.text.split(/\s/u)[0]);
  expect(operative).toEqual(['Ashby', 'Elm', 'Garland']);
});

it.each<[Code, string, string, (string | null)[]]>([
  [
    'en',
    'Lund moved that the order ought not to pass, seconded by Berg. The motion carried 3-1.',
    'rejected',
    ['pass'],
  ],
  [
    'en',
    'Motion by Lund, seconded by Berg, that Order 12 ought not pass. Vote: 3-1. Motion carried.',
    'rejected',
    ['pass'],
  ],
  [
    'nl',
    'Het voorstel wordt in stemming gebracht: 2 stemmen voor en 2 stemmen tegen. De stemmen staken.',
    'unknown',
    ['tied'],
  ],
])('reads a vote by what was moved: %s, %s', async (code, text, outcome, results) => {
  const [, item] = (await extractPages(itemMinutes(code, text))).record.items;
  expect([[...new Set(item?.decisions.map((each) => each.outcome))], item?.votes.map(({ result }) => result)]).toEqual([
    [outcome],
    results,
  ]);
});

/** Stores an edit on the one decision that an earlier version read, and reads the minutes again. */
async function editedUndivided(edit: Edit) {
  const pages = minutesOf(
    'da',
    'Ad 1. Godkendt.\nAd 2. Ikke godkendt, idet Hedvig Quist ønsker en anden løsning end den foreslåede.',
  );
  const [{ record }, { layout }] = [await extractPages(pages), await segmentPages(pages)];
  expect(record.items[1]?.decisions.map(({ outcome }) => outcome)).toEqual(['adopted', 'rejected']);
  const items = record.items.map(({ decisions: [first, second], ...item }) => ({
    ...item,
    decisions:
      first && second
        ? [{ ...first, text: `${first.text} ${second.text}`, evidence: [...first.evidence, ...second.evidence] }]
        : [],
  }));
  const changes = anchorEdits({ record: { ...record, items }, layout }, [edit], null);
  const data = { formatVersion: '1.0.0', author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
  const inputs = [{ number: 1, kind: 'correction', at: null, data } as const];
  return { record: (await extractPages(pages, undefined, undefined, undefined, inputs)).record, text: layout.text };
}

it.each<[string, Edit, string[], string]>([
  ['a new outcome', { op: 'set', fact: 'i2.d1', values: { outcome: 'noted' } }, ['noted'], 'corrected'],
  ['a deletion', { op: 'delete', fact: 'i2.d1' }, [], 'corrected'],
  ['a review', { op: 'review' }, ['adopted'], 'reviewed'],
])('keeps the effect of %s that was stored for the undivided decision', async (_, edit, expected, status) => {
  const { items, review } = (await editedUndivided(edit)).record;
  expect(items[1]?.decisions.map(({ outcome }) => outcome)).toEqual(expected);
  expect(items[1]?.decisions.every(({ text }) => /^Ad 1.*foreslåede\.$/u.test(text))).toBe(true);
  expect(review?.status).toBe(status);
});

it('keeps a mask that reaches over the verdicts of a divided decision', async () => {
  const quote = 'Godkendt. Ad 2. Ikke godkendt, idet Hedvig Quist';
  const { record, text } = await editedUndivided({ op: 'mask', selection: { quote } });
  const shown = publicView(record, text).record;
  const [first, second] = shown?.items[1]?.decisions ?? [];
  expect([first?.text, second?.text]).toEqual([
    expect.not.stringContaining('Godkendt'),
    expect.stringContaining('en anden løsning'),
  ]);
  expect(JSON.stringify(shown)).not.toMatch(/Hedvig|Quist/u);
});
