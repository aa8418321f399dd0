// What is found on the kinds of pages that councils have, and what is left alone.
import net from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openStore } from '#pipeline/store/objects/address.ts';
import { WebDelivery, type WebOptions } from '#sources/delivery.ts';
import { withoutSecrets } from '#sources/web/address.ts';
import { type Network, systemNetwork } from '#sources/web/guard.ts';
import { sitePage, startCouncilSite } from '../servers/council-site.ts';

async function find(address: string, options: Partial<WebOptions> = {}) {
  const defaults = { allowPrivateAddresses: true, depth: 3, maxDocuments: 100, signal: new AbortController().signal };
  await using delivery = new WebDelivery(await openStore(null, { create: false }), { ...defaults, ...options });
  const { documents, failedDownloads } = await delivery.find([address]);
  return { names: documents.map(({ name }) => name), codes: failedDownloads.map(({ code }) => code), documents };
}

async function siteWith(pages: Record<string, string>) {
  const site = await startCouncilSite();
  for (const [path, content] of Object.entries(pages)) site.route(path, { body: sitePage('Council', content) });
  return { ...site, paths: () => site.requests.map(({ path }) => path) };
}

it.each([
  [
    '<table><tr><th>Date<th>Agenda<th>Minutes<tr><td>12 March 2024<td><a href="1.pdf">PDF</a><td><a href="2.pdf">PDF</a></table>',
    ['12 March 2024 Agenda PDF', '12 March 2024 Minutes PDF'],
  ],
  [
    '<p>3/12/2024 <a href="1.pdf">Agenda</a> | <a href="2.pdf">Minutes</a><br>4/9/2024 <a href="3.pdf">Agenda</a></p>',
    ['3-12-2024 Agenda', '3-12-2024 Minutes', '4-9-2024 Agenda'],
  ],
  [
    '<h3>12. marts 2024</h3><ul><li><a href="1.pdf">Dagsorden</a><li><a href="2.docx">Referat</a><li><a href="plan.pdf">Lokalplan</a></ul>',
    ['12. marts 2024 Dagsorden', '12. marts 2024 Referat', 'Lokalplan'],
  ],
  [
    '<a href="m%C3%B8de-2024-03-12.pdf"><img src="i.png"></a> <a href="a.ics">Calendar</a> <a href="a.jpg">Photo</a>',
    ['møde-2024-03-12'],
  ],
  [
    '<a href="a.pdf?type=1&token=x">Minutes of 1 May 2024</a><br><a href="a.pdf?type=1&token=y">Minutes of 5 June 2024</a>',
    ['Minutes of 5 June 2024', 'Minutes of 1 May 2024'],
  ],
  ['<a href="1.pdf">../../Minutes\u0007 of 1 May 2024</a>', ['-..-Minutes of 1 May 2024']],
])('names the documents of %s', async (content, names) => {
  const site = await siteWith({ '/list': content });
  expect((await find(`${site.origin}/list`)).names).toEqual(names);
});

it('follows years, meetings and further pages of a list, but takes nothing from news, and leaves an endless calendar', async () => {
  const site = await siteWith({
    '/council': `<a href="/arkiv">Referater</a> <a href="/calendar?month=1">Meeting calendar</a> <a href="/jobs">Jobs</a>
      <a href="/story">Road closed on 3 May 2024</a>`,
    '/story': '<a href="/map.pdf">Map</a>',
  });
  const numberIn = (url = '') => Number(/\d+/.exec(url)?.[0] ?? 1);
  site.route('/calendar', ({ url }, response) =>
    response.end(`<a rel="next" href="?month=${numberIn(url) + 1}">Next</a>`),
  );
  site.route('/arkiv', ({ url }, response) => {
    const page = numberIn(url);
    const next = page < 8 ? `<a href="?page=${page + 1}">Næste</a>` : '';
    response.end(sitePage('Referater', `<a href="/meeting?id=${page}">${page}. maj 2024</a>${next}`));
  });
  site.route('/meeting', ({ url }, response) =>
    response.end(
      `<base href="/docs/"><h1>Byrådet ${numberIn(url)}. maj 2024</h1><a href="${numberIn(url)}.pdf">Referat</a>`,
    ),
  );
  const { documents, codes } = await find(`${site.origin}/council`);
  expect(documents.map(({ address }) => address.slice(site.origin.length))).toEqual(
    [8, 7, 6, 5, 4, 3, 2, 1].map((n) => `/docs/${n}.pdf`),
  );
  expect(codes).toEqual([]);
  expect(site.paths().filter((path) => path.startsWith('/calendar')).length).toBeLessThan(16);
  expect(await find(`${site.origin}/council`, { maxDocuments: 2 })).toMatchObject({
    names: { length: 2 },
    codes: ['incomplete'],
  });
  expect((await find(`${site.origin}/council`, { depth: 0 })).codes).toEqual(['no_documents']);
});

