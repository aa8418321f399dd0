// A server renews the website that its app shows while an update may be writing the same folder.
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { openSiteFolder } from '#exports/site/folder/site-folder.ts';
import { Builds } from '#operations/services/builds/builds.ts';
import type { ServiceContext } from '#operations/services/resources.ts';
import { lockOutput } from '#operations/updates/lock.ts';
import { emptyFolder, removeFolders } from '#tests/exports/exporting.ts';
import { meeting, storeWith } from '#tests/exports/site/publishing.ts';
import { withBoundary } from '#tests/protected.ts';

afterAll(removeFolders);

it('waits for the update, and does not fail', async () => {
  const [store, site, { signal }] = [await storeWith(meeting('pond')), emptyFolder(), new AbortController()];
  const catalogue = { file: () => path.join(store.place, 'catalogue.sqlite') };
  const context = { store, site, catalogue, jobs: 1, closing: signal, protectAll: withBoundary(store).protect };
  const builds = new Builds(context as unknown as ServiceContext);
  onTestFinished(() => builds.discard());
  const update = new AsyncDisposableStack();
  update.use(await lockOutput(store, { kind: 'site', place: site }, signal));
  update.use(openSiteFolder(site, signal));
  const status = await builds.start({ kind: 'site', settings: { pdf: false } }, false);
  await sleep(5_000);
  await update.disposeAsync();
  await expect.poll(() => status.state, { timeout: 60_000 }).not.toBe('running');
  expect(status).toMatchObject({ state: 'done', documents: 1, problems: [] });
});
