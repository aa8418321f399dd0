// Facts that contradict each other: the list of attendance and a sentence, and a count and its names.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes } from './item-minutes.ts';
import { rows, testFacts } from './table.ts';

const five = 'Anna Holm, Peter Lund, Ida Berg, Bo Ek, Eva Dahl';
const reading =
  (facts: (record: MinutesRecord) => unknown[], code: Code = 'en', present = five) =>
  async (text: string) =>
    facts((await extractPages(itemMinutes(code, text, { present }))).record).join(' | ');

const warnings = ({ issues }: MinutesRecord) =>
  issues.filter(({ code }) => /CONTRADICT|MISMATCH|NOT_PRESENT/u.test(code)).map(({ message }) => message);
const absent = ({ attendance }: MinutesRecord) =>
  attendance.flatMap(({ name, status }) => (status === 'present' ? [] : name));
const counts = (record: MinutesRecord) => [
  ...record.items.flatMap(({ votes }) =>
    votes.map(({ counts: { yes, no }, result }) => `${yes ?? '?'} ${no ?? '?'} ${result}`),
  ),
  ...warnings(record).map(() => 'to check'),
];
const sums = ({ items }: MinutesRecord) =>
  items
    .flatMap(({ decisions }) => decisions.flatMap(({ amounts }) => amounts))
    .flatMap(({ value, kind, confidence = 1 }) =>
      kind === 'expenditure' ? value : confidence < 0.7 ? `${value}?` : [],
    );

const moved = 'Motion by Lund, seconded by Berg, to sell the ferry.';
const buying = (rest: string) =>
  `Motion by Lund, seconded by Berg, to purchase a loader for $91,500${rest}. Motion carried 5-0.`;

testFacts([
  ...rows('the list outweighs a sentence', reading(absent), [
    ['An owner asked about the newsletter. Ida apologizes as she has been lax.', ''],
    ['Peter Lund apologised, as the report is not ready.', ''],
    ['Eva Dahl was absent when the roofer called.', ''],
    ['Bo sends his apologies to the neighbours.', ''],
  ]),
  ...rows('the list outweighs a Danish sentence', reading(absent, 'da'), [
    ['Ida Berg har meldt afbud til festen.', ''],
  ]),
  ...rows('the list outweighs a German sentence', reading(absent, 'de'), [
    ['Ida Berg entschuldigt sich, der Bericht fehlt noch.', ''],
  ]),
  ...rows(
    'a speaker',
    reading((record) => [...absent(record), ...warnings(record)], 'en', `${five}. Absent: Carl Friis`),
    [
      ['MAYOR HOLM: Councilmember Friis is absent this evening.', 'Carl Friis'],
      ['Anna Holm: Mr. Friis is excused.', 'Carl Friis'],
    ],
  ),
  ...rows('an absentee who acts', reading(warnings, 'en', `${five}. Absent: Carl Friis`), [
    [
      'Motion by Friis, seconded by Berg, to sell the ferry. Motion carried.',
      'Carl Friis moves a motion, but is listed as absent.',
    ],
    [
      'Motion by Berg, seconded by Friis, to sell the ferry. Motion carried.',
      'Carl Friis seconds a motion, but is listed as absent.',
    ],
    ['The meeting was called to order by Carl Friis.', 'Carl Friis presides, but is listed as absent.'],
    ['In the absence of Carl Friis, Anna Holm called the meeting to order.', ''],
    [`${moved} Motion carried.`, ''],
  ]),
  ...rows('a count and its names', reading(counts), [
    [`${moved}\nVote: Holm aye, Lund aye, Berg aye, Ek aye, Dahl aye.`, '5 ? pass'],
    [`${moved}\nVote: Holm aye, Lund\naye, Berg aye, Ek aye, Dahl aye.`, '? ? pass | to check'],
    [`${moved}\nVote: Holm aye, Lund aye, Berg aye, Ek aye, Dahl\naye.`, '? ? pass | to check'],
    [`${moved}\nVote: Holm aye, Lund aye, Berg aye, Ek aye. Dahl had left.`, '4 ? pass'],
    [`${moved} The motion carried, Mayor broke the tie 3-2-0 with Bo Ek and Eva Dahl voting no.`, '3 2 pass'],
    [`${moved} The motion passed after a long debate (4-1), with Bo Ek voting no.`, '4 1 pass'],
    [`${moved} The motion carried as Resolution 24-1 with Bo Ek voting no.`, '? 1 pass'],
  ]),
  ...rows('the sums of a sentence', reading(sums), [
    [buying(''), '91500'],
    [buying(' and a trailer for $22,000'), '91500 | 22000'],
    [buying(' with a trade-in of $22,000'), '91500? | 22000?'],
    [buying(', less $22,000 for the old one'), '91500 | 22000?'],
    ['Motion by Lund to award the paving to Elm Paving for $ 58, 720.00. Motion carried.', '58720'],
    ['Motion by Lund to award the paving to Elm Paving. At $158 ,720.00. Second by Berg. Motion carried.', '158720?'],
    [
      'Motion by Lund to approve the Industrial Revenue Bonds in the\nprincipal amount not to exceed $42,000,000. Motion carried.',
      '42000000?',
    ],
  ]),
]);
