// The frozen store 0.19.0-approved (see fixtures/stores/README.md).
import { expect, it } from 'vitest';
import { cliFor, copyFrozen } from './frozen-store.ts';

it('keeps the approvals of unchanged texts and a withdrawal, and hides a masked surname in a list', async () => {
  const { json, run, upgrade } = cliFor(copyFrozen('0.19.0-approved'));
  const search = async () => {
    const { hits } = await json('search', 'footbridge OR boathouse OR meadow OR brook OR grievance', '--public');
    return hits.map(({ date }: { date: string }) => date).sort();
  };
  await upgrade('0.19.0-approved');
  expect(await search()).toEqual(['2026-03-03', '2026-04-07', '2026-06-02']);
  expect((await run('corrections', 'preview', '30b69a3e')).stdout).toContain('cleared by ██████, Plum and Reed');
  expect((await run('corrections', 'preview', '66fbf58c')).stdout).toContain('should [-not-] be sold');
  const { stderr } = await run('publication', '--all', '--already-public');
  expect(stderr).toContain('--id e793534b');
  expect(await search()).not.toContain('2026-07-07');
});
