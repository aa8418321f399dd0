// Synthetic minutes whose labels put the edges of a decision elsewhere than the tagger does.
import type { GoldItem, GoldRecord } from '#schemas/learning/gold.ts';

/** The text of an item. `[…]` is a decision. */
export const conventions = {
  'a notice under the label': [
    '!Decision',
    '[The council approved the WORK of the THING in MONTH.]',
    'Members may call this in within five working days.',
  ],
  'a lead-in under the label': [
    '!Decision',
    'The chair put the question to the members present.',
    '[The council approved the WORK of the THING in MONTH.]',
  ],
  'one decision for each clause': [
    'RESOLVED:',
    '[(a) that the WORK of the THING be approved;]',
    '[(b) that the clerk order it in MONTH.]',
  ],
  'a result without its motion': ['NAME moved that the WORK of the THING be approved.', '[The motion was carried.]'],
  'a motion with its movers': [
    '[Moved by Councillor NAME',
    'Seconded by Councillor Reed',
    'That the WORK be approved.',
    'Carried]',
  ],
  'a recommendation that stands': [
    '!Recommendation',
    '[The WORK of the THING is carried out in MONTH.]',
    '!Finance',
    'The cost is within the budget.',
  ],
  'a resolution with its recitals': [
    '[WHEREAS the THING has been in use for many years; and',
    'WHEREAS NAME has obtained a price for its WORK;',
    'RESOLVED that the WORK be approved.]',
  ],
  'a label that names another body': [
    '!Decision of the Finance Committee, 4 February 2019',
    '[The WORK of the THING was approved.]',
  ],
};

const words = {
  THING: [
    'pier',
    'library',
    'footbridge',
    'town clock',
    'ferry',
    'market hall',
    'pavilion',
    'gate',
    'school',
    'depot',
    'kiosk',
  ],
  WORK: ['painting', 'repair', 'sale', 'lighting', 'inspection', 'cleaning', 'insurance'],
  MONTH: ['May', 'June', 'July', 'August', 'October'],
  NAME: ['Finch', 'Plum', 'Oakes'],
};

/** Pages of lines for `documentOf`. */
export function minutesWith(convention: readonly string[], meeting: number): { pages: string[][]; gold: GoldRecord } {
  const items = [1, 2, 3].map((number) => {
    const filled = (text: string) =>
      Object.entries(words).reduce(
        (own, [key, list]) => own.replaceAll(key, list[(3 * meeting + number) % list.length] ?? ''),
        text,
      );
    const [title, lines] = [filled('The THING'), ['The THING is in a poor state.', ...convention].map(filled)];
    const marked = lines.join(' ').matchAll(/\[(.*?)\]/g);
    const decisions = Array.from(marked, ([, text = '']) => ({ text, outcome: 'adopted' as const }));
    const gold: GoldItem = { number: `${number}`, title, level: 1, page: 1, public: null, caseNumber: null, decisions };
    return { lines: [`!${number}. ${title}`, ...lines.map((line) => line.replace(/[[\]]/g, ''))], gold };
  });
  const header = [
    '!Little Marsh Town Council',
    `Minutes of the meeting held on 4 March ${2020 + meeting}`,
    'Present: Ada Finch, Boris Plum, Cora Reed, Dan Oakes',
  ];
  return {
    pages: [[...header, ...items.flatMap(({ lines }) => lines)].flatMap((line) => [line, ''])],
    gold: {
      file: `marsh-${meeting}.pdf`,
      language: 'en',
      documentKind: 'minutes',
      items: items.map(({ gold }) => gold),
    },
  };
}
