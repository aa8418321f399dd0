// Lists of minutes are found, and told from others, whatever their words.
import { expect, it } from 'vitest';
import { link, page, siteOf } from './site.ts';

const [one, two, no] = ['/1.pdf', '/2.pdf', '/no.pdf'];

it.each<[string, Record<string, string>]>([
  [
    'Danish, beside newsletters and a budget',
    {
      '/list': page('Byrådet', link('/a', 'Se referaterne') + link('/b', 'Nyhedsbreve') + link('/c', 'Budget 2024')),
      '/a': page('Møder', link(one, '9. april 2024') + link(two, '12. marts 2024')),
      '/b': page('Nyhedsbreve', link(no, '1. april 2024')),
      '/c': page('Budget 2024', link(no, 'Hent')),
    },
  ],
  [
    'Danish, under the names of bodies',
    {
      '/list': page('Dagsordener og referater', link('/a', 'Byrådet') + link('/b', 'Kulturudvalget')),
      '/a': page('Byrådet', link(one, '12. marts 2024')),
      '/b': page('Kulturudvalget', link('/c', '2024')),
      '/c': page('2024', link(two, '11. marts 2024')),
    },
  ],
  [
    'Swedish, beside an earlier board',
    {
      '/list': page(
        'Kommunstyrelsen',
        link(one, 'Protokoll 2024-03-12') + link('/a', 'Visa äldre') + link('/b', 'Byggnadsnämnden'),
      ),
      '/a': page('Kommunstyrelsen', link(two, 'Protokoll 2024-01-12')),
      '/b': page('Byggnadsnämnden', link(no, 'Protokoll 2019-03-12')),
    },
  ],
  [
    'Italian',
    {
      '/list': page('Consiglio', link('/a', 'Vedi')),
      '/a': page('Verbali', link(one, 'Seduta del 19/04/2024') + link(two, 'Seduta del 13/03/2024')),
    },
  ],
  [
    'English, by months',
    {
      '/list': page('Minutes', link(one, 'March') + link('/a', 'Earlier years') + link('/b', 'Newsletter archive')),
      '/a': page('Earlier years', link(two, 'March 2019')),
      '/b': page('Newsletter archive', link(no, 'March 2018')),
    },
  ],
])('finds minutes in %s', async (_, pages) => {
  expect(await (await siteOf(pages)).list()).toMatchObject({ paths: [one, two], gaps: [] });
});

it('goes on by the words that have led to minutes, beyond the depth', async () => {
  const names = ['list', 'g', 'h', 'i', 'j', 'k'];
  const pages = names.map((name, at) => [
    `/${name}`,
    page(
      'Pöytäkirjat',
      link(`/${at}.pdf`, `Pöytäkirja 13.${9 - at}.2024`) + link(`/${names[at + 1] ?? 'list'}`, 'Taaksepäin'),
    ),
  ]);
  expect((await (await siteOf(Object.fromEntries(pages))).list()).paths).toHaveLength(6);
});

it("takes all files of a web server's own index", async () => {
  const site = await siteOf({ '/': link('a.pdf', 'a.pdf') + link('2023/', '2023/'), '/2023/': link('b.pdf', 'b.pdf') });
  expect((await site.list('/')).paths).toEqual(['/a.pdf', '/2023/b.pdf']);
});
