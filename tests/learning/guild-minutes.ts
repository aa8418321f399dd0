// Synthetic minutes with gold, in a template whose headings, labels, tallies and outcome words the rules do not know.
import type { GoldItem, GoldRecord } from '#schemas/learning/gold.ts';

const firstNames = ['Alma', 'Bruno', 'Cora', 'Dexter', 'Edith', 'Felix', 'Greta', 'Hugo', 'Ida', 'Jasper', 'Kitty'];
const surnames = [
  'Quill',
  'Marlow',
  'Tennant',
  'Oakes',
  'Pryor',
  'Voss',
  'Winslow',
  'Yardley',
  'Ashby',
  'Cole',
  'Dunn',
];
const things = ['pier', 'crane', 'slipway', 'beacon', 'ferry', 'shed', 'buoy', 'gate', 'pontoon', 'winch', 'kiosk'];
const works = ['Painting', 'Repair', 'Sale', 'Lighting', 'Inspection', 'Cleaning', 'Insurance'];
const months = ['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September'];

const pick = (list: readonly string[], index: number): string => list[index % list.length] ?? '';

function item(meeting: number, index: number, people: readonly string[]): { lines: string[]; gold: GoldItem } {
  const n = 5 * meeting + index;
  const [thing, work] = [pick(things, n), pick(works, n)];
  const lost = n % 3 === 0;
  const [yes, no, abstain] = lost ? [1 + (n % 2), 6 + (n % 4), 0] : [5 + (n % 5), 2 + (n % 3), n % 2];
  const [mover, seconder] = [pick(people, n), pick(people, n + 1)];
  const text = `${work} of the ${thing} in ${pick(months, n)}. ${lost ? 'Red' : 'Green'} light.`;
  const papers = n % 2 === 0 ? [`Drawing of the ${thing}`, `${work} estimate`] : [];
  const title = `${work} of the ${pick(['north', 'old', 'outer'], n)} ${thing}`;
  return {
    lines: [
      `>> ${title}`,
      `The wardens have been to see the ${thing} and it is in a poor state.`,
      '!1. Cost',
      `It is about ${n + 3}00 pounds, and that is more than it was last year.`,
      '!2. Timing',
      'The work is to be done when the tide is low.',
      `Upshot: ${text}`,
      `Pebbles ${no} black, ${yes} white, ${abstain} grey; voiced ${mover}; echoed ${seconder}`,
      ...(papers.length > 0 ? ['In the satchel:', ...papers.map((name) => `- ${name}`)] : []),
    ],
    gold: {
      number: null,
      title,
      level: 1,
      page: 1 + Math.ceil(index / 2),
      public: null,
      caseNumber: null,
      decisions: [{ text, outcome: lost ? 'rejected' : 'adopted' }],
      votes: [{ counts: { yes, no, abstain }, result: lost ? 'fail' : 'pass', mover, seconder, ballots: [] }],
      attachments: papers.map((name) => ({ name, reference: null, public: null })),
    },
  };
}

/** Pages of lines for `documentOf`. Meetings 0 to 8 differ in date, people, items and votes. */
export function guildMinutes(meeting: number): { pages: string[][]; gold: GoldRecord } {
  const people = [0, 1, 2, 3, 4].map((i) => `${pick(firstNames, 2 * meeting + i)} ${pick(surnames, 2 * meeting + i)}`);
  const [away = '', ...present] = people;
  const items = [0, 1, 2, 3, 4].map((index) => item(meeting, index, present));
  const header = [
    'Saltmere Quayfolk',
    'Minutes of the Wardmote',
    `Date: 28 ${pick(months, meeting)} 2021`,
    `Gathered: ${11 + meeting} ${pick(months, meeting)} 2021`,
    `On deck: ${present.join(', ')}`,
    `Ashore: ${away}`,
  ];
  const pages = [1, 2, 3].map((page) => [
    ...(page === 1 ? header : []),
    ...items.filter(({ gold }) => gold.page === page).flatMap(({ lines }) => lines),
  ]);
  return {
    pages: pages.map((lines, page) => [...Array(3 * page + 4).fill(''), ...lines.flatMap((line) => [line, ''])]),
    gold: {
      file: `guild-${meeting}.pdf`,
      language: 'en',
      documentKind: 'minutes',
      meeting: { organization: 'Saltmere Quayfolk', body: 'Wardmote', date: `2021-0${meeting + 1}-${11 + meeting}` },
      attendance: [...present, away].map((name) => ({
        name,
        status: name === away ? 'excused' : 'present',
        role: 'member',
      })),
      items: items.map(({ gold }) => gold),
      attachments: [],
    },
  };
}
