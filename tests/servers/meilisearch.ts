// Starts a private Meilisearch server for a test.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { SearchServer } from './opensearch.ts';
import { freePort, requireProgram, startServer } from './program.ts';

export const meilisearchKey = 'not-a-secret-of-anyone';

export async function startMeilisearch(): Promise<SearchServer> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-meilisearch-'));
  const port = await freePort();
  const server = await startServer({
    file: requireProgram('meilisearch'),
    args: ['--no-analytics', '--http-addr', `127.0.0.1:${port}`, '--master-key', meilisearchKey, '--log-level', 'WARN'],
    spawnOptions: { cwd: folder },
    port,
  });
  return {
    url: `http://127.0.0.1:${port}`,
    async close() {
      await server.kill();
      fs.rmSync(folder, { recursive: true, force: true });
    },
  };
}
