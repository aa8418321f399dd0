// Reads and loads search indices over plain HTTP, independently of the clients that `push` uses.
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Engine } from '../../exports/push/engines.ts';
import { meilisearchKey, startMeilisearch } from './meilisearch.ts';
import { startOpenSearch } from './opensearch.ts';

export const startEngine = { opensearch: startOpenSearch, meilisearch: startMeilisearch };
export const searchEnvironment = { MINUTEBOOK_MEILISEARCH_KEY: meilisearchKey };

export async function callEngine(method: string, url: string, body: string | null = null, type = 'application/json') {
  const headers = { 'content-type': type, authorization: `Bearer ${meilisearchKey}` };
  const response = await fetch(url, { method, body, headers });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${url}: ${response.status} ${text}`);
  return JSON.parse(text);
}

export const byId = (documents: readonly { id: string }[]) => Object.fromEntries(documents.map((one) => [one.id, one]));

export async function indexContent(engine: Engine, url: string, index: string) {
  if (engine === 'meilisearch')
    return byId((await callEngine('GET', `${url}/indexes/${index}/documents?limit=9999`)).results);
  await callEngine('POST', `${url}/${index}/_refresh`);
  const { hits } = await callEngine('GET', `${url}/${index}/_search?size=9999`);
  return byId(hits.hits.map((hit: { _source: object }) => hit._source));
}

/** Loads an export into `minutebook-items` as docs/exports.md describes, and waits until it is searchable. */
export async function postExport(engine: Engine, url: string, folder: string): Promise<void> {
  const read = (name: string): string => fs.readFileSync(path.join(folder, name), 'utf8');
  const parts = fs.readdirSync(folder).filter((name) => /^(bulk|documents)-/.test(name));
  if (engine === 'opensearch') {
    await callEngine('PUT', `${url}/_index_template/minutebook-items`, read('index-template.json'));
    for (const part of parts)
      if ((await callEngine('POST', `${url}/_bulk`, read(part), 'application/x-ndjson')).errors)
        throw new Error(`${part} was rejected.`);
    await callEngine('POST', `${url}/minutebook-items/_refresh`);
    return;
  }
  const index = `${url}/indexes/minutebook-items`;
  await callEngine('PATCH', `${index}/settings`, read('settings.json'));
  for (const part of parts)
    await callEngine('POST', `${index}/documents?primaryKey=id`, read(part), 'application/x-ndjson');
  const tasks = async (statuses: string): Promise<number> =>
    (await callEngine('GET', `${url}/tasks?indexUids=minutebook-items&limit=1&statuses=${statuses}`)).results.length;
  while ((await tasks('enqueued,processing')) > 0) await sleep(100);
  if ((await tasks('failed')) > 0) throw new Error('A task failed.');
}
