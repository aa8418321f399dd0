// The frozen stores 0.18.0 and 0.18.0-restricted (see fixtures/stores/README.md).
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { cliFor, copyFrozen, newFolder } from './frozen-store.ts';

const march = '8593d920464800ca167f8625a14f256f42e4a6e73a828e13d1c8f49c4484821c';

it('keeps sources, a successor with its edits, answers, a separated case and a followed search', async () => {
  const { store, json, run, upgrade } = cliFor(copyFrozen('0.18.0'));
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
  expect((await upgrade('0.18.0')).checks).toContainEqual(expect.objectContaining({ name: 'web-sources' }));
  await expectEffects();
});

it.each(['after', 'before'])(
  'keeps new files from the public %s the upgrade of a restricted body and subfolder',
  async (when) => {
    const root = newFolder();
    fs.renameSync(copyFrozen('0.18.0-restricted'), path.join(root, 'minutes-store'));
    const { json, upgrade } = cliFor(path.join(root, 'minutes-store'));
    if (when === 'after') await upgrade('0.18.0-restricted');
    fs.mkdirSync(path.join(root, 'minutes', 'closed'), { recursive: true });
    for (const [file, body, day, matter] of [
      ['june.txt', 'Board', '9 June', 'hedge'],
      ['july.txt', 'Staffing Committee', '14 July', 'pension'],
      ['closed/august.txt', 'Board', '11 August', 'lawsuit'],
    ] as const) {
      const heading = `Elm Park Trust\nMinutes of the ${body} meeting held on ${day} 2026\nPresent: Ada Finch (Chair), Boris Plum`;
      fs.writeFileSync(
        path.join(root, 'minutes', file),
        `${heading}\n\n1. The ${matter}\n\nRESOLVED to settle the ${matter}.\n`,
      );
    }
    await json('sources', 'resume');
    await json('update', '--jobs', '1');
    const rows = await json(
      'query',
      "SELECT name FROM documents WHERE publication_answer = 'needs-approval' ORDER BY 1",
    );
    expect(rows).toEqual(['august.txt', 'july.txt', 'june.txt', 'lease.txt', 'staffing.txt'].map((name) => ({ name })));
    expect(await json('publication')).toMatchObject({ alreadyPublic: 1, unanswered: 0 });
    expect((await json('sources')).places).toMatchObject([
      { kind: 'folder', answer: 'already-public', waitsFor: [expect.any(String)] },
      { kind: 'subfolder', place: fs.realpathSync(path.join(root, 'minutes', 'closed')), answer: 'needs-approval' },
    ]);
    await json('publication', '--body', 'Staffing', '--already-public');
    expect((await json('sources')).places[0]).not.toHaveProperty('waitsFor');
  },
);
