// An account may be called minutebook, like the author of the corrections that minutebook adds by itself.
import { expect, it } from 'vitest';
import { startOfFile } from '#extractors/meetings/position.ts';
import { addedCorrection, unplacedMask } from '#pipeline/stages/edits/added-corrections.ts';
import { personalCorrections } from '#pipeline/stages/edits/correction-origins.ts';
import type { Change } from '#schemas/edits/correction.ts';
import type { NewInput } from '#schemas/edits/input.ts';

const close: Change = { op: 'close', role: 'heading', anchors: [] };
const onPage = { ...startOfFile, y: 0.4 };
const stored = (formatVersion: string, change: Change, at: NewInput['at'] = onPage): NewInput => ({
  kind: 'correction',
  at,
  data: { formatVersion, author: 'minutebook', time: '2024-04-01T10:00:00Z', changes: [change] },
});

it.each<[string, NewInput, number]>([
  ['an approval', stored('1.2.0', { op: 'clear', from: startOfFile, to: null }, startOfFile), 1],
  ['a closed item', stored('1.2.0', close), 1],
  ['pages that were read again', stored('1.7.0', { op: 'reread', pages: [] }, null), 1],
  ['an added closure', addedCorrection(onPage, { changes: [close] }), 0],
  ['a closure that an earlier release kept in a new split', stored('1.2.0', close, startOfFile), 0],
  ['a mask that an earlier release added', stored('1.5.0', unplacedMask(''), null), 0],
  ['the places of masks that an earlier release kept', stored('1.7.0', { op: 'keep-masks', masks: [] }, null), 0],
])('tells whether a person made %s', (_, input, expected) => {
  expect(personalCorrections([{ ...input, number: 1 }])).toHaveLength(expected);
});
