import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { documentOf } from '../extractors/typeset.ts';
import { testsOf } from '../levels/files.ts';
import { openMeeting } from '../pipeline/corrections/meeting.ts';
import { publicChanges } from './public-text.ts';

it('brings every frozen store up to date by `upgrade` alone, and compares its public text', () => {
  const tests = [...testsOf('core'), ...testsOf('upgrade')]
    .filter((file) => file.startsWith('tests/upgrade/'))
    .map((file) => fs.readFileSync(path.join(packageRoot, file), 'utf8'));
  const compared = Array.from(tests.join().matchAll(/\bupgrade\(\s*'([^']+)'\s*\)/gu), ([, name]) => name);
  const stores = fs
    .readdirSync(path.join(import.meta.dirname, '../../fixtures/stores'), { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? entry.name : []));
  expect([...new Set(compared)].sort()).toEqual(stores.sort());
});

it('notices a word that appears, an item that disappears and a lost clearance', async () => {
  const { original, layout, correct } = await openMeeting();
  const cleared = await correct({ op: 'clear' });
  const masked = await correct({ op: 'mask', selection: { quote: 'Dexter Oakes' } });
  const closed = await correct({ op: 'close', fact: 'i2' });
  const changes = (before: typeof original, after: typeof original) =>
    publicChanges([{ record: before, text: layout.text }], [{ record: after, text: layout.text }]).join();
  expect(changes(closed, closed)).toBe('');
  expect(changes(masked, cleared)).toBe('minutes.pdf: hidden words appear: dexter oakes');
  expect(changes(closed, masked)).toMatch(/hidden words appear: .*dredging/u);
  expect(changes(masked, closed)).toMatch(/public words disappear: .*dredging/u);
  expect(changes(cleared, original)).toBe('minutes.pdf: its clearance is lost');
});

const printed = [
  'Minutes of the Harbour Board, 4 May 2021',
  '!1. Slipway',
  'Two boatyards had sent estimates.',
  'The repair was not approved.',
  '!2. Crane',
  'The repair was not approved.',
].join('\n\n');

async function scanOf(lines: string) {
  const { record, text } = await extractPages(documentOf(lines.split('\n')));
  record.extraction.coverage.ocrPages = 1;
  return [{ record, text }];
}

it.each([
  ['drops a line', 'Two boatyards had sent estimates.', '', 'boatyards estimates had sent two'],
  ['drops a line that is printed twice', 'The repair was not approved.', '', 'approved not repair the was'],
  ['drops one word', 'not approved', 'approved', 'not'],
  ['reads noise for words', 'sent estimates', 'iii llllllll', 'estimates sent'],
  ['spells words differently', 'boatyards had', 'hoatyarcls bad', ''],
  ['splits and joins words', 'boatyards had sent', 'boat yards hadsent', ''],
  ['changes their order', 'Two boatyards had sent estimates', 'sent estimates Two boatyards had', ''],
])('names the lost words when new OCR %s', async (_, before, after, lost) => {
  const changes = publicChanges(await scanOf(printed), await scanOf(printed.replace(before, after))).join();
  expect(changes.replace('minutes.pdf: public words disappear: ', '').split(' ').sort().join(' ')).toBe(lost);
});
