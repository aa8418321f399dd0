// Counts that are large, that are page numbers, or that cannot fit the meeting.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { emptyInfo } from '../empty-record.ts';
import { type Lines, pageOf } from '../extractors/layout/placed.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes, type Setting } from './item-minutes.ts';
import { rows, testFacts } from './table.ts';

async function votesOf(document: ReadDocument) {
  const { record } = await extractPages(document);
  const votes = record.items.flatMap((item) => item.votes).filter(({ counts }) => (counts.yes ?? counts.no) !== null);
  const warnings = record.issues.flatMap(({ code }) => (code === 'VOTE_TALLY_MISMATCH' ? 'to check' : []));
  const printed = votes.map(({ counts, result, ballots }) =>
    [counts.yes, counts.no, result, ...ballots.flatMap(({ option, name }) => (option === 'no' ? name : []))]
      .map((value) => value ?? '?')
      .join(' '),
  );
  return [...printed, ...warnings].join(' | ');
}

const inItem = (code: Code, setting?: Setting) => (text: string) => votesOf(itemMinutes(code, text, setting));
const paged = (...pages: Lines[]) =>
  votesOf({ info: emptyInfo(pages.length), pages: pages.map((lines, i) => pageOf(lines, i + 1)) });
const present = 'Anna Holm, Peter Lund, Ida Berg, Bo Ek, Eva Dahl, Carl Friis, Lis Krog';
const sale = 'It was resolved that the ferry be sold.\n';
const moved = 'Motion by Lund, seconded by Berg, to sell the ferry.\n';
const opening: Lines = [
  { text: 'Minutes of the meeting of the Harbour Board', y: 90, bold: true },
  'Held on 9 March 2021',
  'Present: Anna Holm, Peter Lund, Ida Berg, Bo Ek',
  { text: '1. Minutes', y: 150, bold: true },
  'It was resolved that the minutes of the last meeting be approved.',
];
const item = (number: number, title: string): Lines => [
  { text: `${number}. ${title}`, y: 300, bold: true },
  `It was resolved that the ${title.toLowerCase()} be repaired in the spring.`,
];
const footer = (page: number): Lines => [
  { text: 'Harbour Board', y: 790 },
  { text: `${page} / 3`, x: 500, y: 790 },
];
const threePages = (below: Lines) =>
  paged(
    [...opening, ...item(2, 'Quay'), ...below],
    [...item(3, 'Crane'), ...footer(2)],
    [...item(4, 'Slipway'), ...footer(3)],
  );
const roll = (number: string, title: string) =>
  paged([
    ...opening,
    { text: number, x: 10, y: 200, bold: true },
    { text: title, x: number.length > 2 ? 110 : 50, y: 200, bold: true },
    ...[
      { text: 'Moved by Anna Holm, seconded by Bo Ek, that the staff report on the cost of a ferry' },
      { text: 'that runs through the whole year.' },
    ].map((line) => ({ ...line, x: number.length > 2 ? 110 : 50 })),
    { text: 'For', x: 260, y: 240, bold: true },
    { text: 'Against', x: 330, y: 240, bold: true },
    ...['Anna Holm', 'Peter Lund', 'Ida Berg', 'Bo Ek'].flatMap((text, i) => [
      { text, x: number.length > 2 ? 110 : 50, y: 254 + 14 * i },
      { text: 'X', x: i === 2 ? 345 : 265, y: 254 + 14 * i },
    ]),
    { text: 'Carried', x: 420, y: 312, bold: true },
    { text: '3. Adjournment', y: 350, bold: true },
    'The meeting ended at 7:15 p.m.',
  ]);

