// The default: a file without an answer takes no way out.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { makePdf, minutebook, program } from '../apps/command.ts';
import { connectMcp } from '../apps/mcp-client.ts';
import { cliFor, newFolder } from '../upgrade/frozen-store.ts';
import { openOutlets } from './outlets.ts';
import { waysOut } from './ways-out.ts';

const minutes = (day: string, word: string) => [
  'Eldermoor Parish Council',
  `Minutes of the meeting held on ${day} 2024`,
  'Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes',
  '1. Correspondence',
  `RESOLVED: that £400 be paid to ${word} Ltd for a letter box.`,
];
const files = await Array.fromAsync(
  Object.entries({ 'web.pdf': minutes('7 May', 'Yewtree'), 'office.pdf': minutes('6 February', 'Zorblatt') }),
  async ([name, lines]) => {
    const bytes = await makePdf([{ lines }]);
    return { name, bytes, id: hash('sha256', bytes) };
  },
);
const office = files[1]?.id ?? '';
const howToAnswer = /minutebook publication FOLDER.*--already-public, --needs-approval or --by-wording/;

function delivered(folder: string) {
  for (const { name, bytes } of files) fs.writeFileSync(path.join(folder, name), bytes);
  return { web: path.join(folder, 'web.pdf'), unanswered: path.join(folder, 'office.pdf') };
}

it('keeps the file from every way out, whatever the environment of that way says, until it is answered', async () => {
  const told: string[] = [];
  const outlets = await openOutlets(
    files.map(({ id }) => id),
    (printed) => told.push(printed),
  );
  const { library, cli } = outlets;
  const { web, unanswered } = delivered(outlets.folder);
  await library.import(web, { jobs: 1, alreadyPublic: true });
  await library.import(unanswered, { jobs: 1 });
  const publicWays = waysOut.filter(({ reader }) => !reader);
  const textOf = async (way: (typeof waysOut)[number]) => [await way.ask(outlets)].flat().join();
  /** These run commands, which take the environment of the moment. */
  const commands = publicWays.filter(({ name }) => /export|passages|OParl|search (?:index|command)/.test(name));
  expect(commands).toHaveLength(7);

  async function expectWithheld() {
    for (const way of publicWays) {
      told.length = 0;
      // A server may take a few seconds to show new text.
      await expect.poll(() => textOf(way), { message: way.name, timeout: 60_000, interval: 500 }).toContain('Yewtree');
      expect(await textOf(way), way.name).not.toContain('Zorblatt');
      if (commands.includes(way)) expect(told.at(-1), way.name).toMatch(howToAnswer);
    }
  }
  await expectWithheld();
  expect((await library.search('letter', { public: true })).warning).toMatch(howToAnswer);
  expect((await library.query('SELECT count(*) FROM decisions', { public: true })).warning).toMatch(howToAnswer);
  expect(await library.search('letter')).not.toHaveProperty('warning');
  expect((await outlets.headers('public', 'search?q=letter')).get('minutebook-warning')).toMatch(howToAnswer);

  vi.stubEnv('MINUTEBOOK_PUBLICATION', 'by-wording');
  expect(await cli('search', 'letter', '--public', '--no-update')).toMatch(/^(?!.*Zorblatt).*Yewtree/s);
  await expectWithheld();
  vi.unstubAllEnvs();

  await library.answerPublication({ answer: 'by-wording', documents: [office] });
  told.length = 0;
  for (const way of publicWays.filter(({ name }) => name !== 'website built by the server'))
    await expect.poll(() => textOf(way), { message: way.name, timeout: 60_000, interval: 500 }).toContain('Zorblatt');
  expect(told).toEqual([]);
});

it('says how to answer, and takes an approval for an answer, but not a review', async () => {
  const { run, json, exiting, store } = cliFor(path.join(newFolder(), 'store'));
  const { web, unanswered } = delivered(newFolder());
  expect((await run('import', web, '--by-wording')).stderr).not.toContain('--already-public');
  expect(await run('import', unanswered)).toMatchObject({ code: 0, stderr: expect.stringContaining('--by-wording') });
  expect((await run('show', office)).stdout).toContain('Nothing of it is public until');
  await json('corrections', 'review', office);
  const publish = ['publish', '--unreviewed', '--no-pdf', '--out', path.join(newFolder(), 'site')];
  expect(await exiting(8, ...publish)).toMatchObject({
    published: 1,
    unanswered: 1,
    leftOut: [{ unanswered: true, advice: expect.stringMatching(howToAnswer), documents: [{ name: 'office.pdf' }] }],
  });
  const exported = ['export', '--to', 'ndjson', '--public', '--out', path.join(newFolder(), 'out')];
  expect(await exiting(8, ...exported)).toMatchObject({ documents: 1, unanswered: 1 });
  expect(await json(...exported, '--from', '2024-05')).toMatchObject({ documents: 1 });
  for (const command of [['decisions'], ['spending'], ['query', 'SELECT 1']])
    expect(await run(...command, '--public')).toMatchObject({ code: 8, stderr: expect.stringMatching(howToAnswer) });
  const mcp = await connectMcp(process.execPath, [program, 'mcp', '--store', store]);
  const { warning } = await mcp.call('search', { query: 'letter' }).finally(() => mcp.client.close());
  expect(warning).toMatch(howToAnswer);
  expect((await run('search', 'letter')).code).toBe(0);

  await json('corrections', 'clear', office);
  expect(await json(...publish)).toMatchObject({ published: 2 });
  expect(await json('import', web, '--already-public')).toMatchObject({ stillNeedApproval: [{ name: 'web.pdf' }] });
  expect(fs.readdirSync(path.join(store, 'format'))).toContain('10.json');
  const refused = await minutebook(['import', web, '--store', store], undefined, {
    MINUTEBOOK_PUBLICATION: 'yes',
  });
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('must be one of already-public') });
});
