// Writes the frozen store 0.11.0-batch with a built checkout of that release. See fixtures/stores/README.md.
//
//   npx node tests/upgrade/programs/freeze-batch.ts CHECKOUT
import assert from 'node:assert';
import { rmSync } from 'node:fs';
import path from 'node:path';
import type { Offer } from '../../../schemas/edits/look-alikes.ts';
import { openFreezer } from './freezer.ts';

const [checkout] = process.argv.slice(2);
if (!checkout) throw new Error('Give a built checkout of 0.11.0.');
using freezer = openFreezer(checkout);
const { minutebook, correct, addMinutes } = freezer;

const missed = 'The pond gets its railing before the winter.';
const minutes = (year: number, decision = 'the accounts of the allotments be approved') => [
  'Little Marsh Parish Council',
  `Minutes of the meeting held on 4 March ${year} at 7.00 pm in the Village Hall`,
  'Present: Ada Finch (Chair), Boris Plum, Cora Reed',
  '1. Accounts',
  `RESOLVED that ${decision}.`,
  '2. Duck pond',
  `The clerk had two quotations. ${missed}`,
];
const reviewed = await addMinutes('reviewed.pdf', minutes(2001, 'an auditor be appointed'));
const corrected = await addMinutes('corrected.pdf', minutes(2002));
await addMinutes('batch-1.pdf', minutes(2003));
await addMinutes('batch-2.pdf', minutes(2004));
const unticked = await addMinutes('unticked.pdf', minutes(2005));
const repaired = await addMinutes('repaired.pdf', minutes(2006, 'Hester Quill be sent a reminder'));
minutebook('import', 'minutes');

correct('add', reviewed, 'decision', missed, 'outcome=adopted');
correct('review', reviewed);
minutebook('learn', '--apply');

correct('set', corrected, 'i1.d1', 'outcome=noted');
const { lookAlikes }: Offer = correct('look-alikes', corrected);
const places = lookAlikes.filter(({ document }) => document === unticked).map(({ id }) => id);
correct('look-alikes', corrected, '--apply', '--untick', ...places);

correct('mask', repaired, 'Hester Quill');
rmSync(path.join(freezer.store, 'history', repaired, 'input.000001.json'));
// The exit code reports the damage that was found.
assert.throws(() => minutebook('verify', '--repair'), { status: 10 });
minutebook('retry');
freezer.freeze('0.11.0-batch');
