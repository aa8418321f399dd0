// Which store a folder belongs to, and the series of a dataset.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { clerkIn, meetings } from '../../operations/updates/clerk.ts';
import { textBelow } from '../../privacy/written-files.ts';
import { jsonIn } from './reader.ts';

it('starts a new series only when a dataset is refilled', async () => {
  const { at, must, save } = clerkIn();
  async function series(month: keyof typeof meetings) {
    await save(`in/${month}.pdf`, meetings[month]);
    await must('import', 'in', '--already-public', '--ocr', 'never');
    await must('export', '--to', 'json', '--out', 'data');
    return jsonIn(at('data'), 'datapackage.json').minutebook.series;
  }
  const first = await series('december');
  expect(await series('january')).toBe(first);
  fs.rmSync(at('data/changes/1.ndjson'));
  const second = await series('february');
  expect(jsonIn(at('data'), 'datapackage.json').minutebook).toMatchObject({ firstChange: 3, lastChange: 3 });
  fs.rmSync(at('data'), { recursive: true });
  expect(new Set([first, second, await series('february')]).size).toBe(3);
});

it('knows the store of a website that names none by its meetings', async () => {
  const { at, must, run, save } = clerkIn();
  await save('one-in/december.pdf', meetings.december);
  await save('other-in/january.pdf', meetings.january);
  for (const store of ['one', 'other'])
    await must('import', `${store}-in`, '--already-public', '--ocr', 'never', '--store', store);
  const command = ['publish', '--no-pdf', '--out', 'site', '--store'];
  await must(...command, 'one');
  const manifest = at('site/.minutebook/manifest.ndjson');
  fs.writeFileSync(manifest, fs.readFileSync(manifest, 'utf8').replace(/"store":"[\w-]+",/, ''));
  expect(await run(...command, 'other')).toMatchObject({ code: 1, stderr: expect.stringContaining('another store') });
  await must(...command, 'one');

  const workbook = ['export', '--to', 'xlsx', '--out', 'minutes.xlsx', '--store'];
  await must(...workbook, 'one');
  expect(await run(...workbook, 'other')).toMatchObject({ code: 1, stderr: expect.stringContaining('another store') });
  await must(...workbook, 'one');
});

it.each(['export --to json', 'export --to csv', 'publish --no-pdf'])(
  '%s refuses another store with the same file, but not its own in another place',
  async (words) => {
    const { at, must, run, save } = clerkIn();
    await save('in/december.pdf', meetings.december);
    for (const store of ['one', 'other'])
      await must('import', 'in', '--already-public', '--ocr', 'never', '--store', store);
    const command = [...words.split(' '), '--out', 'data', '--store'];
    await must(...command, 'one');
    const before = textBelow(at('data'));
    expect(await run(...command, 'other')).toMatchObject({ code: 1, stderr: expect.stringContaining('another store') });
    expect(await must('sources', '--store', 'other')).not.toContain(at('data'));
    expect(textBelow(at('data'))).toEqual(before);
    fs.renameSync(at('one'), at('moved'));
    await must(...command, 'moved');
  },
);
