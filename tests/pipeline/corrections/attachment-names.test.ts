// A correction that was stored for an attachment's whole row keeps its effect now that the name is the title alone.
import { expect, it } from 'vitest';
import { correction } from '#schemas/edits/correction.ts';
import { add } from './guild.ts';
import { openLines } from './meeting.ts';

const row = '2031-104320 - Map';
const lines = ['Minutes of the Hollowbrook Parish Council', 'Date: 12 March 2031', '!1. Bench', 'It is rotten.'];
const end = ['!2. Pond', 'It is full of weed.'];

it.each([
  ['delete', undefined, ['Estimate']],
  ['set', { name: 'Site map' }, ['Site map', 'Estimate']],
  ['close', undefined, ['Map (closed)', 'Estimate']],
])('applies %s', async (op, values, expected) => {
  const meeting = await openLines([...lines, '!Attachments', row, '2031-104377 - Estimate', ...end]);
  await meeting.correct(add('attachment', row));
  const stored = correction.parse(meeting.inputs.pop()?.data);
  const changes = stored.changes.map((added) => ({ ...added, op, values, before: { name: row } }));
  meeting.inputs.push({ number: 1, kind: 'correction', at: null, data: { ...stored, changes } });
  const { items } = await meeting.extract();
  expect(items[0]?.attachments.map((each) => each.name + (each.public === false ? ' (closed)' : ''))).toEqual(expected);
});
