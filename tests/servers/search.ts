// Reads and loads search indices over plain HTTP, independently of the clients that `push` uses.
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Engine } from '#exports/push/engines.ts';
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

/** Loads an export into the index `name` as docs/exports.md describes, and waits until it is searchable. */
export async function postExport(
  engine: Engine,
  url: string,
  folder: string,
  name = 'minutebook-items',
): Promise<void> {
  const read = (file: string): string => fs.readFileSync(path.join(folder, file), 'utf8');
  const parts = fs.readdirSync(folder).filter((file) => /^(bulk|documents)-/.test(file));
  const queries = fs.existsSync(path.join(folder, 'delete-queries.ndjson'))
    ? read('delete-queries.ndjson').trim().split('\n')
    : [];
  if (engine === 'opensearch') {
    await callEngine('PUT', `${url}/_index_template/${name}`, read('index-template.json'));
    for (const part of parts)
      if ((await callEngine('POST', `${url}/_bulk`, read(part), 'application/x-ndjson')).errors)
        throw new Error(`${part} was rejected.`);
    await callEngine('POST', `${url}/${name}/_refresh`);
    for (const query of queries) await callEngine('POST', `${url}/${name}/_delete_by_query?refresh`, query);
    return;
  }
  const index = `${url}/indexes/${name}`;
  await callEngine('PATCH', `${index}/settings`, read('settings.json'));
  for (const part of parts)
    await callEngine('POST', `${index}/documents?primaryKey=id`, read(part), 'application/x-ndjson');
  for (const query of queries) await callEngine('POST', `${index}/documents/delete`, query);
  const tasks = async (statuses: string): Promise<number> =>
    (await callEngine('GET', `${url}/tasks?indexUids=${name}&limit=1&statuses=${statuses}`)).results.length;
  while ((await tasks('enqueued,processing')) > 0) await sleep(100);
  if ((await tasks('failed')) > 0) throw new Error('A task failed.');
}
