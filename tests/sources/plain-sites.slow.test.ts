// A search of plain pages follows links for what they give, keeps to its list and its budget, and names its gaps.
import { expect, it } from 'vitest';
import { link, page, siteOf } from './site.ts';

const [march, november] = [link('/new.pdf', 'Minutes, 12 March 2024'), link('/old.pdf', 'Minutes, 14 November 2023')];
const [marts, ældre] = [link('/new.pdf', 'Referat 12. marts 2024'), link('/old.pdf', '14. november 2023')];

const older = page('Minutes', november);

it.each<[string, Record<string, string>]>([
  ['any words', { '/list': page('Byrådet', link('/x', 'Se mere her')), '/x': page('Referater', marts + ældre) }],
  [
    'an archive of bare dates',
    { '/list': page('Referater', marts + link('/x', 'Klik her')), '/x': page('Fra gemmerne', ældre) },
  ],
  [
    'an archive in the menu',
    { '/list': page('Minutes', march, '<a href="/x">Archive</a>'), '/x': page('Archive', november) },
  ],
  [
    'the years of an archive',
    {
      '/list': page('Protokolle', march + link('/x', 'Archiv')),
      '/x': page('Archiv', link('/y', '2023')),
      '/y': page('2023', link('/old.pdf', 'Protokoll vom 14.11.2023')),
    },
  ],
  [
    'a language without word lists',
    {
      '/list': page('Jegyzőkönyvek', link('/new.pdf', '2024-03-12') + link('/list?ev=2023', 'Korábbi')),
      '/list?ev=2023': page('Jegyzőkönyvek', link('/old.pdf', '2023-11-14')),
    },
  ],
  [
    'the boards of a list',
    {
      '/list': page('Minutes', link('/b?id=1', 'Town Board') + link('/b?id=2', 'Planning Board')),
      '/b?id=1': page('Town Board', march),
      '/b?id=2': page('Planning Board', november),
    },
  ],
  [
    'a page of committees',
    {
      '/list': page('Udvalg', link('/a', 'Økonomiudvalget') + link('/b', 'Kulturudvalget')),
      '/a': page('Økonomiudvalget', marts),
      '/b': page('Kulturudvalget', ældre),
    },
  ],
  [
    'months',
    {
      '/list': page('Verslagen', link('/a', 'maart 2024') + link('/b', 'februari 2024')),
      '/a': page('maart 2024', link('/new.pdf', 'Verslag')),
      '/b': page('februari 2024', link('/old.pdf', 'Verslag')),
    },
  ],
  ['a frame', { '/list': page('Minutes', `${march}<iframe src="/x"></iframe>`), '/x': older }],
  ['a frameset', { '/list': '<frameset><frame src="/x"></frameset>', '/x': page('Minutes', march + november) }],
  [
    'a refresh',
    { '/list': `<meta http-equiv="Refresh" content="0;URL='/x'">`, '/x': page('Minutes', march + november) },
  ],
  [
    'a viewer',
    {
      '/list': page('Minutes', march + link('/d/7', 'Minutes, 14 November 2023')),
      '/d/7': page('Document', '<object data="/v.html?file=%2Fold.pdf"></object>'),
      '/v.html': '<script></script>',
    },
  ],
  [
    'the options of a form',
    {
      '/list': page(
        'Minutes',
        `${march}<form action="/f"><input type=hidden name=b value=7><select name=y><option>2024<option value=23>2023</select></form>`,
      ),
      '/f?b=7&y=23': older,
      '/f?b=7&y=2024': page('Minutes', march),
    },
  ],
  [
    'a menu of addresses',
    { '/list': page('Minutes', `${march}<select onchange="go(this)"><option value="/x">2023</select>`), '/x': older },
  ],
  [
    'a row with a handler',
    { '/list': page('Minutes', `${march}<table><tr onclick="location.href='/old.pdf'"><td>14 November 2023</table>`) },
  ],
  [
    'a button with an address',
    { '/list': page('Referater', `${marts}<button data-url="/x">Vis flere</button>`), '/x': ældre },
  ],
])('finds all minutes behind %s', async (_, pages) => {
  expect(await (await siteOf(pages)).list()).toMatchObject({
    paths: ['/new.pdf', '/old.pdf'],
    gaps: [],
    isComplete: true,
  });
});

