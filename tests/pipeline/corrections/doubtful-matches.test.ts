import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { type Change, correctionVersion, type Edit } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { minutesRecord } from '#schemas/record.ts';
import { documentOf } from '#tests/extractors/typeset.ts';

const pages = documentOf(
  [
    'Minutes of the Hollowbrook Parish Council',
    'Date: 12 March 2024',
    'Present: Cornelia Barnett (Chair), Marianne Holt, Cora Tennant',
    '!1. Complaint about a hedge',
    'Cornelia Burnett wrote about the hedge, and Cornelia Barnett answered.',
    'The plot of Cornelia J. Burnett is small. The son of Mrs Burnett keeps bees.',
    '!2. Village pond',
    'The pond of Anne Holt is full of weed, says FLINT, Otto.',
  ].flatMap((line) => [line, '']),
);

function openMeeting() {
  const inputs: DocumentInput[] = [];
  const read = async () => {
    const { record, text } = await extractPages(pages, undefined, undefined, undefined, inputs);
    const doubts = minutesRecord.parse(record).review?.doubtfulMatches ?? [];
    return { record, layout: layOut(pages), doubts, json: JSON.stringify(publicView(record, text).record) };
  };
  const append = (changes: Change[], formatVersion: string = correctionVersion) => {
    const data = { formatVersion, author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
    inputs.push({ number: inputs.length + 1, kind: 'correction', at: null, data });
    return read();
  };
  return { append, correct: async (...edits: Edit[]) => append(anchorEdits(await read(), edits, null)) };
}

const everywhere = (quote: string): Edit => ({ op: 'mask', selection: { quote }, everywhere: true });

it('hides likely forms and shows other spellings, until each is decided', async () => {
  const { correct } = openMeeting();
  const { doubts, json } = await correct(everywhere('Cornelia Burnett'));
  expect(doubts.map(({ text, hidden }) => [text, hidden])).toEqual([
    ['Cornelia Barnett', false],
    ['Cornelia Barnett', false],
    ['Cornelia J. Burnett', true],
    ['Burnett', true],
  ]);
  expect(json).not.toMatch(/Burnett|doubtful/);
  expect(json).toMatch(/"name":"Cornelia Barnett".*Cornelia Barnett answered/);
  const decide = (op: 'mask' | 'dismiss-mask', i: number) =>
    correct({ op, selection: { start: doubts[i]?.start ?? 0, end: doubts[i]?.end ?? 0 } });
  expect((await decide('dismiss-mask', 0)).doubts).toHaveLength(2);
  expect((await decide('dismiss-mask', 2)).json).toMatch(/█ wrote.*plot of Cornelia J. Burnett is small.*Mrs █/);
  const last = await decide('mask', 3);
  expect([last.doubts, last.json.includes('Mrs █')]).toEqual([[], true]);
});

it('does not take an earlier dismissal for a decision', async () => {
  const { correct } = openMeeting();
  await correct({ op: 'dismiss-mask', selection: { quote: 'Cornelia J. Burnett' } });
  expect((await correct(everywhere('Cornelia Burnett'))).json).not.toContain('Burnett');
});

it('masks the person who is named, also if the name is printed only in another form', async () => {
  const { json } = await openMeeting().correct(everywhere('Anne Holt'), everywhere('Otto Flint'));
  expect(json).toContain('Marianne Holt');
  expect(json).not.toMatch(/of Anne|FLINT|Otto/);
});

it('keeps the effect of a mask in the first format', async () => {
  const mask: Change = { op: 'mask', quote: 'Cornelia Burnett', lines: [], everywhere: [] };
  const { json } = await openMeeting().append([mask], '1.1.0');
  expect(json).not.toMatch(/Cornelia|Barnett/);
  expect(json).toContain('Mrs Burnett');
});
