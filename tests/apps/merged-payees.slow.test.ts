// Merging payees with commands, and what the public then sees of a payee with a masked spelling.
import fs from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { openArchive } from '../../index.ts';
import { testFolder } from '../catalogue/archive.ts';
import { makePdf, minutebook } from './command.ts';

const business = {
  February: [
    'RESOLVED: that £60 be paid to Tabitha Wrenfield.',
    '3. Bench',
    'RESOLVED: that £400 be paid to Quill Joinery.',
  ],
  March: ['RESOLVED: that £75 be paid to Larkspur Crafts.', '3. Gate', 'RESOLVED: that £900 be paid to Quill Joinary.'],
};

async function imported() {
  const folder = testFolder();
  const run = async (...args: string[]) => {
    const result = await minutebook([...args, '--store', path.join(folder, 'store')]);
    expect(result, result.stderr).toMatchObject({ code: 0 });
    return result.stdout;
  };
  const json = async (...args: string[]) => JSON.parse(await run(...args, '--json'));
  const files = await Array.fromAsync(Object.entries(business), async ([month, lines]) => {
    const file = path.join(folder, `${month}.pdf`);
    const head = [
      'Eldermoor Parish Council',
      `Minutes of the meeting held on 6 ${month} 2024`,
      'Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth',
      '1. Apologies',
      'None were received.',
      '2. Relief',
    ];
    await fs.writeFile(file, await makePdf([{ lines: [...head, ...lines] }]));
    return file;
  });
  await run('import', ...files, '--already-public', '--jobs', '1');
  const payees = async (...more: string[]): Promise<string[]> =>
    (await json('spending', '--count-by', 'payee', ...more)).payees.map(
      ({ name, total }: { name: string; total: number }) => `${name} ${total}`,
    );
  const [february, march] = (await json('query', 'SELECT id FROM meetings ORDER BY date')).map(
    ({ id }: { id: string }) => id,
  );
  return { folder, run, json, payees, february, march };
}

it('suggests near spellings, merges them, and undoes that', async () => {
  const { run, json, payees } = await imported();
  const apart = ['Quill Joinary 900', 'Quill Joinery 400', 'Larkspur Crafts 75', 'Tabitha Wrenfield 60'];
  const { payeeDoubts } = await json('check-up');
  expect(payeeDoubts).toMatchObject([{ names: ['Quill Joinary', 'Quill Joinery'], total: 1300 }]);
  expect(await run('check-up', 'settle', payeeDoubts[0].id)).toContain('minutebook payees undo');
  expect(await payees()).toContain('Quill Joinary 1300');
  expect(await json('check-up')).not.toHaveProperty('payeeDoubts');
  await run('payees', 'undo');
  expect(await payees()).toEqual(apart);

  await run('payees', 'merge', 'Quill Joinery', 'quill joinary');
  await run('payees', 'merge', 'Larkspur', 'Quill Joinary');
  expect(await payees('--public')).toEqual(['Larkspur Crafts 1375', 'Tabitha Wrenfield 60']);
  expect(await json('decisions', '--payee', 'Quill Joinary')).toMatchObject({ total: 3 });
  await run('payees', 'undo');
  expect(await payees()).toContain('Quill Joinery 1300');
  await run('payees', 'undo');
  await run('check-up', 'dismiss', payeeDoubts[0].id);
  expect(await json('check-up')).not.toHaveProperty('payeeDoubts');
  expect(await payees()).toEqual(apart);
});

it.each([
  ['the archive', 'Tabitha Wrenfield', () => ['masks', 'add', 'Tabitha Wrenfield']],
  ['the archive', 'Larkspur Crafts', () => ['masks', 'add', 'Tabitha Wrenfield']],
  ['one document', 'Larkspur Crafts', (id: string) => ['corrections', 'mask', id, 'Wrenfield']],
])('hides every spelling after a mask in %s, with %s first', async (_, first, mask) => {
  const { folder, run, payees, february } = await imported();
  await run('payees', 'merge', first, 'Tabitha Wrenfield', 'Larkspur Crafts');
  expect(await payees('--public')).toContain(`${first} 135`);
  await run(...mask(february));
  expect(await payees('--public')).toEqual(['Quill Joinary 900', 'Quill Joinery 400', 'null 135']);
  const out = path.join(folder, 'out');
  await run('export', '--to', 'csv', '--public', '--out', out);
  const texts = await Array.fromAsync(await fs.readdir(out), (name) => fs.readFile(path.join(out, name), 'utf8'));
  expect(texts.join()).toContain('Quill');
  expect(texts.join()).not.toMatch(/wrenfield|larkspur/iu);
  expect(await payees()).toContain(`${first} 135`);
});

it('does not name a merged payee by a spelling that only a closed item has', async () => {
  const { run, json, february } = await imported();
  await run('payees', 'merge', 'Tabitha Wrenfield', 'Larkspur Crafts');
  await run('corrections', 'close', february, 'i2');
  const { payees } = await json('spending', '--count-by', 'payee', '--public');
  expect(payees.at(-1)).toMatchObject({ id: 'larkspurcrafts', name: 'Larkspur Crafts', total: 75 });
});

it('does not tell the public that a withheld document is unread', async () => {
  const { folder, run, march } = await imported();
  await run('publication', '--id', march, '--needs-approval');
  const archive = await openArchive(path.join(folder, 'store'));
  try {
    expect(await archive.spending({ public: true })).toMatchObject({ unread: 0, years: [{ total: 460 }] });
    await archive.editPayees({ action: 'merge', targets: ['Quill Joinery', 'Quill Joinary'] });
    expect((await archive.spending({ countBy: 'payee' })).payees?.[0]).toMatchObject({ total: 1300 });
  } finally {
    await archive.close();
  }
});
