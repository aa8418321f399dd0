// The frozen store 0.19.0 (see fixtures/stores/README.md).
import fs from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { startS3 } from '../servers/s3.ts';
import { cliFor, copyFrozen, newFolder } from './frozen-store.ts';

const open = ['Midsummer', 'crimson', 'swings', 'dredge'];
const hidden = ['Hester', 'turquoise', 'awning', 'trespass', 'wardens', 'boathouse', 'hedge'];

it('keeps versions, a removal, a take-down, restrictions, filters and the history of a website', async () => {
  const s3 = await startS3('minio');
  onTestFinished(async () => {
    await s3.kill();
    fs.rmSync(s3.folder, { recursive: true, force: true });
  });
  const root = newFolder();
  const at = (...names: string[]) => path.join(root, ...names);
  fs.renameSync(copyFrozen('0.19.0'), at('minutes-store'));
  const { exiting, json, run, upgrade } = cliFor(at('minutes-store'), s3.environment);
  const shown = async (code = 0) => {
    const out = newFolder();
    await exiting(code, 'export', '--to', 'ndjson', '--public', '--out', out);
    const records = fs.readFileSync(path.join(out, 'records.ndjson'), 'utf8');
    return [...open, ...hidden].filter((word) => records.includes(word));
  };
  expect(await shown()).toEqual(open);
  await upgrade('0.19.0');
  expect(await shown()).toEqual(open);
  expect((await run('sources')).stdout).toContain('Meetings from 2026-01-01. Without youth.');
  expect(await json('query', "SELECT count(*) AS n FROM meetings WHERE date = '2026-07-14'")).toEqual([{ n: 1 }]);

  // The store knows that this page is its own, and what its feed has said.
  const { client } = openRequests(s3.service);
  await client.makeBucket('web');
  await client.putObject('web', 'minutes/index.html', 'An earlier build');
  await json('publish', '--out', 's3://web/minutes', '--no-pdf', '--no-remember');
  const entriesIn = (feed: string) => feed.match(/<(?:id|updated)>[^<]+/g)?.sort();
  const published = fs.readFileSync(new URL('../../fixtures/stores/0.19.0/feed.xml', import.meta.url), 'utf8');
  expect(entriesIn(await text(await client.getObject('web', 'minutes/feed.xml')))).toEqual(entriesIn(published));

  fs.mkdirSync(at('minutes', 'closed'), { recursive: true });
  const heading = (day: string) =>
    `Elm Park Trust\nMinutes of the Board meeting held on ${day} 2026\nPresent: Ada Finch (Chair), Boris Plum, Cora Reed`;
  fs.writeFileSync(
    at('minutes', 'october.txt'),
    `${heading('13 October')}\n\n1. Hedge\n\nRESOLVED to cut the hedge.\n`,
  );
  await json('sources', 'resume', '/tmp/archive/minutes');
  await json('import', at('minutes'), '--text-files', '--already-public', '--jobs', '1');
  const folders = (await json('sources')).places.filter(({ kind }: { kind: string }) => kind.endsWith('folder'));
  expect(folders).toMatchObject([
    { kind: 'folder', answer: 'already-public', waitsFor: [expect.any(String)] },
    { kind: 'subfolder', place: fs.realpathSync(at('minutes', 'closed')), answer: 'needs-approval' },
  ]);

  // The removed minutes, with other bytes.
  const kiosk =
    'The tenant of the kiosk has asked for a lower rent, since the awning leaks whenever it rains.\n\nRESOLVED to mend the awning before the summer.';
  fs.writeFileSync(at('again.txt'), `${heading('12 May')}\n\n\n1. Kiosk\n\n${kiosk}\n\n`);
  await run('import', at('again.txt'), '--text-files', '--already-public', '--jobs', '1');
  expect(await json('query', "SELECT publication_answer AS answer FROM documents WHERE name = 'again.txt'")).toEqual([
    { answer: 'already-public' },
  ]);
  // The export says that it lacks that file, which is held.
  expect(await shown(8)).toEqual(open);
}, 240_000);
