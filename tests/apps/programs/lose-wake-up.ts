// Preloaded into a command and its workers: imitates the fault of glibc that pipeline/system/thread-pool.ts describes.
// One request waits for a later one. The program's name is then appended to the file in WOKEN_PROGRAMS.
import { createHook } from 'node:async_hooks';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** In milliseconds. By then, the work that does not depend on the waiting request has ended. */
const settlingTime = 1_500;

async function nextRequest() {
  // A queued request keeps its process alive.
  using _alive = setInterval(() => undefined, 60_000);
  await sleep(settlingTime);
  const { promise, resolve } = Promise.withResolvers<void>();
  const hook = createHook({ init: (_id, type) => type.startsWith('FSREQ') && resolve() }).enable();
  await promise;
  hook.disable();
}

const { readdir } = fs.promises;
let lost: Promise<void> | undefined;
Object.assign(fs.promises, {
  async readdir(...args: Parameters<typeof readdir>) {
    lost ??= nextRequest().then(() =>
      fs.appendFileSync(process.env.WOKEN_PROGRAMS ?? '', `${path.basename(process.argv[1] ?? '')}\n`),
    );
    await lost;
    return readdir(...args);
  },
});
syncBuiltinESMExports();
