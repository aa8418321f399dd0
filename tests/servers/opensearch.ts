// Starts a private single-node OpenSearch, from conda-forge's build, for a test.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { freePort, isRoot, requireProgram, startServer } from './program.ts';

export interface SearchServer {
  readonly url: string;
  /** Stops the server and removes its files. */
  close(): Promise<void>;
}

/** OpenSearch must not run as root. */
const nobody = { uid: 65534, gid: 65534 };

export async function startOpenSearch(): Promise<SearchServer> {
  const program = requireProgram('opensearch');
  const home = writableCopy(path.join(fs.realpathSync(program), '..', '..'));
  const port = await freePort();
  const settings = [
    'discovery.type=single-node',
    'network.host=127.0.0.1',
    `http.port=${port}`,
    `transport.port=${await freePort()}`,
    'cluster.routing.allocation.disk.threshold_enabled=false',
  ];
  const server = await startServer({
    file: path.join(home, 'bin', 'opensearch'),
    args: settings.map((setting) => `-E${setting}`),
    env: {
      OPENSEARCH_JAVA_HOME: path.join(program, '..', '..', 'lib', 'jvm'),
      OPENSEARCH_JAVA_OPTS: '-Xms512m -Xmx512m -XX:TieredStopAtLevel=1',
      OPENSEARCH_TMPDIR: path.join(home, 'tmp'),
    },
    spawnOptions: { cwd: home, ...(isRoot && nobody) },
    port,
  });
  return {
    url: `http://127.0.0.1:${port}`,
    async close() {
      await server.kill();
      fs.rmSync(home, { recursive: true, force: true });
    },
  };
}

/** The server writes into its installation, and needs a `plugins` folder that the conda package lacks. */
function writableCopy(installation: string): string {
  const home = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-opensearch-'));
  fs.cpSync(installation, home, { recursive: true });
  for (const folder of ['plugins', 'tmp']) fs.mkdirSync(path.join(home, folder), { recursive: true });
  if (isRoot) execFileSync('chown', ['-R', `${nobody.uid}:${nobody.gid}`, home]);
  return home;
}
