// The frozen store 0.18.0 (see fixtures/stores/README.md).
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { cliFor, copyFrozen } from './frozen-store.ts';

const march = '8593d920464800ca167f8625a14f256f42e4a6e73a828e13d1c8f49c4484821c';

it('keeps sources, a successor with its edits, answers, a separated case and a followed search', async () => {
  const { store, json, run, upgrade } = cliFor(copyFrozen('0.18.0'), { MINUTEBOOK_PUBLICATION: '' });
  const publicHits = async (word: string) => JSON.parse((await run('search', word, '--public', '--json')).stdout).total;
  const expectEffects = async () => {
    expect((await json('decisions', '--until', '2026-04-30')).decisions).toMatchObject([
      { file: '2026-04-14.txt' },
      { file: '2026-04-14.txt' },
      { file: 'march.txt', text: expect.stringContaining('by June') },
      { file: 'march.txt', topic: 'culture' },
      { file: 'march.txt' },
    ]);
    expect(await Array.fromAsync(['rotten', 'Hester', 'hedge', 'dredge', 'swings'], publicHits)).toEqual([
      1, 0, 1, 0, 1,
    ]);
    const cases: { steps: { title: string }[] }[] = await json('case', '26/1041');
    expect(cases.map(({ steps }) => steps.map(({ title }) => title).join()).sort()).toEqual([
      'Car park',
      'Footbridge,Footbridge',
    ]);
    expect((await run('follow')).stdout).toMatch(/Footbridge.*published/u);
    const { stdout } = await run('sources');
    for (const place of ['minutes', 'http://127.0.0.1:8123/', 'site', 'paused'])
      expect(stdout.toLowerCase()).toContain(place);
    expect((await run('changes', '--failures', '--json')).stdout).toContain('not_pdf');
    const current = JSON.parse(fs.readFileSync(path.join(store, 'current', `${march}.json`), 'utf8'));
    expect(fs.readFileSync(path.join(store, current.record), 'utf8')).toContain('"culture"');
  };
  await expectEffects();
  await upgrade('0.18.0');
  await expectEffects();
});
