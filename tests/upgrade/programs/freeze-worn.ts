// Writes the frozen store 0.11.0-worn with a built checkout of commit 4c2dcdec. See fixtures/stores/README.md.
//
//   npx node tests/upgrade/programs/freeze-worn.ts CHECKOUT
import { hash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { writeFiles } from '../../../fixtures/transcribed/formats.ts';
import { wornMinutes } from '../../../fixtures/worn-minutes.ts';
import { openFreezer } from './freezer.ts';

const [checkout] = process.argv.slice(2);
if (!checkout) throw new Error('Give a built checkout of commit 4c2dcdec.');
using freezer = openFreezer(checkout);
const { minutebook, correct } = freezer;
const pdf = wornMinutes();
const id = hash('sha256', pdf);
writeFiles(path.join(freezer.store, '..', 'minutes'), { 'worn.pdf': pdf });
minutebook('import', 'minutes');

const [file = ''] = globSync(path.join(freezer.store, 'text', id, '*.txt'));
/** The words as that release misread them. */
function read(pattern: RegExp): string {
  const found = pattern.exec(readFileSync(file, 'utf8'))?.[1];
  if (found === undefined) throw new Error(`The text has no match of ${pattern}.`);
  return found;
}
correct('mask', id, read(/from (H\S+ W\S+)/));
minutebook('masks', 'add', read(/(P\S+ B\w+), had/), '--author', 'test');
correct('close', id, 'i3');
correct('set', id, 'i1.d1', 'outcome=rejected');
correct('set', id, 'p3', 'name=Cora Reade');
correct('line', id, read(/(lamps w\S+)/), 'The eleven lamps were cleaned between the meetings.');
correct('clear', id);
freezer.freeze('0.11.0-worn');
