// Runs before each test file, and keeps it and its child processes from compiling the same TypeScript again.
import module from 'node:module';
import path from 'node:path';
import { afterAll } from 'vitest';
import { packageRoot, programs } from '../pipeline/config/installation.ts';
import { removeScratchFolder } from './scratch.ts';
import { hostsFolder } from './warm/hosts.ts';

afterAll(removeScratchFolder);

// The cache of the CLI. Its entries are checked against their source, and child processes inherit it.
process.env.NODE_COMPILE_CACHE ??= path.join(packageRoot, 'node_modules', '.cache', 'minutebook');
module.enableCompileCache();
// Node writes the cache when a process exits, but Vitest kills its workers.
afterAll(() => module.flushCompileCache());

// Code under test starts the compiled programs, as an installation does. global-setup.ts has built them.
for (const name of Object.keys(programs)) Object.assign(programs, { [name]: `dist/${name}.js` });
if (hostsFolder)
  Object.assign(programs, {
    worker: 'tests/warm/programs/relay.ts',
    'library-host': 'tests/warm/programs/library-host.ts',
  });
