// No address in the reply of an agenda system gets past the guard or robots.txt.
import net from 'node:net';
import { expect, it, vi } from 'vitest';
import { acquireConverter } from '#pipeline/readers/formats/converter.ts';
import { download } from '#sources/download.ts';
import { listAddress } from '#sources/list-address.ts';
import { WebClient } from '#sources/web/client.ts';
import { failureAt } from '#sources/web/failures.ts';
import type { Network } from '#sources/web/guard.ts';
import { startMock } from '../servers/mock.ts';

const portal = 'http://portal.invalid';
const type = 'https://schema.oparl.org/1.1/';
const day = '2024-03-11T17:00:00';

type Replies = Record<string, string | object>;

const legistar = (others: object, attachments: object[] = []): Replies => ({
  '/v1/elm/events': [
    {
      EventId: 1,
      EventBodyName: 'Board',
      EventDate: day,
      EventAgendaFile: `${portal}/a.pdf`,
      EventMinutesFile: null,
      ...others,
    },
  ],
  '/v1/elm/events/1/eventitems': [{ EventItemMatterAttachments: attachments }],
});
const oparl = (meeting: object, links = {}, list = `${portal}/meetings`): Replies => ({
  '/oparl/body/1': { type: `${type}Body`, name: 'Ulmenau', meeting: list },
  '/meetings': { data: [{ type: `${type}Meeting`, start: day, ...meeting }], links },
});
const file = (accessUrl: string) => ({ id: '1', name: 'Protokoll', accessUrl });
const header = { Id: '1', Dato: day, Afsluttet: true };

/** The first path is the one that is given. */
const cases: Record<string, (target: string) => Replies> = {
  'minutes of Legistar': (target) => legistar({ EventMinutesFile: target }),
  'an attachment of Legistar': (target) => legistar({}, [{ MatterAttachmentHyperlink: target }]),
  'the next page of CivicClerk': (target) => ({ '/v1/Events': { value: [], '@odata.nextLink': target } }),
  'the bodies of OParl': (target) => ({ '/oparl/system': { type: `${type}System`, body: target } }),
  'the meetings of OParl': (target) => oparl({}, {}, target),
  'the next page of OParl': (target) => oparl({}, { next: target }),
  'a committee of OParl': (target) => oparl({ organization: [target], resultsProtocol: file(`${portal}/a.pdf`) }),
  'a file object of OParl': (target) => oparl({ resultsProtocol: target }),
  'a file of OParl': (target) => oparl({ resultsProtocol: file(target) }),
  'a framed attachment of FirstAgenda': (target) => ({
    '/api/agenda/udvalgsliste': { Udvalg: { a: [{ Id: '1', Navn: 'Byrådet', Moeder: [header] }] } },
    '/api/agenda/dagsorden/1': {
      Udvalg: { Navn: 'Byrådet' },
      Moede: header,
      Dagsordenpunkter: [{ Navn: 'Sti', Felter: [], Bilag: [{ Id: '2', Navn: 'Kort' }] }],
    },
    '/vis/pdf/bilag/2': `<html><iframe src="${target}"></iframe>`,
  }),
  "a link on a meeting's page of Legistar": (target) => ({
    ...legistar({ EventInSiteURL: `${portal}/MeetingDetail.aspx` }),
    '/MeetingDetail.aspx': `<a href="${target}/View.ashx?M=M">Minutes</a>`,
  }),
  "a meeting's page of Legistar": (target) => legistar({ EventInSiteURL: target }),
  'printed minutes of ModernGov': (target) => ({
    '/ieListMeetings.aspx?CId=1': '',
    '/ieListMeetings.aspx': '<a href="ieListDocuments.aspx?CId=1&MId=1">11 Mar 2024</a>',
    '/ieListDocuments.aspx': `<title>Agenda for Cabinet on Monday 11 March 2024</title><a href="${target}/documents/g1/m.pdf?T=1">x</a>`,
  }),
  'a file of CivicPlus': (target) => ({
    '/AgendaCenter': `<div id="cat1"><table><tr class="catAgendaRow"><td><a href="${target}/ViewFile/Minutes/_03112024-1">x</a>`,
  }),
};

async function failuresOf(replies: Replies, withPermission = false) {
  const { url, requests } = await startMock(({ url: { pathname } }) => {
    if (pathname === '/robots.txt') return { body: 'User-agent: *\nDisallow: /target' };
    const body = pathname === '/a.pdf' ? '%PDF-1.4 %%EOF' : replies[pathname];
    return body ? { body } : { status: 404 };
  });
  for (const name of ['http_proxy', 'https_proxy', 'HTTP_PROXY', 'HTTPS_PROXY']) vi.stubEnv(name, '');
  // No name is looked up, and every connection goes to the test's own server.
  const network: Network = {
    resolve: async (name) => [{ address: name === 'inner.invalid' ? '127.0.0.1' : '93.184.216.34', family: 4 }],
    connectorTo: () => (_, done) => {
      const socket = net.connect(Number(new URL(url).port), '127.0.0.1', () => done(null, socket));
    },
  };
  const client = new WebClient({ allowPrivateAddresses: false, network, signal: new AbortController().signal });
  const converter = await acquireConverter();
  try {
    const context = { client, converter, depth: 0, maxDocuments: 9, papers: true, withPermission, isFile: () => false };
    const { entries, gaps } = await listAddress(new URL(Object.keys(replies)[0] ?? '', portal), context);
    const failures = [...gaps];
    for (const entry of entries)
      await download(entry, undefined, { client, converter, file: converter.temporaryFile(), maxBytes: 9_999 }).catch(
        (error) => failures.push(failureAt(entry.address, error)),
      );
    const reached = requests.filter(
      ({ url, headers }) => url.pathname.startsWith('/target') || headers.host !== 'portal.invalid',
    );
    return { codes: failures.map(({ code }) => code), reached };
  } finally {
    await Promise.all([converter.release(), client.close()]);
  }
}

it.each(Object.entries(cases))('checks %s', async (_, repliesTo) => {
  const [inner, forbidden] = [
    await failuresOf(repliesTo('http://inner.invalid/x')),
    await failuresOf(repliesTo(`${portal}/target`)),
  ];
  expect(inner).toEqual({ codes: expect.arrayContaining(['private_address']), reached: [] });
  expect(await failuresOf(repliesTo('http://inner.invalid/x'), true)).toEqual(inner);
  expect(forbidden).toEqual({ codes: expect.arrayContaining(['forbidden_by_robots']), reached: [] });
});
