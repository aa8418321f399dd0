// The frozen store of 0.2.0 (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { openLearner } from '#learning/store/learner.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { withAnswers } from '../answers.ts';
import { hashesBelow } from '../apps/command.ts';
import { cliFor, ids, newFolder, pdfOf } from './frozen-store.ts';

const release = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.2.0');
const frozen = path.join(release, 'store');

it('serves a store of 0.2.0, and still selects and forces its profile, which it has no examples to learn again from', async () => {
  const { store, json, run, upgrade } = cliFor(newFolder());
  fs.cpSync(frozen, store, { recursive: true });
  const profiles = await json('profiles', 'list', '--all');
  expect(profiles).toMatchObject([
    { name: 'parish', active: false, documents: 0 },
    { name: 'parish', active: true, documents: 2 },
  ]);
  const cursor = fs.readFileSync(path.join(release, 'cursor.txt'), 'utf8').trim();
  const { changes } = await json('changes', '--since', cursor);
  expect(changes).toHaveLength(2);
  expect(changes).toContainEqual(expect.objectContaining({ op: 'upsert', document: ids.scan }));

  const again = await upgrade('0.2.0');
  expect(again).toMatchObject({ read: 3, failed: 0 });
  const out = newFolder();
  withAnswers(store);
  await json('export', '--to', 'opensearch', '--since', cursor, '--out', out);
  const indexed = JSON.parse(fs.readFileSync(path.join(out, 'bulk-00001.ndjson'), 'utf8').split('\n')[1] ?? '');
  expect(indexed.keywords).toBeInstanceOf(Array);

  expect((await run('reextract', '--where', 'false')).stderr).toMatch(/"parish".*only its word lists.*no reviewed/);
  expect(await json('profiles', 'list', '--all')).toEqual(profiles);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
  expect(hashesBelow(store)).toMatchObject(hashesBelow(frozen, (file) => !file.startsWith('catalogue')));
});

it('says that old weights are ignored and what to do, until the profile is replaced', async () => {
  const { store, json, run } = cliFor(newFolder());
  fs.cpSync(frozen, store, { recursive: true });
  const warnedTemplates = async () => {
    const { templates } = await openLearner(await openStore(store, { create: false })).queue(10);
    return templates.filter(({ weightsIgnored }) => weightsIgnored).map(({ profile }) => profile?.name);
  };
  const warned = { code: 0, stderr: expect.stringMatching(/"parish".*weights are ignored.*minutebook retry/) };
  for (const command of [['status'], ['profiles', 'list'], ['import', pdfOf(ids.council), '--jobs', '1']])
    expect(await run(...command), command[0]).toMatchObject(warned);
  expect((await run('status', '--json')).stderr).toBe('');
  expect(await warnedTemplates()).toContain('parish');

  const [file, old] = [path.join(newFolder(), 'parish.json'), await json('profiles', 'show', 'parish')];
  fs.writeFileSync(file, JSON.stringify(old));
  expect((await run('profiles', 'add', file)).stderr).toMatch(/weights are ignored.*--from FILE --out FILE/);

  fs.writeFileSync(file, JSON.stringify({ ...old, learned: undefined }));
  await json('profiles', 'add', file);
  expect((await run('status')).stderr).not.toContain('weights');
  expect(await warnedTemplates()).toEqual([]);
});
