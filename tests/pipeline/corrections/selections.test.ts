// What a selection of whole words becomes, with its line breaks and punctuation.
import { expect, it } from 'vitest';
import { unwrapped } from '#extractors/languages/names/wrapped-names.ts';
import { withoutPunctuation } from '#pipeline/jobs/review/corrections/selection.ts';
import { add } from './guild.ts';
import { openLines } from './meeting.ts';

const open = (...lines: string[]) =>
  openLines(['Minutes of the Hollowbrook Parish Council', 'Date: 12 March 2024', '!1. Letters', ...lines]);
const lead = 'Letters about the bench had come from Alma Quill,';

it.each([
  [[`${lead} Edith`, 'Pryor, Bo Ek'], 'Edith Pryor,', ['Edith Pryor']],
  [[`${lead} Edith Marie`, 'Pryor Oakes, Bo Ek'], 'Edith Marie Pryor Oakes,', ['Edith Marie Pryor Oakes']],
  [[`${lead} Edith Pryor-`, 'Oakes.'], 'Edith Pryor-Oakes.', ['Edith Pryor-Oakes']],
  [[`${lead} Edith`, 'Pryor and Bo Ek.'], 'Alma Quill, Edith Pryor and Bo Ek.', ['Alma Quill', 'Edith Pryor', 'Bo Ek']],
  [['Edith Marie', 'Pryor'], 'Edith Marie Pryor', ['Edith Marie Pryor']],
  [['From: Edith Pryor', 'Dexter Oakes'], 'Edith Pryor Dexter Oakes', ['Edith Pryor', 'Dexter Oakes']],
])('finds the people in the lines %j', async (lines, quote, names) => {
  const { attendance } = await (await open(...lines)).correct(add('attendee', quote));
  const added = attendance.filter(({ evidence }) => evidence[0]?.rule.startsWith('correction'));
  expect(added.map(({ name }) => name)).toEqual(names);
});

it.each([
  'Ann\nBo',
  'Ann, Bo\nCora, Dev',
  'Ann Holm\nBo\nCora Ek',
  'Ann Holm, Bo Ek\nCora Lund',
  'Ann Holm, Bo Ek\nGuests: Cora Lund',
])('keeps the line breaks between the people of %j', (text) =>
  expect(unwrapped(text, { start: 0, end: text.length })).toBe(text),
);

it('leaves the punctuation of the sentence out of names and titles', async () => {
  const { correct } = await open(
    'It lay in the Old Forge, with the Pond Committee; see the joiner’s estimate, too.',
    'Village pond, which is full of weed.',
  );
  const { meeting, items, attachments } = await correct(
    add('location', 'Old Forge,'),
    add('body', 'Pond Committee;'),
    add('attachment', 'joiner’s estimate,'),
    add('heading', 'Village pond,'),
  );
  expect(meeting).toMatchObject({ location: 'Old Forge', body: 'Pond Committee' });
  expect([...attachments, ...items.flatMap((item) => item.attachments)]).toMatchObject([{ name: 'joiner’s estimate' }]);
  expect(items.at(-1)?.title).toBe('Village pond');
});

it.each([
  ['(Old Forge),', 'Old Forge'],
  ['– “Old Forge”.', 'Old Forge'],
  ['Old Forge).', 'Old Forge'],
  ['Old Forge (room 2).', 'Old Forge (room 2)'],
  ['4 Mill St.,', '4 Mill St.'],
  ['Ruderclub e.V.', 'Ruderclub e.V.'],
  ['–', '–'],
])('trims %s to %s', (text, bare) => {
  const { start, end } = withoutPunctuation(text, { start: 0, end: text.length });
  expect(text.slice(start, end)).toBe(bare);
});
