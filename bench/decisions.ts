// Compares a change of filter on the page Decisions with a search, over HTTP: `node bench/decisions.ts STORE [WORDS…]`.
// Each is the two requests that its page makes. No request is repeated, because the server caches its results.
import { setTimeout } from 'node:timers/promises';
import { serveReview } from '#apps/server/review.ts';
import type { DecisionPage } from '#catalogue/decisions/schema.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';

const [store = 'minutes-store', ...given] = process.argv.slice(2);
const words =
  given.length > 0 ? given : 'budget zoning park contract police housing street water library permit'.split(' ');
const server = await serveReview({ store, configuration: defaultConfiguration, jobs: 1, port: 0, author: 'Benchmark' });

const ask = (route: string, query: Record<string, string> = {}): Promise<Response> =>
  fetch(`${server.address}/v1/${route}?${new URLSearchParams(query)}`, {
    headers: { authorization: `Bearer ${server.key}` },
  });

async function milliseconds(...requests: Parameters<typeof ask>[]): Promise<number> {
  const start = performance.now();
  for (const response of await Promise.all(requests.map((request) => ask(...request)))) {
    const text = await response.text();
    if (!response.ok) throw new Error(text);
  }
  return performance.now() - start;
}

const counting = { limit: '0', facets: 'true', countBy: 'year,quarter,month' };
const search = (q: string): Promise<number> => milliseconds(['search', { q }], ['search/facets', { q }]);
const filter = (query: Record<string, string>): Promise<number> =>
  milliseconds(['decisions', query], ['decisions', { ...query, ...counting }]);
const median = (times: readonly number[]): number => times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] ?? 0;

try {
  while ((await ask('overview')).status === 503) await setTimeout(1_000);
  await search('meeting');
  const first = await filter({});
  const { total, facets, counts } = (await (await ask('decisions', counting)).json()) as DecisionPage;
  const filters = [
    ...[{ divided: 'true' }, { outcome: 'adopted' }, { outcome: 'rejected,postponed' }, { uncertain: 'false' }],
    ...[{ minSum: '100000', sort: 'largest' }, { sort: 'oldest' }],
    ...(facets?.body.slice(0, 1).map(({ value }) => ({ body: value })) ?? []),
    ...(facets?.movedBy.slice(0, 1).map(({ value }) => ({ movedBy: value })) ?? []),
    ...(facets?.missedBy.slice(0, 1).map(({ value }) => ({ missedBy: value })) ?? []),
    ...(counts?.year?.slice(1, 2).map(({ value }) => ({ from: value ?? '2000' })) ?? []),
  ] as Record<string, string>[];
  const times = { search: [] as number[], filter: [] as number[], words: [] as number[] };
  for (const [index, word] of words.entries()) {
    times.search.push(await search(word));
    times.words.push(await filter({ query: word }));
    const next = filters[index];
    if (next) times.filter.push(await filter(next));
  }
  console.log(`${total} decisions; the first view after a change takes ${first.toFixed(0)} ms`);
  for (const [name, each] of Object.entries(times)) {
    const ratio = (median(each) / median(times.search)).toFixed(2);
    console.log(
      `${name}: median ${median(each).toFixed(0)} ms, ${ratio} times a search; at most ${Math.max(...each).toFixed(0)} ms`,
    );
  }
} finally {
  await server.close();
}
