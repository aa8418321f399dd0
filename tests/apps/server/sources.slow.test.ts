// Who may give a server a source, which addresses it refuses, and that it repeats updates.
import { expect, it, onTestFinished } from 'vitest';
import { temporaryKey } from '#apps/server/access-keys.ts';
import { type ServeOptions, serve } from '#apps/server/serve.ts';
import { defaultConfiguration as configuration } from '#pipeline/system/config/configuration.ts';
import { pdfOf } from '#tests/operations/revisions.ts';
import { clerkIn, meetings } from '#tests/operations/updates/clerk.ts';
import { startCouncilSite } from '#tests/servers/council-site.ts';

const [admin, reviewer] = [temporaryKey(['admin'], 'Ann'), temporaryKey(['review', 'write'], 'Bo')];

async function startServer(store: string, options: Partial<ServeOptions> = {}) {
  const keys = [admin.accessKey, reviewer.accessKey];
  const network = { host: '127.0.0.1', port: 0, redis: null, takeFrom: null, publicEndpoint: null };
  const server = await serve({ ...network, store, jobs: 1, configuration, keys, logLevel: 'silent', ...options });
  onTestFinished(server.close);
  return async (method: string, path: string, body?: object, { key } = admin) => {
    const headers = { authorization: `Bearer ${key}`, ...(body && { 'content-type': 'application/json' }) };
    const response = await fetch(server.address + path, { method, headers, body: JSON.stringify(body) });
    return { ...Object(await response.json()), status: response.status };
  };
}

const patiently = { timeout: 90_000, interval: 500 };

it('takes sources only from an administrator, and no private address', async () => {
  const council = await startCouncilSite();
  const { at, update } = clerkIn();
  const call = await startServer(at('minutes-store'));
  const source = { place: council.url };
  for (const path of ['sources', 'source-previews', 'updates', 'sources/0123abcd/resumption'])
    expect(await call('POST', `/v1/${path}`, source, reviewer)).toMatchObject({ status: 403 });
  expect(await call('GET', '/v1/sources', undefined, reviewer)).toMatchObject({ status: 403 });
  for (const place of ['minutes', at('missing'), at('minutes-store'), `${council.url}?token=secret`])
    expect(await call('POST', '/v1/sources', { place })).toMatchObject({ status: 400 });

  const refused = { problems: [{ code: 'private_address' }] };
  expect(await call('POST', '/v1/source-previews', source)).toMatchObject({ count: 0, ...refused });
  await call('POST', '/v1/sources', source);
  await expect
    .poll(() => call('GET', '/v1/sources'), patiently)
    .toMatchObject({ running: false, places: [{ last: refused }] });
  // The operator's own command must not fetch it either.
  expect((await update()).problems).toEqual(['old private_address']);
  expect(council.requests).toEqual([]);
});

it('repeats updates, also of a private address that its operator allows', async () => {
  const council = await startCouncilSite();
  council.put('2024/december.pdf', (await pdfOf(meetings.december)).bytes);
  const { at } = clerkIn();
  const call = await startServer(at('minutes-store'), { allowPrivateAddresses: true, updateEvery: 1000 });
  await call('POST', '/v1/sources', { place: council.url, answer: 'needs-approval' });
  const overview = () => call('GET', '/v1/overview', undefined, reviewer);
  await expect.poll(overview, patiently).toMatchObject({ documents: 1 });
  council.put('2025/january.pdf', (await pdfOf(meetings.january)).bytes);
  await expect.poll(overview, patiently).toMatchObject({ documents: 2 });
  expect(council.downloads()).toEqual(['2024/december.pdf', '2025/january.pdf']);
});

it('no longer writes to a website that was removed from the outputs', async () => {
  const { at, save } = clerkIn();
  await save('in/december.pdf', meetings.december);
  const call = await startServer(at('minutes-store'), { site: at('site') });
  const updated = (count: number) =>
    expect
      .poll(() => call('GET', '/v1/sources'), patiently)
      .toMatchObject({ running: false, places: [{ last: { count } }] });
  await call('POST', '/v1/sources', { place: at('in'), answer: 'already-public' });
  await updated(1);
  const builds = () => call('GET', '/v1/builds', undefined, reviewer);
  const { id } = await call('POST', '/v1/builds', { kind: 'site', settings: { pdf: false } }, reviewer);
  await expect.poll(builds, patiently).toMatchObject({ builds: [{ state: 'done' }] });
  const { places } = await call('GET', '/v1/sources');
  await call('DELETE', `/v1/sources/${places[1].id}`);
  await Promise.all([save('in/january.pdf', meetings.january), save('in/february.pdf', meetings.february)]);
  await call('POST', '/v1/updates');
  await updated(2);
  expect(await builds()).toMatchObject({ builds: [{ id, outdated: true }] });
});
