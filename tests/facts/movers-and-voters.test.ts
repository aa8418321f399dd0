// Moving or voting gives nobody an office, and advice or a formula does not move a decision.
import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { inventedPages } from '#training/data/invented.ts';

async function read(...paragraphs: string[]) {
  return (await extractPages(inventedPages(paragraphs.join('\n'), 'movers', 0).document)).record;
}

const head = ['# Referat', '**Byrådet**', 'Elmelund Kommune', '25.11.2025'];
const decided = ['**Punkt 12: Takster for havnen**', '**Beslutning**'];

it.each([
  ['Kaj Holm (C) stillede følgende ændringsforslag, som blev sat til afstemning: Taksten halveres.'],
  ['Kaj Holm (C) foreslog, at taksten fastfryses i fire år.'],
])('makes no chair of the mover in "%s"', async (motion) => {
  const vote = 'Kaj Holm (C) og Ida Lund (O) stemte for forslaget, mens resten af byrådet stemte imod.';
  const { attendance } = await read(...head, ...decided, motion, vote, 'Indstillingen blev derefter tiltrådt.');
  expect(attendance).toEqual([]);
});

it('makes no chair of the first name in a list, if it only recurs in votes', async () => {
  const { attendance } = await read(
    ...[...head, 'Til stede: Anna Holm (A), Bo Ek (A), Ida Lund (F), Per Dam (V), Eva Gram (C)', ...decided],
    'For stemte 3 (Anna Holm (A), Bo Ek (A), Ida Lund (F)). Imod stemte 2 (Per Dam (V), Eva Gram (C)).',
    'Forslaget faldt.',
  );
  expect(attendance.map(({ role }) => role)).toEqual(Array(5).fill('member'));
});

it('elects none of those who vote for choosing a thing', async () => {
  const { items } = await read(
    ...[...head, '**Punkt 7: Valg af belægning på Torvet**', '**Beslutning**'],
    'Et flertal bestående af Anna Holm, Bo Ek og Ida Lund stemte for at vælge granit.',
    ...['Per Dam og Eva Gram stemte imod.', 'Granit blev dermed valgt.'],
  );
  expect(items[0]?.decisions.map(({ outcome, elected }) => [outcome, elected])).toEqual([['adopted', undefined]]);
});

it.each([
  ['Der Ausschuss erteilt sein Einvernehmen zu der beantragten Befreiung.', 'eine Linde zu pflanzen', 'adopted'],
  ['Der Ausschuss stellt das Einvernehmen zum Umbau her.', 'eine Linde zu pflanzen', 'adopted'],
  ['Der Ausschuss hat die Scheune besichtigt.', 'den Umbau zu genehmigen', 'recommended'],
])('reads "%s" with the advice "%s" as %s', async (first, advice, outcome) => {
  const { items } = await read(
    ...['# Niederschrift über die Sitzung des Bauausschusses', 'Datum: 18.09.2025', 'Anwesend: Anna Holm, Bo Ek'],
    ...['**1 Umbau einer Scheune**', '**Beschluss:**', first, `Der Ausschuss empfiehlt, ${advice}.`],
    'Abstimmungsergebnis: Ja: 2 Nein: 0',
  );
  expect(items[0]?.decisions.map((each) => each.outcome)).toEqual([outcome]);
});

const council = ['# City of Elmford', 'Meeting Minutes', 'Monday, March 10, 2025', 'Present: Anna Holm, Bo Ek'];
const titles = ['Resolution awarding the contract for the pier.', 'Resolution setting the hours of the pool.'];

it('leaves a formula that names the consent agenda with each of its items', async () => {
  const formula = '> **This item was approved on the Consent Agenda.**';
  const rows = titles.flatMap((title, i) => [`| ${i + 1}. | RES 25-021${i} | ${title} |`, formula]);
  const { items } = await read(...council, '**__Consent Agenda__**', ...rows, '**__Adjournment__**');
  expect(items.map(({ decisions }) => decisions.length)).toEqual([0, 1, 1, 0]);
});

it('takes the label of a file number for no title', async () => {
  const rows = titles.flatMap((title, i) => [
    `**${i + 1}. File No.**`,
    `| 25011${i} | **${title}** |`,
    'It was adopted.',
  ]);
  const { items } = await read(...council, ...rows);
  expect(items.map(({ number, title }) => [number, title])).toEqual(titles.map((title, i) => [`${i + 1}`, title]));
});

it.each([
  ['Moved by: Councillor A. Quill', 'Seconded by: Councillor B. Marlow-Oakes'],
  ['Moved by Councillor Alma Quill', 'Seconded by Councillor Bruno Marlow'],
])('reads one vote and no operative text from "%s" above a long resolution', async (...movers) => {
  const { items } = await read(
    ...['# Regular Meeting of City Council', 'Minutes', 'Monday, February 5, 2024'],
    'Present: Mayor C. Tennant, Councillor A. Quill, Councillor B. Marlow-Oakes',
    ...['**1. Adoption of Minutes**', ...movers, 'Resolved that the minutes of January 22 be approved.', 'Carried'],
    ...['**2. Harbour Dredging**', 'The report of the Harbour Master was received by Council.', ...movers],
    'Resolved that the report of the Harbour Master dated February 5, 2024 concerning the dredging of the inner basin and the approach to the ferry landing be received and that the recommendation of the Harbour Committee to engage a surveyor for further soundings, within an upper limit of $41,300 (including the part of the sales tax that cannot be recovered), be approved on a single-source basis. The work will begin in May and continue for three years with the option to extend it by mutual consent.',
    'Carried',
  );
  const [decision] = items[1]?.decisions ?? [];
  expect(items[1]?.votes).toMatchObject([
    { id: decision?.votes[0], result: 'pass', mover: expect.stringContaining('Quill'), motion: null },
  ]);
  expect(decision?.operative).toBeUndefined();
});