it.each([
  ['Finance Committee', 'Planning Committee', 'Minutes, 9 January 2024', 'Newsletter, 1 March 2024'],
  ['Økonomiudvalget', 'Teknik- og Miljøudvalget', 'Referat 9. maj 2023', 'Nyhedsbrev 1. marts 2024'],
  ['Finanzausschuss', 'Bauausschuss', 'Protokoll vom 9.4.2024', '1.3.2024'],
  ['Finance', 'Planning', 'Minutes, 9 April 2024', 'Spring 2024'],
])('takes from the page of %s no minutes of %s, and no newsletters', async (own, other, minutes, letter) => {
  const neighbour = await siteOf({ '/minutes': page('Minutes', november) });
  const menu = `<a href="/b/two">${other}</a><a href="/b/one/letters">Bulletin</a><a href="/latest.pdf">${letter}</a>`;
  const content = march + link('/b/three', other) + link(`${neighbour.origin}/minutes`, 'Minutes of Oakby');
  const site = await siteOf({
    '/b/one': page(own, content, menu),
    '/b/two': page(other, link('/two.pdf', minutes), menu),
    '/b/three': page(other, link('/three.pdf', minutes), menu),
    '/b/one/letters': page('Bulletin', link('/letter.pdf', letter), menu),
  });
  const { paths, gaps, otherLists } = await site.list('/b/one');
  expect([paths, gaps]).toEqual([['/new.pdf'], []]);
  expect(otherLists?.toSorted()).toEqual(
    [`${neighbour.origin}/minutes`, `${site.origin}/b/three`, `${site.origin}/b/two`].sort(),
  );
});

it('reads a long list to its end, through viewers and meetings without minutes', async () => {
  const years = Array.from({ length: 60 }, (_, at) => 2024 - at);
  const site = await siteOf({
    '/list': page('Meetings', years.map((year) => link(`/m?y=${year}`, `1 May ${year}`)).join('')),
    '/v.html': '',
  });
  const hasMinutes = (year: number) => year < 1990 || (year > 2015 && year < 2022);
  site.route('/m', ({ url = '' }, response) => {
    const year = Number(url.slice(-4));
    response.end(page('Meeting', hasMinutes(year) ? `<iframe src="/v.html?file=/${year}.pdf"></iframe>` : 'Cancelled'));
  });
  expect(await site.list()).toMatchObject({ paths: years.filter(hasMinutes).map((year) => `/${year}.pdf`), gaps: [] });
});

it('ends an endless calendar after the minutes of a body that meets twice a year', async () => {
  const site = await siteOf({});
  site.route('/list', ({ url = '' }, response) => {
    const month = Number(/\d+$/.exec(url)?.[0] ?? 500);
    const own = [500, 494, 488].includes(month) ? link(`/${month}.pdf`, `Minutes, 1 May ${1520 + month}`) : '';
    const days = Array.from({ length: 28 }, (_, day) => `<a href="/day?d=${month * 100 + day}">${day + 1}</a> `).join(
      '',
    );
    response.end(page('Calendar', own + days + link(`?m=${month - 1}`, 'Back') + link(`?m=${month + 1}`, 'Forward')));
  });
  site.route('/day', { body: page('Calendar', 'Nothing today.') });
  expect(await site.list()).toMatchObject({ paths: ['/500.pdf', '/494.pdf', '/488.pdf'], gaps: [] });
  expect(site.requests.length).toBeLessThan(100);
});

