import { expect, it } from 'vitest';
import { isCleared } from '#pipeline/public/clearance.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { add } from './guild.ts';
import { openLines } from './meeting.ts';

const minutes = (...end: string[]) => [
  'Aar 1942 den 8. Oktober afholdtes Møde, hvor der var følgende til Behandling.',
  '!1. Vejen til Stranden',
  'Det vedtoges at lade Vejen istandsætte, og at der ikke skal bruges Grus til den.',
  '!2. Andragende',
  ...end,
];
const business = 'Det vedtoges at yde Viggo Quist 20 Kr. til Huslejen.';
const close: Edit = { op: 'close', fact: 'i2' };
const attendee = (name: string) => add('attendee', name, { status: 'present' });
const names = (record: MinutesRecord) => publicView(record).record?.attendance.map(({ name }) => name);

it.each([
  [['Klitby Sogneraad den 8/10 1942', 'Anders Holm', 'Peter Lund']],
  [['Mødet hævet.', 'Klitby Sogneraad', 'Anders Holm, Formand', 'Peter Lund']],
  [['Anders Holm og Peter Lund', 'Klitby Sogneraad']],
])('keeps the body and the signers below a closed last item: %j', async (signatures) => {
  const { correct } = await openLines(minutes(business, ...signatures));
  await correct(add('body', 'Klitby Sogneraad', {}), attendee('Anders Holm'), attendee('Peter Lund'));
  const record = await correct(close);
  expect(names(record)).toEqual(['Anders Holm', 'Peter Lund']);
  expect(publicView(record).record?.meeting.body).toBe('Klitby Sogneraad');
  expect(JSON.stringify(publicView(record))).not.toMatch(/Quist|Huslejen|Andragende/u);
});

it.each([
  [[business]],
  [['Det vedtoges at yde Hjælp til:', 'Viggo Quist']],
  [['Det vedtoges at yde Hjælp.', 'Viggo Quist 20 Kr.']],
  [['Det vedtoges at yde Hjælp.', 'Viggo Quist', 'Beløbet udbetales hver Maaned af Kassereren.']],
  [['Det vedtoges at yde Hjælp.', 'Viggo Quist', 'Mødet hævet.']],
  [['Viggo Quist']],
])('withholds a name in the closed business that was taken for an attendee: %j', async (end) => {
  const { correct } = await openLines(minutes(...end));
  await correct(attendee('Viggo Quist'));
  expect(JSON.stringify(publicView(await correct(close)))).not.toContain('Quist');
});

it('keeps a clearance that was given while the signers were withheld, and withholds them', async () => {
  const { correct, extract, inputs } = await openLines(minutes(business, 'Mødet hævet.', 'Anders Holm'));
  await correct(attendee('Anders Holm'));
  await correct(close);
  expect(names(await correct({ op: 'clear' }))).toEqual(['Anders Holm']);
  const earlier = JSON.stringify(inputs.pop()).replace(' anders holm', ' -anders -holm');
  inputs.push(JSON.parse(earlier));
  const record = await extract();
  expect([isCleared(record), names(record)]).toEqual([true, []]);
});
