// Pages that gave facts in an earlier release, and are detected as handwriting in a new extraction.
import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { recognised } from '#tests/extractors/recognised.ts';
import { documentOf } from '#tests/extractors/typeset.ts';

const minutes = [
  'Minutes of the Hollowbrook Parish Council',
  'Date: 12 March 1924',
  'Present: Alma Quill (Chair), Bruno Marlow',
  '!1. Repair of the bench',
  'Resolved that the bench be repaired by Dexter Oakes.',
  '!2. Village pond',
  'The ducks have left it.',
  '!3. Salary of the clerk',
  'Resolved that the salary be raised.',
];

/** Makes the edits one by one, then marks the last page as handwritten. */
async function upgraded(edits: Edit[], printed = [minutes], doubted = /./u) {
  const spaced = printed.map((lines) => lines.flatMap((line) => [line, '']));
  const scan = recognised(documentOf(...spaced), { doubted, doubt: 0.78 });
  const layout = layOut(scan);
  const inputs: DocumentInput[] = [];
  const extract = async (pages = scan.pages) =>
    (await extractPages({ ...scan, pages }, undefined, undefined, undefined, inputs)).record;
  let before = await extract();
  for (const edit of edits) {
    const changes = anchorEdits({ record: before, layout }, [edit], null);
    const data = { formatVersion: '1.2.0', author: 'test', time: '2024-04-01T10:00:00Z', changes };
    inputs.push({ number: inputs.length + 1, kind: 'correction', at: null, data });
    before = await extract();
  }
  const after = await extract(
    scan.pages.map((page) => (page.number === printed.length ? { ...page, handwritten: true } : page)),
  );
  expect(after.review?.unanchored ?? []).toEqual([]);
  return { before, after, published: JSON.stringify(publicView(after, layout.text).record) };
}

const outline = ({ items }: MinutesRecord) =>
  items.map(({ title, decisions }) => [title, ...decisions.map(({ outcome }) => outcome)]);

it('keeps corrected facts in their items, with masks, closures and the clearance', async () => {
  const { after, published } = await upgraded([
    { op: 'set', fact: 'i1.d1', values: { outcome: 'rejected' } },
    { op: 'add', role: 'decision', selection: { quote: 'The ducks have left it.' }, values: { outcome: 'noted' } },
    { op: 'mask', selection: { quote: 'Dexter Oakes' } },
    { op: 'close', fact: 'i3' },
    { op: 'clear' },
  ]);
  expect(outline(after)).toEqual([
    ['Repair of the bench', 'rejected'],
    ['Village pond', 'noted'],
    ['Salary of the clerk'],
  ]);
  expect(isCleared(after)).toBe(true);
  expect(published).toContain('ducks');
  expect(published).not.toMatch(/Dexter|salary/iu);
});

it('keeps a typed field and the clearance, but no noise', async () => {
  const { after } = await upgraded([
    { op: 'set', fact: '/meeting/date', values: { value: '1924-03-13' } },
    { op: 'clear' },
  ]);
  expect(after).toMatchObject({ meeting: { date: '1924-03-13' }, items: [], attendance: [] });
  expect(isCleared(after)).toBe(true);
});

it('keeps what a review confirmed', async () => {
  const { before, after } = await upgraded([{ op: 'review', clear: true }]);
  expect(after.items).toEqual(before.items);
  expect(after.attendance).toEqual(before.attendance);
  expect(after).toMatchObject({ meeting: { date: '1924-03-12' }, review: { status: 'reviewed' } });
  expect(isCleared(after)).toBe(true);
});

it.each([
  ['item', ['!4. Dismissal of the sexton (confidential)', 'Resolved that the sexton be dismissed.']],
  ['attachment', ['Appendix 1: Complaint about the sexton (confidential)']],
])('withholds a closed %s, and no more', async (_, page) => {
  const { published } = await upgraded([], [minutes, page]);
  expect(published).toContain('salary be raised');
  expect(published).not.toContain('sexton');
});

it('keeps the print above signatures', async () => {
  const { before, after } = await upgraded([], [[...minutes, 'rrl aAe', 'ufe ssp']], /rrl|aAe|ufe|ssp/u);
  expect(outline(after)).toEqual(outline(before));
  expect(after.meeting.date).toBe('1924-03-12');
});