it.each([
  ['with minutes', march, [], 50],
  ['without any', '', ['no_documents'], 202],
])('ends on a site of 10,000 other pages, %s', async (_, own, codes, maxRequests) => {
  const site = await siteOf({});
  const name = (number: number) =>
    `/page-${[...String(number % 10_000)].map((digit) => 'ghijklmnop'[Number(digit)]).join('')}`;
  const links = (from: number) => Array.from({ length: 60 }, (_, at) => link(name(from * 60 + at), 'Read on')).join('');
  site.route('/list', { body: page('Town Board', own + links(0)) });
  for (let number = 0; number < 10_000; number++)
    site.route(name(number), (_, response) => response.end(page('News', links(number + 1))));
  const { gaps, paths } = await site.list();
  expect([gaps.map(({ code }) => code), paths.length]).toEqual([codes, own ? 1 : 0]);
  expect(site.requests.length).toBeLessThan(maxRequests);
});

it('names the links that its budget or its depth has cut off', async () => {
  const site = await siteOf({ '/top': page('Minutes', march + link('/top/2023', '2023')) });
  site.route('/list', ({ url = '' }, response) => {
    const at = Number(/\d+$/.exec(url)?.[0] ?? 1);
    response.end(page('Minutes', link(`/${at}.pdf`, `Minutes, 1 May ${2025 - at}`) + link(`?page=${at + 1}`, 'Next')));
  });
  const { gaps, entries } = await site.list('/list', { maxDocuments: 2 });
  expect(gaps[0]).toMatchObject({
    code: 'incomplete',
    isGap: true,
    message: expect.stringContaining('/list?page=209'),
  });
  expect(entries[0]?.day).toBe('2024-05-01');
  expect((await site.list('/top', { depth: 0 })).gaps).toMatchObject([
    { address: `${site.origin}/top`, advice: /--depth/, isGap: true },
  ]);
});

it.each([
  ['<form method="post"><select name="y"><option>2024<option>2023<option>2022</select></form>', '"2023", "2022"'],
  ['<a href="javascript:year(2023)">2023</a>', '"2023"'],
  ['<button>Mehr laden</button>', '"Mehr laden"'],
  ['<button data-offset="10">Hent de næste ti</button>', '"Hent de næste ti"'],
  ['<button onclick="loadMore()">Więcej</button>', '"Więcej"'],
  ['<p>Showing 1 of 34</p>', '"Showing 1 of 34"'],
  ['<div>Viser 1-1 ud af 1.204 referater</div>', '1.204'],
  ['<p>Seite 1 von 4</p>', '"Seite 1 von 4"'],
  ['<p>1 résultat sur 12</p>', 'sur 12'],
  ['<p>14 November 2023 <a href="#" onclick="show(7)">Minutes</a>', '"Minutes"'],
])('names the page with %s as a gap, and posts nothing', async (control, words) => {
  const site = await siteOf({ '/list': page('Minutes', march + control) });
  const { gaps, isComplete } = await site.list();
  expect(gaps).toMatchObject([
    { address: `${site.origin}/list`, isGap: true, message: expect.stringContaining(words) },
  ]);
  expect([isComplete, site.requests.every(({ method }) => method === 'GET')]).toEqual([false, true]);
});

it('sees no gap in tabs, in other buttons or in a dead guess', async () => {
  const controls =
    '<button>2017</button><p>May 2017<br><a href="/a.pdf">Minutes</a></p><button>2023</button><button>Print</button><button>Read more</button>';
  const site = await siteOf({ '/list': page('Minutes', controls + march + november + link('/dead', 'Contact')) });
  expect((await site.list()).gaps).toEqual([]);
});

it.each([
  'Showing 2 of 2',
  'Page 1 of 1',
  'Open 12/3/2024',
  'Acta 3 de 2024',
  'We have filled 11 of 12 seats',
  'Showing 2 of 3<p><a href="/list/2022">2022</a>',
  'Page 1 of 2 <a href="/list?page=2">Next</a>',
])('sees no gap in "%s"', async (text) => {
  const rest = page('Minutes', link('/2022.pdf', 'Minutes, 10 May 2022'));
  const list = page('Minutes', `${march}${november}<p>${text}`);
  const site = await siteOf({ '/list': list, '/list/2022': rest, '/list?page=2': rest });
  expect((await site.list()).gaps).toEqual([]);
});

