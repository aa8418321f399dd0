// Exports a bag, and kills itself with SIGKILL at the first file operation that matches a pattern.
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { exportWithHook } from '../faults.ts';

const [store = '', out = '', pattern = ''] = process.argv.slice(2);

await exportWithHook(await openFolderStore(store, { create: false }), out, (step) => {
  if (new RegExp(pattern).test(step)) process.kill(process.pid, 'SIGKILL');
});
