// The addresses of a website after a revised file and after a mask, with real files and commands.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { paths } from '#exports/site/paths.ts';
import { makePdf, minutebook, minutesLines } from '#tests/apps/command.ts';
import { sha256 } from '#tests/pipeline/samples.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { everyText, filesOf, read } from './publishing.ts';

afterAll(removeFolders);

function archive() {
  const folder = emptyFolder();
  fs.mkdirSync(path.join(folder, 'minutes'));
  const run = async (...args: string[]): Promise<void> =>
    expect(await minutebook([...args, '--store', 'store'], folder)).toMatchObject({ code: 0 });
  return {
    run,
    site: path.join(folder, 'site'),
    async add(name: string, lines: string[]): Promise<string> {
      const pdf = await makePdf([{ lines }]);
      fs.writeFileSync(path.join(folder, 'minutes', name), pdf);
      await run('import', 'minutes', '--already-public');
      return sha256(pdf);
    },
  };
}

it('gives the page, PDF and JSON of a replaced file the revised minutes, also once it is removed', async () => {
  const { run, site, add } = archive();
  const letter = (from: string) => minutesLines(1).toSpliced(7, 0, `A letter from ${from} about the bench was read.`);
  const first = await add('march.pdf', letter('Hester Quennell'));
  await run('publish', '--out', 'site');
  const entryIds = () => read(site, paths.feed).match(/<entry><id>[^<]*/g);
  const ids = entryIds();
  expect(ids).toHaveLength(1);
  const revised = await add('march.pdf', letter('a resident'));
  for (const isRemoved of [false, true]) {
    if (isRemoved) await run('remove', first, '--yes');
    await run('publish', '--out', 'site');
    const bytes = (id: string, extension: 'html' | 'pdf' | 'json') =>
      fs.readFileSync(path.join(site, paths.meeting(id, extension)));
    expect(bytes(first, 'html').toString()).toContain(paths.meeting(revised));
    for (const extension of ['pdf', 'json'] as const)
      expect(bytes(first, extension).equals(bytes(revised, extension))).toBe(true);
    expect(everyText(site)).not.toMatch(/quennell/i);
    expect(entryIds()).toEqual(ids);
  }
});

it('leaves no forwarding page whose path has a masked name, or is made from one', async () => {
  const { run, site, add } = archive();
  for (const number of [1, 2])
    await add(`${number}.pdf`, minutesLines(number).with(0, 'Hester Quennell Parish Council'));
  await run('publish', '--out', 'site', '--people', '--no-pdf');
  const before = filesOf(site, '{bodies,people}/**/*.html');
  expect(before.join()).toMatch(/bodies.hester-quennell.*people/);
  await run('masks', 'add', 'Hester Quennell');
  await run('publish', '--out', 'site', '--people', '--no-pdf');
  expect(everyText(site)).not.toMatch(/quennell/i);
  expect(filesOf(site).filter((file) => before.includes(file))).toEqual([]);
});
