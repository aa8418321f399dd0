// Updates a catalogue and kills itself after writing a given number of documents.
import { updateCatalogue } from '#catalogue/update.ts';
import { openStore } from '#pipeline/store/objects/address.ts';

const [address = '', file = '', killAfter = ''] = process.argv.slice(2);
await updateCatalogue({
  store: await openStore(address, { create: false }),
  file,
  onProgress(done) {
    if (done === Number(killAfter)) process.kill(process.pid, 'SIGKILL');
  },
});
