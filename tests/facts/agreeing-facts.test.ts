// Facts that check each other: what has one possible reading is corrected, and the rest is marked.
import { uncertainFacts } from '#catalogue/uncertainty.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes } from './item-minutes.ts';
import { asAttendance, belowHeader, reader } from './minutes-frames.ts';
import { readPlaced } from './placed-minutes.ts';
import { rows, testFacts } from './table.ts';

const five = 'Anna Holm, Peter Lund, Ida Berg, Bo Ek, Eva Dahl';
const reading =
  (facts: (record: MinutesRecord) => unknown[], present = five, code: Code = 'en', metBy?: string) =>
  async (text: string) =>
    facts((await extractPages(itemMinutes(code, text, { present, metBy }))).record).join(' | ');

const votesOf = ({ items }: MinutesRecord) => items.flatMap(({ votes }) => votes);
const decisionsOf = ({ items }: MinutesRecord) => items.flatMap(({ decisions }) => decisions);

/** "3-2 -Bo Ek -Eva Dahl": the counts, those not in favour, and the mark. */
const tallies = (record: MinutesRecord) =>
  votesOf(record).map(({ counts, ballots, reconciliation }) =>
    [
      `${counts.yes ?? '?'}-${counts.no ?? '?'}`,
      ...ballots.flatMap(({ option, name }) => (option === 'yes' ? [] : `${option === 'no' ? '-' : '='}${name}`)),
      ...(reconciliation.status === 'mismatch' ? ['marked'] : []),
    ].join(' '),
  );
const supporters = (record: MinutesRecord) =>
  votesOf(record).flatMap(({ ballots }) =>
    ballots.flatMap(({ option, person }) => (option === 'yes' ? `${person}` : [])),
  );
const people = ({ attendance }: MinutesRecord) =>
  attendance.map(({ name, status, role }) => `${name.split(' ').at(-1)} ${status === 'present' ? role : status}`);
const last = (record: MinutesRecord) => [record.attendance.length, people(record).at(-1)];

const moved = 'Motion by Lund, seconded by Berg, to sell the ferry.';
const ayes = 'Ayes: Anna Holm, Peter Lund, Ida Berg, Bo Ek';
const four = 'Anna Holm, Peter Lund, Ida Berg, Bo Ek';