it('recognises files without an extension on another host, and asks for only two of them', async () => {
  const files = await siteWith({});
  files.route('/ViewFile', { headers: { 'content-disposition': 'attachment; filename="a.pdf"' }, body: '%PDF-' });
  const rows = [1, 2, 3, 4].map(
    (day) => `<li>${day} May 2024 <a href="${files.origin}/ViewFile?id=${day}">Minutes</a>`,
  );
  const site = await siteWith({ '/list': rows.join('') });
  expect((await find(`${site.origin}/list`)).names).toHaveLength(4);
  expect(files.paths()).toEqual(['/robots.txt', '/ViewFile?id=4', '/ViewFile?id=3']);
});

it.each([
  ['needs_javascript', { body: '<div id="app"></div><script src="app.js"></script>' }],
  ['sign_in', { body: '<form><input type="password"></form>' }],
  ['sign_in', { status: 401 }],
  ['sign_in', { status: 302, headers: { location: '/list' } }],
  ['not_found', { status: 302, headers: { location: 'file:///minutes.pdf' } }],
  ['unavailable', { status: 429, headers: { 'retry-after': '3600' } }],
  ['no_documents', { body: sitePage('Page not found', 'Sorry.') }],
])('reports %s for %j', async (code, reply) => {
  const site = await siteWith({});
  site.route('/list', reply);
  expect(await find(`${site.origin}/list`)).toMatchObject({ names: [], codes: [code] });
});

it('says so if a list has years that only a script can show', async () => {
  const site = await siteWith({ '/list': '<a href="javascript:year(2023)">2023</a> <a href="a.pdf">Minutes</a>' });
  expect(await find(`${site.origin}/list`)).toMatchObject({ names: { length: 1 }, codes: ['needs_javascript'] });
});

it('obeys robots.txt, also after a redirect, and waits as Retry-After says', async () => {
  const site = await siteWith({ '/closed/list': '<a href="/a.pdf">Minutes</a>' });
  site.route('/robots.txt', { body: 'User-agent: *\nDisallow: /closed' });
  site.route('/list', { status: 302, headers: { location: '/closed/list' } });
  site.throttle(1, 2);
  const started = Date.now();
  expect((await find(`${site.origin}/list`)).codes).toEqual(['forbidden_by_robots']);
  expect(Date.now() - started).toBeGreaterThan(1_900);
  expect(site.paths()).toEqual(['/robots.txt', '/robots.txt', '/list']);
});

/** Every connection goes to the test's own site, whatever address it is for. */
function networkOf(origin: string, resolve: (name: string) => string[]) {
  for (const name of ['http_proxy', 'https_proxy', 'HTTP_PROXY', 'HTTPS_PROXY']) vi.stubEnv(name, '');
  onTestFinished(() => void vi.unstubAllEnvs());
  const connected: string[] = [];
  const network: Network = {
    resolve: async (name) =>
      (net.isIP(name) ? [name] : resolve(name)).map((address) => ({ address, family: net.isIP(address) })),
    connectorTo: (addresses) => (_, done) => {
      connected.push(...addresses.map(({ address }) => address));
      const socket = net.connect(Number(new URL(origin).port), '127.0.0.1', () => done(null, socket));
    },
  };
  return { connected, options: { network, allowPrivateAddresses: false } };
}

const publicAddress = '93.184.216.34';

it.each([
  '127.0.0.1',
  '10.1.2.3',
  '192.168.0.9',
  '169.254.7.7',
  '100.64.0.1',
  '0.0.0.0',
  '::1',
  'fd00::1',
  '::ffff:10.0.0.1',
  '64:ff9b::a00:1',
])('refuses a name that also resolves to %s', async (address) => {
  const { connected, options } = networkOf((await siteWith({})).origin, () => [publicAddress, address]);
  expect([(await find('http://council.invalid/list', options)).codes, connected]).toEqual([['private_address'], []]);
});

