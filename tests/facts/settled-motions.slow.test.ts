// The vote, the mover and the words of a decision are those of the motion that was settled.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Item, Vote } from '#schemas/record.ts';
import { documentOf } from '../extractors/typeset.ts';
import { casesIn } from './item-facts.ts';
import { rows, testFacts } from './table.ts';

const opening = [
  '!City of Port Alder',
  '!Regular Meeting of City Council: Minutes',
  'Monday, May 12, 2025',
  '',
  'Present: Mayor A. Ledyard, Councillor R. Tarbell, Councillor E. Crane,',
  'Councillor M. Voss, Councillor P. Nandy, Councillor C. Webb',
  '',
  '!1. Adoption of Minutes',
  '',
  'The clerk had sent the minutes of the last meeting to all members of Council, and',
  'nobody had found any errors in them.',
  '',
  'Moved by: Councillor R. Tarbell',
  'Seconded by: Councillor E. Crane',
  'Resolved that the minutes of April 28, 2025 be approved.',
  '',
  '!Carried',
  '',
  '!2. Library Roof',
  '',
];

/** The items from the second on. A form feed starts a page, and `>` sets a result in bold at the right margin. */
async function itemsOf(lines: readonly string[]): Promise<Item[]> {
  const set = lines.map((line) => (line.startsWith('>') ? `!${line.slice(1).padStart(81)}` : line));
  const pages = [...opening, ...set].join('\n').split('\f\n');
  return (await extractPages(documentOf(...pages.map((page) => page.split('\n'))))).record.items.slice(1);
}

const voteLine = ({ mover, counts: { yes, no } }: Vote): string =>
  [mover?.split(' ').at(-1), yes !== null && `${yes}-${no}`].filter(Boolean).join(' ');

async function settled(lines: readonly string[]): Promise<string[]> {
  return (await itemsOf(lines)).flatMap(({ number, decisions, votes }) => {
    const own = decisions.map(({ kind, outcome, votes: ids }) =>
      [number, kind, outcome, ...votes.filter(({ id }) => ids.includes(id)).map(voteLine)].join(' ').trim(),
    );
    return own.length > 0 ? own : [[number, ...votes.map(({ result }) => result)].join(' ')];
  });
}

async function quoted(lines: readonly string[]): Promise<string[]> {
  return (await itemsOf(lines)).flatMap(({ decisions }) => decisions.map(({ text }) => text.replaceAll(/\s/gu, ' ')));
}

const moved = (mover: string, seconder: string, ...words: string[]) => [
  `Moved by: Councillor ${mover}`,
  `Seconded by: Councillor ${seconder}`,
  ...words,
  '',
];
const roof = moved('M. Voss', 'P. Nandy', 'Resolved that the library roof be repaired this summer.');
const slate = moved('C. Webb', 'E. Crane', 'Resolved that the motion be amended by adding the words "in slate".');
const spoken = ['Voss moved to repair the library roof, seconded by Nandy.', ''];
const amended = ['Webb moved to amend the motion to use slate, seconded by Crane.', ''];
const both = ['2 business adopted-amended Voss 4-2', '2 step adopted Webb'];

/** A case whose only decision is the sentence that these lines print. */
const whole = (lines: string[], result: string): [string[], string[]] => [
  [...(result === '!Carried' ? moved('M. Voss', 'P. Nandy', ...lines) : [...lines, '']), result],
  [lines.join(' ').replaceAll(/ +/gu, ' ')],
];

