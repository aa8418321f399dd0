// What OParl lists, from invented replies in the shape of the real ones.
import { describe, expect, it } from 'vitest';
import { type MockResponse, startMock } from '../servers/mock.ts';
import { list, quick, serve } from './systems.ts';

describe('OParl', () => {
  const type = (name: string) => `https://schema.oparl.org/1.1/${name}`;
  const file = (origin: string, name: string, others = {}) => {
    const id = `${origin}/files/${encodeURIComponent(name)}`;
    return { id, name, accessUrl: `${id}.pdf`, ...others };
  };
  const meeting = (origin: string, day: number, others: object) => ({
    ...{ id: `${origin}/m/${day}`, type: type('Meeting'), name: 'Rat (öffentlich/nicht öffentlich)' },
    ...{ start: `2023-06-${day}T19:00:00+02:00`, organization: [`${origin}/rat`], ...others },
  });
  const server = (meetings: (url: URL) => MockResponse['body']) =>
    serve({
      '/start': ({ origin }) => ({ type: type('System'), body: `${origin}/bodies` }),
      '/bodies': ({ origin }) => [{ type: type('Body'), name: 'Stadt Ulmenau', meeting: `${origin}/meetings` }],
      '/rat': () => '{"name": "Rat der\nStadt"}',
      '/meetings': meetings,
      '/oparl/system': ({ origin }) => ({ type: type('System'), body: `${origin}/bodies` }),
    });

  it('judges files by their names, and takes nothing closed or deleted', async () => {
    const { url } = await server(({ origin, search }) =>
      search
        ? {
            data: [
              meeting(origin, 13, { name: 'Rat (nicht öffentlich)', resultsProtocol: file(origin, 'Protokoll') }),
              meeting(origin, 16, { agendaItem: [{ auxiliaryFile: [file(origin, 'TOP 1 Protokollauszug')] }] }),
              meeting(origin, 14, {
                resultsProtocol: file(origin, 'Protokoll Eröffnung'),
                agendaItem: [
                  { public: false, auxiliaryFile: [file(origin, 'Protokoll TOP 1')] },
                  { public: true, auxiliaryFile: [file(origin, 'Protokoll TOP 2'), file(origin, 'Letztes Protokoll')] },
                ],
              }),
              { id: `${origin}/m/15`, type: type('Meeting'), deleted: true },
            ],
            links: [],
          }
        : {
            data: [
              meeting(origin, 11, {
                resultsProtocol: file(origin, 'Anwesenheit (Protokoll)'),
                verbatimProtocol: file(origin, 'T A G E S O R D N U N G ö'),
                auxiliaryFile: {
                  a: file(origin, 'Niederschrift öffentlich'),
                  b: file(origin, 'Niederschrift nö'),
                  c: file(origin, 'Niederschrift Word', { masterFile: file(origin, 'Niederschrift öffentlich').id }),
                },
              }),
              meeting(origin, 12, { resultsProtocol: file(origin, 'Protokoll alt', { deleted: true }) }),
            ],
            links: { next: `${origin}/meetings?page=2` },
          },
    );
    const { entries, withdrawn, codes } = await list(`${url}/oparl/system`);
    expect(entries.map(({ name }) => name)).toEqual([
      '2023-06-14 Protokoll Eröffnung',
      '2023-06-14 Protokoll TOP 2',
      '2023-06-11 Niederschrift öffentlich',
    ]);
    expect(entries[0]?.supplied).toMatchObject({ organization: 'Stadt Ulmenau', body: 'Rat der Stadt' });
    expect([withdrawn?.length, codes]).toEqual([4, []]);
  });

  it('asks for changes in a quick update, and for everything once a meeting is deleted', async () => {
    let isDeleted = false;
    const { url, requests } = await server(({ origin }) => ({ data: [meeting(origin, 11, { deleted: isDeleted })] }));
    expect((await list(`${url}/oparl/system`, { quick })).covers?.({ day: '2024-06-01' })).toBe(false);
    expect(requests.at(-1)?.url.search).toBe('?modified_since=2024-06-20T00:00:00%2B00:00');
    isDeleted = true;
    expect((await list(`${url}/oparl/system`, { quick })).covers?.({ day: '2020-06-01' })).toBe(true);
  });

  it('keeps what it has when a list runs in a circle', async () => {
    const { url } = await server(({ origin, href }) => ({
      data: [meeting(origin, 11, { resultsProtocol: file(origin, 'Protokoll') })],
      links: { next: href },
    }));
    expect(await list(`${url}/oparl/system`)).toMatchObject({
      rows: [expect.any(String)],
      codes: ['unexpected_reply'],
    });
  });

  it('loses only a part to a closed committee, a closed body, a bad meeting and a page that repeats', async () => {
    const { url } = await startMock(({ url: { pathname, origin, searchParams } }) => {
      const held = (day: number, committee: string) =>
        meeting(origin, day, {
          organization: [`${origin}/${committee}`],
          resultsProtocol: file(origin, `Protokoll ${day}`),
        });
      const bodies = ['closed', 'meetings'].map((path) => ({
        type: type('Body'),
        name: path,
        meeting: `${origin}/${path}`,
      }));
      const body = {
        '/oparl/system': { type: type('System'), body: `${origin}/bodies` },
        '/bodies': { data: bodies, links: { next: `${origin}/bodies?page=${Number(searchParams.get('page')) + 1}` } },
        '/meetings': [held(11, 'closed'), { type: 'Other' }, held(12, 'broken'), held(13, 'rat')],
        '/rat': { name: 'Rat' },
      }[pathname];
      return body ? { body } : { status: { '/closed': 401, '/broken': 500 }[pathname] ?? 404 };
    });
    const { entries, gaps } = await list(`${url}/oparl/system`);
    expect(entries.map(({ day, supplied }) => [day, supplied?.body])).toEqual([
      ['2023-06-13', 'Rat'],
      ['2023-06-11', undefined],
    ]);
    expect(gaps.map(({ address, code }) => `${address.replace(url, '')} ${code}`)).toEqual([
      '/bodies?page=1 unexpected_reply',
      '/closed sign_in',
      '/meetings unexpected_reply',
      '/broken unavailable',
    ]);
  });

  it('reads the whole list if an empty list of changes is an error', async () => {
    const { url } = await server(({ origin, search }) =>
      search ? undefined : [meeting(origin, 11, { resultsProtocol: file(origin, 'Protokoll') })],
    );
    expect(await list(`${url}/oparl/system`, { quick })).toMatchObject({ rows: [expect.any(String)], codes: [] });
  });

  it('promises no PDF where robots.txt forbids them all', async () => {
    const { url } = await serve({
      '/robots.txt': () => 'User-agent: *\nDisallow: /*.pdf$',
      '/oparl/body/1': ({ origin }) => ({ type: type('Body'), name: 'Ulmenau', meeting: `${origin}/meetings` }),
      '/meetings': ({ origin }) =>
        [11, 12].map((day) => meeting(origin, day, { resultsProtocol: file(origin, `Protokoll ${day}`) })),
    });
    expect(await list(`${url}/oparl/body/1`)).toMatchObject({ rows: [], codes: ['forbidden_by_robots'], refused: 2 });
  });

  it('is recognised by its reply at any address', async () => {
    const { url } = await server(({ origin }) => [meeting(origin, 11, { resultsProtocol: file(origin, 'Protokoll') })]);
    expect((await list(`${url}/start`)).rows).toEqual(['2023-06-11 Rat der Stadt minutes']);
  });
});
