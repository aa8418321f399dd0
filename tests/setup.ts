// Runs before each test file, and prepares its process: the compile cache, the environment, seeds and clean-up.
import module from 'node:module';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterAll, afterEach, expect, inject, vi } from 'vitest';
import { holdSparePool } from '#pipeline/public/pdf-writer/spare-pool.ts';
import { packageRoot, programs } from '#pipeline/system/config/installation.ts';
import { wakeThreadPoolRegularly } from '#pipeline/system/thread-pool.ts';
import { setEnvironment } from './environment.ts';
import { fromRoot, isTestIn } from './levels/files.ts';
import { byWordingTests, liveOcrTests } from './levels/levels.ts';
import { removeScratchFolder } from './scratch.ts';
import { hostsFolder } from './warm/hosts.ts';
import { releaseConverter } from './warm/own-process.ts';
import './warm/programs/preload.ts';

afterAll(removeScratchFolder);
afterAll(releaseConverter);
if (hostsFolder) afterAll(holdSparePool());

// Tests run the product's code without its entry points.
wakeThreadPoolRegularly();

// A property tries the same cases in every run, unless another seed is asked for.
fc.configureGlobal({ seed: Number(process.env.FUZZ_SEED ?? 1) });

// A hang may be too rare to reproduce, so its report says what the process was waiting for.
afterEach(({ task }) => {
  const timeout = task.result?.errors?.find(({ message }) => message.startsWith('Test timed out'));
  if (!timeout) return;
  const report = `Still active: ${process.getActiveResourcesInfo().join(', ')}. Test timed out`;
  timeout.message = timeout.message.replace('Test timed out', report);
  if (timeout.stack) timeout.stack = timeout.stack.replace('Test timed out', report);
});

// The cache of the CLI. Its entries are checked against their source, and child processes inherit it.
process.env.NODE_COMPILE_CACHE ??= path.join(packageRoot, 'node_modules', '.cache', 'minutebook');
module.enableCompileCache();
// Node writes the cache when a process exits, but Vitest kills its workers.
afterAll(() => module.flushCompileCache());

if (!inject('isWatching')) await import('./warm/own-imports.ts');

// The next file may run in the same process.
const environment = { ...process.env };
afterAll(() => {
  vi.unstubAllEnvs();
  setEnvironment(environment);
});

// Commands run in this process too, and their output is compared as plain text.
process.env.NO_COLOR = '1';

// Every child process would parse these certificates when it starts. Only the cold tests reach a registry.
if (hostsFolder) delete process.env.NODE_EXTRA_CA_CERTS;

const testFile = fromRoot(expect.getState().testPath ?? '');
if (isTestIn(testFile, liveOcrTests)) process.env.MINUTEBOOK_TEST_OCR = '';
if (isTestIn(testFile, byWordingTests)) process.env.MINUTEBOOK_PUBLICATION = 'by-wording';

// Code under test starts the compiled programs, as an installation does. global-setup.ts has built them.
for (const name of Object.keys(programs)) Object.assign(programs, { [name]: `dist/${name}.js` });
