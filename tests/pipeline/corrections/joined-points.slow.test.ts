// A reviewer marks one point of a joined decision as a decision of its own.
import { expect, it } from 'vitest';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractPages, segmentPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { itemMinutes } from '../../facts/item-minutes.ts';

const bridge = 'at der bevilges 40.000 kr. til broen';
const recommendation = `!Indstilling\nForvaltningen indstiller,\n1. at planen for havnen godkendes\n2. ${bridge}\n3. at der bevilges 9.000 kr. til vejen`;
const joined = 'Ad 1. Godkendt.\nAd 2. Godkendt.\nAd 3. Godkendt.';

const mark = (quote: string, values?: { outcome: 'rejected' }): Edit => ({
  op: 'add',
  role: 'decision',
  selection: { quote },
  values,
});

/** `decision` may be a whole item, from its first label on. Each edit is a correction of its own, made on the record that the earlier ones gave. */
async function decisionsAfter(decision: string, ...edits: Edit[]) {
  const pages = itemMinutes('da', decision.startsWith('!') ? decision : `${recommendation}\n!Beslutning\n${decision}`, {
    metBy: 'Byrådet',
  });
  const { layout } = await segmentPages(pages);
  const inputs: DocumentInput[] = [];
  let { record } = await extractPages(pages);
  expect(record.items[1]?.decisions).toHaveLength(1);
  for (const edit of edits) {
    const changes = anchorEdits({ record, layout }, [edit], null);
    const data = { formatVersion: '1.0.0', author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
    inputs.push({ number: inputs.length + 1, kind: 'correction', at: null, data });
    ({ record } = await extractPages(pages, undefined, undefined, undefined, inputs));
  }
  return record.items[1]?.decisions ?? [];
}

async function rowsAfter(...given: Parameters<typeof decisionsAfter>) {
  return (await decisionsAfter(...given)).map(({ text, outcome, operative = [], amounts }) =>
    [text, outcome, ...operative.map((each) => each.text.split(' ').at(-1)), ...amounts.map(({ value }) => value)].join(
      ' | ',
    ),
  );
}

const [first, second, third] = [
  'Ad 1. Godkendt. | adopted | godkendes',
  'Ad 2. Godkendt. | adopted | broen | 40000',
  'Ad 3. Godkendt. | adopted | vejen | 9000',
];

it.each<[string, Edit[], string[]]>([
  ['the middle point', [mark('Ad 2. Godkendt.')], [first, second, third]],
  [
    'the first point',
    [mark('Ad 1. Godkendt.')],
    [first, 'Ad 2. Godkendt. Ad 3. Godkendt. | adopted | broen | vejen | 40000 | 9000'],
  ],
  ['one point after another', [mark('Ad 1. Godkendt.'), mark('Ad 3. Godkendt.')], [first, second, third]],
  [
    'a point, with another outcome',
    [mark('Ad 2. Godkendt.', { outcome: 'rejected' })],
    [first, second.replace('adopted', 'rejected'), third],
  ],
  ['a point, and deletes its neighbour', [mark('Ad 2. Godkendt.'), { op: 'delete', fact: 'i2.d1' }], [second, third]],
  [
    'a point, and corrects its neighbour',
    [mark('Ad 2. Godkendt.'), { op: 'set', fact: 'i2.d3', values: { outcome: 'postponed' } }],
    [first, second, third.replace('adopted', 'postponed')],
  ],
  ['a point, and reviews the meeting', [mark('Ad 2. Godkendt.'), { op: 'review' }], [first, second, third]],
  [
    'a point of a decision that was accepted',
    [{ op: 'accept', fact: 'i2.d1' }, mark('Ad 2. Godkendt.')],
    [first, second, third],
  ],
  [
    'a point of a decision whose outcome was corrected',
    [{ op: 'set', fact: 'i2.d1', values: { outcome: 'recommended' } }, mark('Ad 2. Godkendt.')],
    [first, second, third].map((each) => each.replace('adopted', 'recommended')),
  ],
])('divides the row where a reviewer marks %s', async (_, edits, expected) => {
  expect(await rowsAfter(joined, ...edits)).toEqual(expected);
});

it.each(['Godkendt.', 'Ad 1-3. Godkendt.'])(
  'takes a marked point of the recommendation out of "%s"',
  async (verdict) => {
    expect(await rowsAfter(verdict, mark(bridge, { outcome: 'rejected' }))).toEqual([
      `${bridge} | rejected | 40000`,
      `${verdict} | adopted | godkendes | vejen | 9000`,
    ]);
  },
);

it('confirms only the marked point, and leaves a vote with its own point', async () => {
  const voted = joined.replace('Ad 2. Godkendt.', 'Ad 2. Godkendt med 3 stemmer for og 1 imod.');
  const decisions = await decisionsAfter(voted, mark('Ad 3. Godkendt.'), mark('Ad 1. Godkendt.'));
  expect(decisions.map(({ evidence, votes }) => [evidence[0]?.rule === 'correction-decision', votes.length])).toEqual([
    [true, 0],
    [false, 1],
    [true, 0],
  ]);
});

it('keeps a marked point refused where its verdict agrees to a refusal', async () => {
  const item =
    '!Indstilling\nForvaltningen indstiller,\n1. at korets ansøgning afslås\n2. at klubbens ansøgning afslås\n!Beslutning\nAd 1. Anbefales.\nAd 2. Anbefales.';
  const decisions = await decisionsAfter(item, mark('Ad 2. Anbefales.'));
  expect(decisions.map(({ outcome }) => outcome)).toEqual(['rejected', 'rejected']);
});