testFacts([
  ...rows('the named voters fill the count', reading(tallies), [
    [`${moved} Carried 3-2-0 with Dr. Bo Ek - Ward 1, and Eva Dahl - Ward 2 voting no.`, '3-2 -Bo Ek -Eva Dahl'],
    [
      `${moved} The motion carried, Mayor broke the tie 3-2-0 with Bo Ek - Ward 1, and Eva Dahl - Ward 4 voting no.`,
      '3-2 -Bo Ek -Eva Dahl',
    ],
    [`${moved} Motion carried 3-2 with Ek voting no and Dahl absent.`, '3-2 -Ek marked'],
    [`${moved} Motion carried 3-2 after Dahl had spoken, with Ek voting no.`, '3-2 -Ek marked'],
    [`${moved} Vote: Holm, Lund, Berg and Ek ayes, and Dahl abstain.`, '4-? =Dahl'],
  ]),
  ...rows('an answer on the next line', reading(supporters), [
    [
      `${moved} Roll call vote:\nHolm aye, Lund aye, Berg aye, Ek aye, and Dahl\naye. Five ayes no nays.`,
      'p1 | p2 | p3 | p4 | p5',
    ],
  ]),
  [
    'the next paragraph opens with a name',
    async () => {
      const names = ['Peter Winter', 'Maria Brandt', 'Oskar Lind', 'Ida Holm'].map((name) => `@245 ${name}`);
      const vote = ['@170 Vote: Ayes:|@245 Karen Skov', ...names].join('\n');
      const next = '@95 Martin Escher, City Manager, told the Council that a survey about\nthe pool will be sent out.';
      const motion = 'Winter moved, Brandt seconded, to award the bid for the shed.';
      const { record } = await readPlaced('en', `#2. Shed\n${motion}\n${vote}\n\n${next}`);
      return [...tallies(record), ...supporters(record)];
    },
    ['5-?', 'p1', 'p2', 'p3', 'p4', 'p5'],
  ],
  ...rows(
    'a vote without opponents',
    reading((record) => decisionsOf(record).flatMap(({ dissent }) => dissent.map(({ person }) => person))),
    [
      ['EK: I move to approve the lease.\nMAYOR HOLM: Opposed, nay. That passes.\nThe motion carried 5-0-0.', ''],
      [`${moved} Motion carried 4-1, Ek opposed.`, 'Ek'],
    ],
  ),
  ...rows('a member who votes is present', reading(last, four), [
    [`Eva Dahl joined the meeting.\n${moved}\n${ayes}, Eva Dahl`, '5 | Dahl partial'],
    [`${moved}\n${ayes}, Eva Dahl`, '5 | Dahl member'],
    [`${moved}\nAyes: Anna Holm, Peter Lund, Ida Berg, Eva Dahl`, '4 | Ek member'],
    [`${moved}\nAyes: Holm, Lund, Berg, Ek, Bergh`, '4 | Ek member'],
  ]),
  ...rows('staff who vote', reading(last, `${four}\nStaff: Eva Dahl`), [
    [`${moved}\n${ayes}, Eva Dahl\nCarried 5-0.`, '5 | Dahl member'],
    [`${moved}\n${ayes}\nCarried 4-0.`, '5 | Dahl staff'],
  ]),
  ...rows(
    'someone who comes back twice was there before',
    reading(({ items }) => items.map(({ presentIds }) => presentIds?.includes('p4'))),
    [
      [
        '!3. Ferry\nBo Ek returned to the room.\n!4. Crane\nBo Ek returned to the room.',
        'true | true | true | true | true',
      ],
    ],
  ),
  ...rows('what cannot be right is marked', reading(tallies, `${five}. Absent: Carl Friis`), [
    [`${moved} Motion carried 5-0.`, '5-0'],
    [`${moved} Motion carried 6-0.`, '6-0 marked'],
    [`${moved} Motion carried. For: 0.`, '0-? marked'],
    [`${moved}\nAyes: Holm, Lund, Berg, Friis`, '4-? marked'],
    ['Motion by Friis, seconded by Berg, to sell the ferry. Motion carried 5-0.', '5-0 marked'],
  ]),
  ...rows(
    'an outcome against its vote',
    reading((record) => decisionsOf(record).map(({ id }) => uncertainFacts(record).has(id))),
    [['The vote of 4-1 rejected the application.', 'true']],
  ),
  ...rows('only the votes against are printed', reading(tallies), [[`${moved} Carried. Against: 1.`, '?-1']]),
  ...rows('a general meeting', reading(tallies, five, 'en', 'Annual General Meeting'), [
    [`${moved} Motion carried 41-2.`, '41-2'],
  ]),
  ...rows('proxies vote', reading(tallies, `${five}\nPouvoirs : Carl Friis à Anna Holm`, 'fr'), [
    ['Le conseil approuve la vente.\nPour : 5\nContre : 1 (Carl Friis)', '5-1 -Carl Friis'],
  ]),
  ...rows(
    'an amendment to strike',
    reading((record) => decisionsOf(record).map(({ outcome }) => outcome)),
    [
      [
        'Lund moved to adopt the programme, seconded by Berg.\nEk moved to amend the motion to strike the raffle, seconded by Dahl. The amendment carried 3-2.\nThe motion as amended carried 5-0.',
        'adopted-amended | adopted',
      ],
    ],
  ),
  ...rows<string>(
    'two attendees before a motion',
    async (text) => {
      const { record } = await readPlaced('en', `#2. Lease\nThe clerk answered a question.\n\n${text}\n\n#3. Other`);
      return [record.items.length, ...votesOf(record).flatMap(({ mover, seconder }) => [mover, seconder])];
    },
    ['#Motion 2:', '#Motion 2.'].map((label) => [
      `${label}|@130 #Ida Holm - Ward 3/Oskar Lind - Ward 1:|@400 Approve the\n@130 lease. The motion carried 5-0-0.`,
      [3, 'Ida Holm', 'Oskar Lind'],
    ]),
  ),
  ...rows(
    'a label of absence',
    reader('en', asAttendance, (record) => people(record).slice(-2)),
    [
      [
        '!Governing Body Present:\nAnna Holm - Ward 1\nIda Berg - Ward 3\n\n!Governing Body Absent:\nBo Ek - Ward 2\nPeter Lund- Ward 4',
        ['Ek absent', 'Lund absent'],
      ],
    ],
  ),
  ...rows(
    'en, not held',
    reader('en', belowHeader, ({ documentKind }) => documentKind),
    [
      ['{present}\n\nThe meeting was cancelled due to snow.\n\n{items}', 'other'],
      ['{present}\n\nThe meeting with the county was cancelled.\n\n{items}', 'minutes'],
    ],
  ),
  ...rows(
    'da, not held',
    reader('da', belowHeader, ({ documentKind }) => documentKind),
    [
      ['{present}\n\nMødet er aflyst.\n\n!1. {topic}\n\n!2. Eventuelt', 'other'],
      [
        'Afbud: Karen Skov, Peter Winter\n\nMødet blev aflyst på grund af sygdom.\n\n!1. {topic}\n\n!2. Eventuelt',
        'other',
      ],
      [
        '{present}\n\n!1. {topic}\n!Beslutning\nMødet er aflyst.\n\n!2. Broen\n…\n!Beslutning\nMødet er aflyst.',
        'other',
      ],
      ['{present}\n\nBorgermødet er aflyst.\n\n!1. {topic}\n…\n\n!2. Broen\n…', 'minutes'],
      ['{present}\n\n!1. Borgermøde\nMødet er aflyst.\n\n!2. Broen\n…', 'minutes'],
      ['{present}\n\n!1. Borgermøde\n!Beslutning\nMødet er aflyst.\n\n!2. Broen\n…\n!Beslutning\nGodkendt.', 'minutes'],
    ],
  ),
]);
