// The totals by payee show an open name, and neither the name nor its id once it is masked or closed.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { makePdf } from '../apps/command.ts';
import { openOutlets } from './outlets.ts';
import { waysOut } from './ways-out.ts';

const lines = [
  'Eldermoor Parish Council',
  'Minutes of the meeting held on 6 February 2024',
  'Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes',
  '1. Relief',
  'RESOLVED: that £60 be paid to Tabitha Wrenfield.',
  '2. Notice board',
  'RESOLVED: that £400 be paid to Quill Joinery.',
  '3. Staffing',
  'RESOLVED: that £900 be paid to Jasper Ulverton.',
];

it('hides a masked and a closed payee, and shows the others', async () => {
  const bytes = await makePdf([{ lines }]);
  const id = hash('sha256', bytes);
  const outlets = await openOutlets([id]);
  const { library, folder } = outlets;
  const way = waysOut.find(({ name }) => name === 'spending and payees');
  const shown = async () => {
    const text = [await way?.ask(outlets)].join().toLowerCase();
    return ['wrenfield', 'quill joinery', 'ulverton'].filter((name) => text.includes(name));
  };
  fs.writeFileSync(path.join(folder, 'minutes.pdf'), bytes);
  await library.import(path.join(folder, 'minutes.pdf'), { jobs: 1, ocr: 'never' });
  await library.correct(id, [{ op: 'clear' }]);
  expect(await shown()).toEqual(['wrenfield', 'quill joinery', 'ulverton']);

  await library.correct(id, [{ op: 'mask', selection: { quote: 'Wrenfield' } }]);
  await library.correct(id, [{ op: 'close', fact: 'i3' }]);
  expect(await shown()).toEqual(['quill joinery']);
  expect((await library.spending({ public: true, countBy: 'payee' })).payees).toMatchObject([
    { name: 'Quill Joinery', total: 400 },
    { id: null, name: null, total: 60 },
  ]);
});