it('refuses a private address after a redirect, and when a name changes its address', async () => {
  const site = await siteWith({ '/list': '<a href="a.pdf">Minutes of 1 May 2024</a>' });
  site.route('/name', { status: 302, headers: { location: 'http://inner.invalid/list' } });
  site.route('/number', { status: 302, headers: { location: site.url } });
  const { connected, options } = networkOf(site.origin, (name) => [
    name === 'inner.invalid' ? '10.0.0.1' : publicAddress,
  ]);
  expect((await find('http://council.invalid/list', options)).names).toHaveLength(1);
  for (const path of ['name', 'number'])
    expect((await find(`http://council.invalid/${path}`, options)).codes).toEqual(['private_address']);
  expect(new Set(connected)).toEqual(new Set([publicAddress]));
  site.route('/robots.txt', { headers: { connection: 'close' } });
  const answers = [publicAddress];
  const changing = networkOf(site.origin, () => [answers.pop() ?? '10.0.0.1']);
  expect((await find('http://council.invalid/list', changing.options)).codes).toEqual(['private_address']);
});

it('follows a public site into no private network, even for a user who may name a private address', async () => {
  const site = await siteWith({});
  site.route('/name', { status: 302, headers: { location: site.url } });
  site.put('2024/a.pdf', Buffer.from('%PDF-'));
  const { options } = networkOf(site.origin, () => [publicAddress]);
  const allowed = { ...options, allowPrivateAddresses: true };
  expect((await find('http://council.invalid/name', allowed)).codes).toEqual(['private_address']);
  expect(site.paths()).toEqual(['/robots.txt', '/name']);
  expect((await find(site.url, allowed)).names).toHaveLength(1);
});

it('connects to the address that it has checked, without resolving the name again', async () => {
  const site = await siteWith({ '/list': '<a href="a.pdf">Minutes of 1 May 2024</a>' });
  const { options } = networkOf(site.origin, () => [publicAddress]);
  const connectorTo = () => systemNetwork.connectorTo([{ address: '127.0.0.1', family: 4 }]);
  const address = `http://council.invalid:${new URL(site.origin).port}/list`;
  expect((await find(address, { ...options, network: { ...options.network, connectorTo } })).names).toHaveLength(1);
});

it('uses the proxy, and checks the name before it does', async () => {
  const proxy = await siteWith({ 'http://council.invalid/list': '<a href="a.pdf">Minutes of 1 May 2024</a>' });
  const { options } = networkOf(proxy.origin, (name) => [name === 'inner.invalid' ? '10.0.0.1' : publicAddress]);
  vi.stubEnv('http_proxy', proxy.origin);
  expect((await find('http://council.invalid/list', options)).names).toHaveLength(1);
  expect((await find('http://inner.invalid/list', options)).codes).toEqual(['private_address']);
  expect(proxy.paths().join()).not.toContain('inner');
});

it('sends the proxy a name that does not resolve only if the user gave such a name, and may', async () => {
  const proxy = await siteWith({ 'http://inner.invalid/list': '<a href="a.pdf">Minutes of 1 May 2024</a>' });
  proxy.route('http://council.invalid/list', { status: 302, headers: { location: 'http://inner.invalid/list' } });
  const { options } = networkOf(proxy.origin, (name) => {
    if (name === 'council.invalid') return [publicAddress];
    throw new Error('ENOTFOUND');
  });
  const allowed = { ...options, allowPrivateAddresses: true };
  vi.stubEnv('http_proxy', proxy.origin);
  expect((await find('http://inner.invalid/list', options)).codes).toEqual(['private_address']);
  expect((await find('http://council.invalid/list', allowed)).codes).toEqual(['private_address']);
  expect(proxy.paths().join()).not.toContain('inner');
  expect((await find('http://inner.invalid/list', allowed)).names).toHaveLength(1);
});

it.each([
  ['https://clerk:pw@a.example/m.pdf#page=2', 'https://a.example/m.pdf'],
  ['https://a.example/View;jsessionid=AB12?id=4&access_token=x&key=7', 'https://a.example/View?id=4&key=7'],
  ['https://a.example/m.pdf?X-Amz-Credential=x&X-Amz-Signature=y', 'https://a.example/m.pdf'],
  ['https://a.example/View?sessionId=45&policy=2', 'https://a.example/View?sessionId=45&policy=2'],
  ['https://a.example/m.pdf?sv=1&se=2&sig=x', 'https://a.example/m.pdf'],
])('keeps of %s only %s', (address, kept) => expect(withoutSecrets(address)).toBe(kept));