testFacts([
  ...casesIn('sides'),
  ...rows('A vote on the motion as amended', settled, [
    [[...spoken, ...amended, 'The amendment carried.', '', 'The motion as amended carried 4-2.'], both],
    [[...spoken, ...amended, 'Motion carried.', '', 'Vote on the motion as amended: 4-2. Carried.'], both],
    [[...spoken, ...amended, 'Amendment carried. The motion, as amended, passed 4-2.'], both],
    [[...spoken, ...amended, 'Motion carried.', '', 'Motion passed as amended, 4-2.'], both],
    [
      [...spoken, ...amended, 'The motion as amended carried 4-2.'],
      ['2 business adopted-amended Voss 4-2', '2 step adopted'],
    ],
    [
      [...spoken, ...amended, 'Motion carried as amended 4-2.'],
      ['2 business adopted-amended Voss 4-2', '2 step adopted'],
    ],
    [
      [
        ...roof,
        'Amendment:',
        ...slate,
        '!Carried',
        '',
        'Motion as Amended',
        '',
        'For: 4',
        'Against: 2',
        '',
        '!Carried',
      ],
      both,
    ],
    [[...roof, 'For: 4', 'Against: 2', '', '!Carried as Amended', '', 'Amendment:', ...slate, '!Carried'], both],
    [[...roof, 'Amendment:', ...slate, '!Carried', '', '!Carried as Amended (4 to 2)'], both],
    [
      [
        ...roof,
        'Amendment:',
        ...slate,
        '!Carried',
        '',
        'Motion as amended:',
        ...moved('M. Voss', 'P. Nandy', 'Resolved that the library roof be repaired this summer in slate.'),
        'For: 4',
        'Against: 2',
        '',
        '!Carried',
      ],
      ['2 step adopted Webb', '2 business adopted-amended Voss 4-2'],
    ],
    [
      [
        ...spoken,
        ...amended,
        'The amendment carried.',
        '',
        'Voss moved to approve the motion as amended, seconded by Nandy. Motion carried 4-2.',
      ],
      ['2 step adopted Webb', '2 business adopted-amended Voss 4-2'],
    ],
  ]),
  ...rows('The mover of a failed motion', settled, [
    [
      [...roof, '!Defeated', '', ...moved('C. Webb', 'E. Crane', 'Resolved that the library be sold.'), '!Carried'],
      ['2 business rejected Voss', '2 business adopted Webb'],
    ],
    [
      [...roof, '!Defeated', ...moved('C. Webb', 'E. Crane', 'Resolved that the library be sold.'), '!Carried'],
      ['2 business rejected Voss', '2 business adopted Webb'],
    ],
    [
      [...roof, '>Defeated', '\f', ...moved('C. Webb', 'E. Crane', 'Resolved that the library be sold.'), '>Carried'],
      ['2 business rejected Voss', '2 business adopted Webb'],
    ],
    [
      [
        'Voss moved to repair the roof. Motion failed for lack of a second. Webb moved to',
        'sell the library, seconded by Crane. Motion carried 4-2.',
      ],
      ['2 business rejected', '2 business adopted Webb 4-2'],
    ],
    [
      [
        'Motion by Voss to repair the roof. Second by Nandy. Motion failed 2-4. Motion by',
        'Webb to sell the library. Second by Crane. Motion carried 4-2.',
      ],
      ['2 business rejected Voss 2-4', '2 business adopted Webb 4-2'],
    ],
    [
      [
        'A motion to repair the roof failed 2-4. Webb moved to sell the library, seconded',
        'by Crane. Motion carried 4-2.',
      ],
      ['2 business rejected 2-4', '2 business adopted Webb 4-2'],
    ],
    [
      [
        'A motion was made to repair the roof. The motion failed 2-4.',
        '',
        ...moved('C. Webb', 'E. Crane', 'Resolved that the library be sold.'),
        '!Carried',
      ],
      ['2 business rejected 2-4', '2 business adopted Webb'],
    ],
    [
      [
        'Resolved that the library roof be repaired this summer.',
        '',
        '!Defeated',
        '',
        ...moved('C. Webb', 'E. Crane', 'Resolved that the library be sold.'),
        '!Carried',
      ],
      ['2 business rejected', '2 business adopted Webb'],
    ],
    [
      [
        'Motion by Voss to repair the roof. Motion failed, no second.',
        'Motion by Webb, second by Crane, to sell the library. Motion carried 4-2.',
      ],
      ['2 business rejected', '2 business adopted Webb 4-2'],
    ],
  ]),
  ...rows('A result at a page break', settled, [
    [
      [...roof, '>Carried', '\f', '!3. Question Period', '', 'There were no questions from the public.'],
      ['2 business adopted Voss', '3'],
    ],
    [
      [...roof, '>Carried', '\f', '!2.1 Question Period', '', 'There were no questions from the public.'],
      ['2 business adopted Voss', '2.1'],
    ],
    [
      [...roof, '\f', '>Carried', '', '!3. Question Period', '', 'There were no questions from the public.'],
      ['2 business adopted Voss', '3'],
    ],
  ]),
  ...rows('A decision is a whole sentence', quoted, [
    whole(['Motion by Voss to repair the roof, Second by', 'Councillor Nandy.'], 'Motion carried 4-2.'),
    whole(
      ['Voss moved to give the repair of the library roof to', 'Harbour Builders for $9,000.'],
      'Motion carried 4-2.',
    ),
    whole(
      ['Voss moved to give the repair of the library roof to Harbour', 'Builders of Port Alder.'],
      'Motion carried 4-2.',
    ),
    whole(
      [
        'Resolved that the repair of the library roof be given to the builders whom the',
        'City         and           PUC            have          chosen',
        'together, and that it be done this summer.',
      ],
      '!Carried',
    ),
    whole(
      [
        'Resolved that the repair be given       to the builders whom the City and',
        'the library board have chosen       together, for a price of $9,000,',
        'and that it be done this summer.',
      ],
      '!Carried',
    ),
    whole(
      [
        'Resolved that the repair of the library roof be given this summer to the firm of',
        'Holm and Sons, for the price of            $9,000 plus           HST',
        'as quoted, and that it be done this summer.',
      ],
      '!Carried',
    ),
  ]),
]);
