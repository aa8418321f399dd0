// Splits and removes a bound volume through the CLI, with real kills.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { end, hashesBelow, makePdf, minutebook, minutesLines, startCold, until } from './command.ts';

const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-volumes-'));
const store = path.join(cwd, 'minutes-store');
const count = 24;
const days = Array.from({ length: count }, (_, at) => `2024-03-${String(at + 1).padStart(2, '0')}`);

beforeAll(async () =>
  fs.writeFileSync(path.join(cwd, '2024.pdf'), await makePdf(days.map((_, at) => ({ lines: minutesLines(at) })))),
);
afterAll(() => fs.rmSync(cwd, { recursive: true, force: true }));

async function json(...args: string[]) {
  const { code, stdout, stderr } = await minutebook([...args, '--json', '--quiet'], cwd);
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

async function killWhen(args: string[], happened: () => boolean) {
  const running = startCold(args, cwd);
  const ended = end(running);
  await until(() => happened() || running.exitCode !== null);
  running.kill('SIGKILL');
  await ended;
}

it('extract gives one record with a warning, and with --split one per meeting', async () => {
  expect((await json('extract', '2024.pdf')).issues).toContainEqual(
    expect.objectContaining({ code: 'SEVERAL_MEETINGS' }),
  );
  const lines = (await minutebook(['extract', '2024.pdf', '--split'], cwd)).stdout.trim().split('\n');
  expect(lines.map((line) => JSON.parse(line).meeting.date)).toEqual(days);
  expect(await json('extract', '2024.pdf', '--split', '--out', 'out')).toMatchObject({
    volumes: { files: 1, meetings: count },
  });
  expect(JSON.parse(fs.readFileSync(path.join(cwd, 'out', '2024.meeting-2.json'), 'utf8')).meeting.date).toBe(days[1]);
});

it('a killed import and a killed removal are finished by a rerun', async () => {
  await killWhen(['import', '2024.pdf'], () => fs.globSync('history/*', { cwd: store }).length > 2);
  await json('import', '2024.pdf');
  const meetings: { id: string; date: string }[] = await json('query', 'select id, date from meetings order by date');
  expect(meetings.map(({ date }) => date)).toEqual(days);
  expect((await json('reextract', '--no-split')).changes.meeting.removed).toBe(count - 1);

  const refused = await minutebook(['metadata', '--id', meetings[3]?.id ?? '', '--set', 'body=Board'], cwd);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('every meeting of the volume') });

  const remove = ['remove', meetings[3]?.id.slice(0, 12) ?? '', '--whole-file'];
  const before = hashesBelow(store);
  expect((await json(...remove, '--dry-run')).files).toMatchObject([
    { name: '2024.pdf', documents: meetings.map(({ id }) => id) },
  ]);
  expect(hashesBelow(store)).toEqual(before);

  await killWhen(remove, () => fs.readdirSync(path.join(store, 'originals')).length === 0);
  await json(...remove);
  const left = Object.keys(hashesBelow(store));
  expect(
    left.filter(
      (file) => !/^(arrivals.complete|catalogue|changes|format|removals.(ids|words)|runs|updates)/.test(file),
    ),
  ).toEqual([]);
  expect(
    left.filter((file) => /ollowbrook|horngate|2024\.pdf/i.test(fs.readFileSync(path.join(store, file), 'latin1'))),
  ).toEqual([]);
  expect((await json('changes')).changes.filter(({ op }: { op: string }) => op === 'delete')).toHaveLength(count);
});
