// Writes the frozen store of 0.5.0 with a checkout of that release. See fixtures/stores/README.md.
//
//   npx node tests/upgrade/programs/freeze-volumes.ts CHECKOUT
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempDisposableSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { makePdf, minutesLines } from '../../apps/command.ts';

const [checkout] = process.argv.slice(2);
if (checkout === undefined) throw new Error('Name a built checkout of 0.5.0.');
const launcher = path.resolve(checkout, 'bin', 'minutebook.mjs');
using folder = mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-freeze-'));
const local = (name: string): string => path.join(folder.path, name);

/** Paths are relative, so that the run logs contain nothing about the machine. */
function minutebook(...args: string[]) {
  const all = [launcher, ...args, '--store', 'frozen/store', '--jobs', '1', '--json', '--quiet'];
  return JSON.parse(execFileSync(process.execPath, all, { cwd: folder.path }).toString());
}

function correct(id: string, ...edits: object[]): void {
  const { revision } = minutebook('corrections', 'list', id);
  writeFileSync(local('edits.json'), JSON.stringify({ revision, edits }));
  minutebook('corrections', 'apply', id, 'edits.json', '--author', 'test');
}

const subjects = ['pump', 'footbridge', 'pound', 'lamp', 'stile', 'well'];

/** Opens with a sentence, and is dated only by the signatures. */
function entry(parish: string, index: number): string[] {
  const items = subjects
    .slice(2 * index, 2 * index + 2)
    .flatMap((subject, i) => [
      `${2 * index + i + 1}. Repair of the ${subject}`,
      `The Clerk read a letter from Widow Garland on the state of the ${subject}.`,
      `RESOLVED that the ${subject} be repaired.`,
      ' ',
    ]);
  const opening = [
    `This day the ${parish} Parish Council held a meeting in the`,
    'schoolroom, all members being present.',
  ];
  return [...opening, ' ', ...items, `${parish}, ${6 + index} ${['April', 'May', 'June'][index]} 1897`, ...signatures];
}

const signatures = ['Amos Thorngate', 'Basil Millrace', 'Caleb Fennimore', ' ', ' '];
const book = (parish: string): string[][] => [[...entry(parish, 0), ...entry(parish, 1)], entry(parish, 2)];
const [first = [], ...rest] = book('Coldwater');
const pdfs = {
  corrected: book('Ashcombe'),
  reviewed: book('Birchley'),
  confidential: [['CONFIDENTIAL', ' ', ...first], ...rest],
  joined: [minutesLines(1), minutesLines(2)],
};

mkdirSync(local('minutes'));
const ids = new Map<string, string>();
for (const [name, pages] of Object.entries(pdfs)) {
  const pdf = await makePdf(pages.map((lines) => ({ lines })));
  writeFileSync(local(`minutes/${name}.pdf`), pdf);
  ids.set(name, hash('sha256', pdf));
}
const [corrected = '', reviewed = '', , joined = ''] = ids.values();
minutebook('import', 'minutes');

const reject = (fact: string): object => ({ op: 'set', fact, values: { outcome: 'rejected' } });
correct(corrected, reject('i1.d1'), reject('i5.d1'), { op: 'close', fact: 'i4' });
correct(corrected, { op: 'mask', selection: { quote: 'Widow Garland' }, everywhere: true });
correct(corrected, { op: 'mask', selection: { quote: 'state of the well' } });
correct(corrected, { op: 'clear' });

correct(reviewed, { op: 'add-boundary', selection: { quote: '5. Repair of the stile' } });
correct(reviewed, reject('i3.d1'), { op: 'close', fact: 'i4' });
correct(reviewed, { op: 'review' });

correct(joined, { op: 'remove-boundary', edge: 'end' });

const target = path.join(import.meta.dirname, '../../../fixtures/stores/0.5.0');
rmSync(target, { recursive: true, force: true });
cpSync(local('frozen'), target, { recursive: true, filter: (file) => !/\.incoming$|-(?:wal|shm)$/.test(file) });
