// Starts the built product on a new store: a server, an MCP server and the library, with a model and a search index.

import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { newKey } from '#apps/server/access-keys.ts';
import type { Archive } from '../../index.ts';
import { end, minutebook, start, starter } from '../apps/command.ts';
import { connectMcp } from '../apps/mcp-client.ts';
import { scratchFolder } from '../scratch.ts';
import { meilisearchKey, startMeilisearch } from '../servers/meilisearch.ts';
import { startScriptedModel } from '../servers/model.ts';
import { freePort } from '../servers/program.ts';

/** A store with everything that can be asked about it. Each call rejects if the product refuses. */
export interface Outlets {
  readonly folder: string;
  readonly ids: readonly string[];
  readonly library: Archive;
  /** The text of a request with images is a list. */
  readonly model: { readonly url: string; readonly received: { readonly text: unknown }[] };
  /** What the readers of the feed have collected, and their cursors. */
  readonly readers: Record<'feed' | 'export' | 'passages', { cursor: string; readonly documents: Map<string, string> }>;
  cli(...args: string[]): Promise<string>;
  /** Empty for a document that is not found. With a body, it is a POST. */
  http(scope: 'public' | 'review', route: string, body?: object): Promise<string>;
  /** Of a download. It rejects also if that is not found. */
  bytes(scope: 'public' | 'review', route: string): Promise<Uint8Array>;
  mcp(tool: string, values: object): Promise<unknown>;
  /** Pushes, and returns all that the index holds. */
  push(): Promise<string>;
  /** The same without a push. */
  indexed(): Promise<string>;
}

/** Another built checkout can be tested, such as an earlier release. */
const root = process.env.FUZZ_CHECKOUT ?? path.join(import.meta.dirname, '..', '..');
const program = path.join(root, 'bin', 'minutebook.mjs');
const begin = process.env.FUZZ_CHECKOUT ? starter(process.execPath, program) : start;
const run: typeof minutebook = process.env.FUZZ_CHECKOUT ? (...command) => end(begin(...command)) : minutebook;

/**
 * `onPartial` lets a command end with code 8, and gets all that it printed. Unless it `keepsOutputs`, the server leaves
 * the outputs alone, so that each shows what its own command has written.
 */
export async function openOutlets(
  ids: readonly string[],
  onPartial?: (printed: string) => void,
  { keepsOutputs = false } = {},
): Promise<Outlets & { headers(scope: 'public' | 'review', route: string): Promise<Headers> }> {
  const folder = fs.mkdtempSync(path.join(scratchFolder(), 'outlets-'));
  const store = path.join(folder, 'store');
  const library = await (await import(pathToFileURL(path.join(root, 'dist', 'index.js')).href)).openArchive(store);
  const [index, model] = [await startMeilisearch(), await startScriptedModel(() => ({ status: 400, body: {} }))];
  const keys = { public: newKey(['public'], ''), review: newKey(['review'], '') };
  fs.writeFileSync(path.join(folder, 'keys'), `${keys.public.line}\n${keys.review.line}\n`);
  const command = (...args: string[]): Parameters<typeof start> => [
    [...args, '--jobs', '1', '--store', store],
    folder,
    { MINUTEBOOK_MEILISEARCH_KEY: meilisearchKey },
  ];
  const port = await freePort();
  // With a catalogue of its own, the server gains nothing from the work of the other processes.
  const serve = `serve --keys keys --port ${port} --catalogue own.sqlite --site built --update-every ${keepsOutputs ? '6h' : 'never'} --model any --model-url ${model.url}`;
  const server = begin(...command(...serve.split(' ')));
  const ended = end(server);
  const mcp = await connectMcp(process.execPath, [program, 'mcp', '--store', store]);
  onTestFinished(async () => {
    server.kill();
    model[Symbol.dispose]();
    await Promise.all([ended, library.close(), mcp.client.close(), index.close()]);
  });
  await expect.poll(async () => (await fetch(`http://127.0.0.1:${port}/healthz`)).ok, { timeout: 60_000 }).toBe(true);
  const cli: Outlets['cli'] = async (...args) => {
    const { code, stdout, stderr } = await run(...command(...args));
    if (code === 8 && onPartial) onPartial(stdout + stderr);
    else if (code !== 0) throw new Error(`${args[0]} ended with ${code}: ${stderr}`);
    return stdout;
  };
  async function indexed(): Promise<string> {
    const headers = { authorization: `Bearer ${meilisearchKey}` };
    return (await fetch(`${index.url}/indexes/minutebook-items/documents?limit=1000`, { headers })).text();
  }
  return {
    ...{ folder, ids, library, model, cli, indexed, mcp: mcp.results },
    readers: {
      feed: { cursor: '0', documents: new Map() },
      export: { cursor: '0', documents: new Map() },
      passages: { cursor: '0', documents: new Map() },
    },
    async http(scope, route, body) {
      const response = await fetch(`http://127.0.0.1:${port}/v1/${route}`, {
        headers: { authorization: `Bearer ${keys[scope].key}`, 'content-type': 'application/json' },
        ...(body && { method: 'POST', body: JSON.stringify(body) }),
      });
      const text = await response.text();
      if (!response.ok && response.status !== 404) throw new Error(text);
      return response.ok ? text : '';
    },
    async bytes(scope, route) {
      const headers = { authorization: `Bearer ${keys[scope].key}` };
      const response = await fetch(`http://127.0.0.1:${port}/v1/${route}`, { headers });
      if (!response.ok) throw new Error(await response.text());
      return response.bytes();
    },
    async headers(scope, route) {
      const headers = { authorization: `Bearer ${keys[scope].key}` };
      return (await fetch(`http://127.0.0.1:${port}/v1/${route}`, { headers })).headers;
    },
    push: () => cli('push', '--to', 'meilisearch', '--url', index.url).then(indexed),
  };
}
