// The frozen store 0.15.0-answers (see fixtures/stores/README.md).
import { expect, it } from 'vitest';
import { cliFor, copyFrozen } from './frozen-store.ts';

it('keeps the answers to whether files are already public, also in a new extraction', async () => {
  const { json, upgrade } = cliFor(copyFrozen('0.15.0-answers'));
  const expectEffects = async () => {
    expect(await json('publication')).toMatchObject({ alreadyPublic: 1, needsApproval: 2, unanswered: 0 });
    const { hits } = await json('search', 'walnut OR chestnut OR sycamore', '--public');
    const items = hits.map(({ date, number }: Record<string, string>) => `${date} item ${number}`);
    expect(items.sort()).toEqual(['2024-03-05 item 1', '2024-03-05 item 2', '2024-04-02 item 1']);
  };
  await expectEffects();
  await upgrade('0.15.0-answers');
  await expectEffects();
});
