// Lines that look like headings and are no items, and headings that only the outline as a whole shows.
import { expect, it } from 'vitest';
import { chanceOf } from '#fixtures/chance.ts';
import { extractPages, extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import { asItems, type FrameName, reader, typesetIn } from './minutes-frames.ts';
import { outline } from './record-summaries.ts';

const resolved = 'RESOLVED that the plan be approved.';
const item = (heading: string, text = ''): string => `!${heading}\n…\n\n${text}\n\n${resolved}\n`;
const three = (text: string, inAll = ''): string[] => [
  item('1. Harbour', inAll),
  item('2. School', text || inAll),
  item('3. Library', inAll),
];
const expected = '1 Harbour; 2 School; 3 Library';

it.each<[string, string[], string?]>([
  ['a label that recurs', three('', '!Ward affected\n…')],
  ['a bold motion', three('!Moved by Ek, seconded by Holm, that the roof be mended.\n\n!MOTION CARRIED')],
  ['a numbered resolution', three('!0412/31 Moved Ek/Holm\nThat the roof be mended.\n!CARRIED 3/0')],
  ['the subheadings of one matter', three('!The old roof\n…\n\n!The new roof\n…')],
  ['a list under a label', three('!Background\n\na. Traffic\n…\n\nb. Water supply\n…\n\nc. Hedges\n…\n\n!Decision')],
  ['an agenda in front', ['!Agenda\n\n!1. Harbour\n\n!2. School\n\n!3. Library\n', ...three('')]],
  ['a continuation heading', three('…\f!2. School (continued)\n…')],
  [
    'a bare reference before its subject',
    ['Harbour', 'School', 'Library'].map((title, i) => item(`${i + 1}. ORD 31-10${i}\n\n!${title}`)),
  ],
  [
    'a title in two paragraphs',
    [item('1. Harbour'), item('2. Plan for the school and\n\n!the old yard'), item('3. Library')],
    '1 Harbour; 2 Plan for the school and the old yard; 3 Library',
  ],
  [
    'a heading that is not bold',
    [item('1. Harbour'), item('2. School'), item('3. Library').slice(1), item('4. Pier'), item('5. Park')],
    `${expected}; 4 Pier; 5 Park`,
  ],
  [
    'numbers with letters',
    [item('CA-1 Harbour'), item('CA-2 School'), item('DC-1 Library')],
    'CA-1 Harbour; CA-2 School; DC-1 Library',
  ],
])('reads the outline with %s', async (_, text, own = expected) => {
  expect(await reader('en', asItems, outline)(text)).toBe(own);
});

it('takes no page number for the number of the next heading', async () => {
  const text = `!HARBOUR\n…\n\n!SCHOOL\n…\n\n${' '.repeat(40)}1\f!LIBRARY\n…\n\n!PARK\n…`;
  expect(await reader('en', asItems, outline)(text)).toBe('HARBOUR; SCHOOL; LIBRARY; PARK');
});

it('warns if a missing number is printed without a heading', async () => {
  const text = [item('1. Harbour'), item('2. School'), '!3.\n', item('4. Pier'), item('5. Park')].join('\n');
  const { record } = await extractPages(typesetIn('en', asItems(text)));
  expect(outline(record)).toBe('1 Harbour; 2 School; 4 Pier; 5 Park');
  expect(record.issues).toContainEqual(expect.objectContaining({ code: 'ITEM_NUMBER_GAP', severity: 'warning' }));
});

it('prefers a labelled item to a longer list in it, also without the tagger', async () => {
  const entries = ['Traffic', 'Water', 'Paths', 'Hedges', 'Lights'].map((title, i) => `${i + 1}. ${title}\n…\n`);
  const text = ['!16. Local plan\n\n!Background\n', ...entries, `!Decision\n${resolved}`].join('\n');
  const { record } = await extractPagesWithoutTagger(typesetIn('en', asItems(text)));
  expect(outline(record)).toBe('16 Local plan');
});

/** The head of an agenda, a label in no word list, a decision with its label, and three titles. */
const wordings: readonly (readonly [FrameName, string])[] = [
  ['da', 'Dagsorden|Politisk handlerum|!Beslutning\nGodkendt.|Ny mole|Skolens tag|Salg af areal'],
  ['en', 'Agenda|Ward affected|!Decision\nThe plan was approved.|New pier|School roof|Sale of land'],
  ['no', 'Saksliste|Berørte bygder|!Vedtak\nPlanen vedtas.|Ny molo|Skolens tak|Salg av tomt'],
  ['sv', 'Dagordning|Berörda stadsdelar|!Beslut\nPlanen godkänns.|Ny brygga|Skolans tak|Köp av mark'],
  ['de', 'Tagesordnung|Betroffene Ortsteile|!Beschluss:\nDem Plan wird zugestimmt.|Neue Mole|Schuldach|Radweg'],
  ['nl', 'Agenda|Betrokken wijken|!Besluit\nHet plan wordt vastgesteld.|Nieuwe pier|Schooldak|Verkoop van grond'],
  ['fi', 'Esityslista|Koskee kyliä|!Päätös\nHyväksyttiin.|Uusi laituri|Koulun katto|Tontin myynti'],
  ['fr', 'Ordre du jour|Quartiers concernés|Le conseil approuve le projet.|Nouvelle jetée|Toiture|Vente du moulin'],
  ['es', 'Orden del día|Barrios afectados|Se aprueba la propuesta.|Nuevo muelle|Tejado escolar|Venta del molino'],
  ['pt', 'Ordem do dia|Freguesias abrangidas|A Câmara deliberou aprovar a proposta.|Novo cais|Telhado|Venda de lote'],
];

it.each(wordings)('reads the same items under varied conventions in %s', async (language, wording) => {
  const [agenda, label, decision, ...titles] = wording.split('|');
  for (let seed = 0; seed < 3; seed++) {
    const chance = chanceOf(seed).fork(language);
    const [first, close] = [chance.int(0, 1) * chance.int(1, 80) + 1, ['.', ')', ' -'][chance.int(0, 2)]];
    const headings = titles.map((title, i) => `${first + i}${close} ${title}`);
    const sometimes = (text: string): string => (chance.int(0, 1) ? text : '');
    const [front, inner] = [sometimes(`!${agenda}\n${headings.join('\n')}\n`), sometimes(`!${label}\n…\n\n`)];
    const text = [front, ...headings.map((heading) => `!${heading}\n…\n\n${inner}${decision}\n`)];
    const own = titles.map((title, i) => `${first + i} ${title}`).join('; ');
    expect(await reader(language, asItems, outline)(text), text.join('\n')).toBe(own);
  }
});