it('asks robots.txt about every kind of address', async () => {
  const ways = `<iframe src="/no/a"></iframe><button data-url="/no/b">Load more</button><select><option value="/no/c">2021</select>`;
  const site = await siteOf({
    '/robots.txt': 'User-agent: *\nDisallow: /no',
    '/list': page('Minutes', march + ways + link('/r', '2022')),
    '/r': '<meta http-equiv=refresh content="0;url=/no/d">',
  });
  const { gaps } = await site.list();
  expect(gaps.map(({ code, isGap }) => [code, isGap])).toEqual([['forbidden_by_robots', true]]);
  expect(site.requests.filter(({ path }) => path.startsWith('/no'))).toEqual([]);
});

const text = `<p>Present: Ada Finch, Boris Plum, Cora Lind</p><h2>1. The bridge</h2><p>${'The members discussed the repair of the old bridge. '.repeat(5)}</p><p>RESOLVED that it be repaired.</p>`;

it('joins minutes over several pages, but not with the next meeting', async () => {
  const title = 'Town Board, 12 March 2024';
  const site = await siteOf({
    '/list': page('Minutes', link('/m/7', '12 March 2024')),
    '/m/7': page(
      title,
      `${text}<p>Page 1 of 3 <a href="/m/7?p=2">Continue</a></p><p><a rel="next" href="/m/8">Next</a>`,
    ),
    '/m/7?p=2': page(title, `<h2>2. The plough</h2>${link('/m/7?p=3', '3')}`),
    '/m/7?p=3': page(title, '<h2>3. The clock</h2>'),
    '/m/8': page('Town Board, 9 April 2024', text.replace('The bridge', 'The well')),
  });
  const { paths, contents } = await site.list();
  expect(paths).toEqual(['/m/7']);
  expect(contents[0]?.match(/<h\d>[^<]+|Page 1/g)).toEqual([
    `<h1>${title}`,
    '<h2>1. The bridge',
    '<h2>2. The plough',
    '<h2>3. The clock',
  ]);
  site.route('/m/7?p=3', { status: 404 });
  expect(await site.list()).toMatchObject({ paths: [], gaps: [{ address: `${site.origin}/m/7` }] });
});

it('takes no home page or calendar for a document', async () => {
  const news = `<p>The council meets on 9 April 2024.</p>${'<p>The minutes are drafts until they are approved.</p>'.repeat(45)}`;
  const site = await siteOf({
    '/': page(
      'Elmfield Parish Council',
      news + link('/bins.pdf', 'Bins') + link('/a', 'Walks') + link('/list', 'What we decided'),
    ),
    '/calendar': page(
      'Meeting calendar',
      news + [1, 2, 3, 4].map((day) => link(`/e/${day}`, `${day} May 2024`)).join(''),
    ),
    '/list': page('Minutes', march),
  });
  expect((await site.list('/')).paths).toEqual(['/new.pdf']);
  expect((await site.list('/calendar')).paths).not.toContain('/calendar');
});

it('encodes a query like its page, and a path as UTF-8', async () => {
  const site = await siteOf({});
  const body = Buffer.from('<a href="/m\xf8de.pdf?n=\xe8">Minutes</a>', 'latin1');
  site.route('/list', { body });
  site.route('/czech', {
    body: Buffer.from('<a href="/a.pdf?n=&#269;">Minutes</a>'),
    headers: { 'content-type': 'text/html; charset=iso-8859-2' },
  });
  expect([...(await site.list()).paths, ...(await site.list('/czech')).paths]).toEqual([
    '/m%C3%B8de.pdf?n=%E8',
    '/a.pdf?n=%E8',
  ]);
});
