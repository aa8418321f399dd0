// Publishes a store, and kills itself before the first write that matches a pattern.
import { publishSite } from '#exports/site/publish.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { assumeProtected } from '#tests/protected.ts';
import { beforeEachWrite } from '../faults.ts';

const [address = '', out = '', pattern = ''] = process.argv.slice(2);
const store = await openFolderStore(address, { create: false });
using _ = beforeEachWrite(out, (step) => new RegExp(pattern).test(step) && process.kill(process.pid, 'SIGKILL'));
const { signal } = new AbortController();
await publishSite({ store: await assumeProtected(store), jobs: 1, signal, startStep: () => () => undefined }, out, {
  pdf: false,
});