testFacts([
  ...rows('thousands', inItem('en'), [
    [`${sale}Votes for: 4,512. Votes against: 345. Abstentions: 0.`, '4512 345 pass'],
    [`${sale}For: 1,204,512\nAgainst: 34,500`, '1204512 34500 pass'],
    [`${sale}For: 25000\nAgainst: 345`, '25000 345 pass'],
    [`${sale}Aye: Holm, Lund, Berg\n250390      Sale of the crane`, '3 ? pass'],
    [`${sale}For 4,512, against 345.`, '4512 345 pass'],
    [`${sale}The motion was carried by 25,512 votes to 345.`, '25512 345 pass'],
    [`${sale}The motion carried 1,204-912.`, '1204 912 pass'],
    [`${sale}The motion failed 912-1,204.`, '912 1204 fail'],
    [`${sale}For 4, against 3.`, '4 3 pass'],
    [`${sale}For         Against     Abstain\n4,512       345         12`, '4512 345 pass'],
  ]),
  ...rows('thousands', inItem('de'), [
    ["Der Verkauf wird beschlossen.\nJa: 4'512\nNein: 345", '4512 345 pass'],
    ['Der Verkauf wird mit 4’512 Ja-Stimmen gegen 345 Nein-Stimmen beschlossen.', '4512 345 pass'],
    ['Der Verkauf wird beschlossen.\nJa-Stimmen: 104.512\nNein-Stimmen: 1.345', '104512 1345 pass'],
  ]),
  ...rows('thousands', inItem('fr'), [
    ['La vente est approuvée.\nPour : 4\u202F512\nContre : 345', '4512 345 pass'],
    ['Le conseil décide à l’unanimité de retenir le 4 mai 2021 pour inaugurer le quai.', ''],
    ['La vente est approuvée par 104 512 voix pour et 345 voix contre.', '104512 345 pass'],
  ]),
  ...rows('an answer with its subject', inItem('da'), [
    ['Der blev stemt om salget.\nJa til salg af færgen: 10 / Nej til salg af færgen: 20', '10 20 fail'],
    ['Der blev stemt om salget.\nJa til forslag 2: 10\nNej til forslag 2: 20', '10 20 fail'],
    ['Havnefogeden har sagt ja til følgende: 3 nye bænke.', ''],
  ]),
  ...rows('an answer with its subject', inItem('de'), [
    ['Abstimmung:\nJa zum Verkauf: 12 Stimmen\nNein zum Verkauf: 3 Stimmen', '12 3 pass'],
  ]),
  ...rows('a vote with its subject', inItem('en', { present }), [
    [`${moved}Vote on the motion: 1-4.`, '1 4 fail'],
    [`${moved}Vote on Ordinance 24-07: 4-1-1`, '4 1 pass'],
    [`${moved}Vote on Ordinance: 24-07`, ''],
    [`${sale}Voting on items: 4-6.`, ''],
    [`${moved}All voted aye on Ordinance 24-31.`, ''],
  ]),
  ...rows('a table by party without a head for the parties', inItem('de'), [
    [
      'Beschluss: Die Halle wird saniert.\n~             Ja          Nein        Enthaltung\nCSU           0           2           0\nSPD           3           0           0',
      '3 2 pass',
    ],
  ]),
  ...rows('a table with a row label', inItem('en'), [
    [
      `${sale}~             For         Against     Withheld\nVotes         1,204       9,345       120`,
      '1204 9345 fail',
    ],
  ]),
  [
    'figures that are not read as a tally adopt nothing',
    async () => {
      const { items, issues } = (await extractPages(itemMinutes('en', `${moved}Vote: 1/4`, { present }))).record;
      const { decisions = [], votes = [] } = items[1] ?? {};
      return [decisions[0]?.outcome, votes[0]?.result, issues.some(({ code }) => code === 'VOTE_TALLY_MISMATCH')];
    },
    ['unknown', null, true],
  ],
  ...rows<[Code, string]>(
    'a tally that does not fit gives no outcome',
    async ([code, text]) => {
      const { items } = (await extractPages(itemMinutes(code, text, { present }))).record;
      return items[1]?.decisions.map(({ outcome }) => outcome);
    },
    [
      [
        ['no', 'Forslaget om å selge hallen ble tatt opp til votering.\nFor: 14 stemmer. Mot: 31 stemmer.'],
        ['unknown'],
      ],
      [['da', 'Forslaget om at sælge hallen blev sat til afstemning.\nFor: 14. Imod: 31.'], ['unknown']],
      [['en', 'That the hall be sold.\nFor: 14. Against: 31.'], ['unknown']],
      [['de', 'Die Halle wird verkauft.\nJa: 14, Nein: 31'], ['unknown']],
    ],
  ),
  ...rows('a council of seven', inItem('en', { present }), [
    [`${sale}For: 2. Against: 41.`, '2 41 ? | to check'],
    [`${sale}For: 1. Against: 12.`, '1 12 ? | to check'],
    [`${sale}For: 41. Against: 2. Motion carried.`, '41 2 pass | to check'],
    [`${sale}For: 2. Against: 5.`, '2 5 fail'],
    [`${sale}For: 3. Against: 6.`, '3 6 fail'],
    [`${sale}The postal ballot was counted.\nFor: 20. Against: 410.`, '20 410 fail'],
  ]),
  ...rows('a general meeting', inItem('en', { present, metBy: 'Annual General Meeting' }), [
    [`${sale}For: 20. Against: 410.`, '20 410 fail'],
  ]),
  ...rows('members without names', inItem('en', { present: `${present} and 40 members` }), [
    [`${sale}For: 2. Against: 41.`, '2 41 fail'],
    [`${sale}For: 2. Against: 410.`, '2 410 ? | to check'],
  ]),
  ['a footer above a stray mark', () => threePages([...footer(1), { text: '.', y: 805 }]), ''],
  ['a footer above a file code', () => threePages([...footer(1), { text: 'DMS 44-A', y: 805 }]), ''],
  ['a page number directly below the text', () => threePages([{ text: '1 / 3', x: 400 }]), ''],
  ['a vote like the page number', () => threePages([{ text: '1 / 3', x: 400 }, ...footer(1)]), '1 3 fail'],
  ['marks below a title that begins with a year', () => roll('2.', '2025 Winter Ferry'), '3 1 pass Ida Berg'],
  ['marks below a title that begins with a number', () => roll('2.', '14 Quay Street'), '3 1 pass Ida Berg'],
  ['marks beside a column of file numbers', () => roll('24-0112', 'Winter Ferry'), '3 1 pass Ida Berg'],
]);
