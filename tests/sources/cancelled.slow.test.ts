// Each agenda system has its own way to say that a meeting was cancelled.
import { expect, it } from 'vitest';
import { list, serve } from './systems.ts';

const oparl = 'https://schema.oparl.org/1.1/';
const primeGovFile = (id: number, templateName: string) => ({
  ...{ id, templateId: id, templateName },
  ...{ compileOutputType: 1, publishStatus: 1 },
});

it.each<[string, string, Parameters<typeof serve>[0]]>([
  [
    'OParl, by a flag',
    '/oparl/body/1',
    {
      '/oparl/body/1': ({ origin }) => ({ type: `${oparl}Body`, name: 'Ulmenau', meeting: `${origin}/meetings` }),
      '/meetings': ({ origin }) => [
        {
          ...{ type: `${oparl}Meeting`, name: 'Rat', start: '2024-03-11', cancelled: true },
          invitation: { id: '1', name: 'Einladung', accessUrl: `${origin}/1.pdf` },
        },
      ],
    },
  ],
  [
    "CivicClerk, in the event's name",
    '/v1/Events',
    {
      '/v1/Events': () => ({
        value: [
          {
            ...{ eventName: 'CANCELLED - City Council', startDateTime: '2024-03-11T18:00:00Z' },
            ...{ categoryName: 'City Council', isPublished: 'Published' },
            publishedFiles: [{ fileId: 1, type: 'Agenda', name: 'Agenda' }],
          },
        ],
      }),
    },
  ],
  [
    'PrimeGov, by a notice',
    '/api/v2/PublicPortal/ListArchivedMeetings',
    {
      '/api/v2/PublicPortal/ListUpcomingMeetings': () => [],
      '/api/v2/PublicPortal/ListArchivedMeetings': ({ search }) => {
        const documentList = [primeGovFile(1, 'Agenda'), primeGovFile(2, 'Notice of Cancellation')];
        return search === '?year=2024' ? [{ date: 'Mar 11, 2024', title: 'City Council', documentList }] : [];
      },
    },
  ],
  [
    'CivicPlus, by its wording',
    '/AgendaCenter',
    {
      '/AgendaCenter': () =>
        `<div id="cat1"><h2>City Council</h2><table><tr class="catAgendaRow"><td>
        <p><a href="/AgendaCenter/ViewFile/Agenda/_03112024-1">Regular Meeting - CANCELLED</a></p></table></div>`,
      '/AgendaCenter/Search/': () => '<p>None</p>',
    },
  ],
])('gives no minutes of a meeting that is cancelled in %s', async (_, path, routes) => {
  const { url } = await serve(routes);
  const { rows } = await list(url + path, { papers: true, from: '2024-01-01' });
  expect(rows).toContainEqual(expect.stringMatching(/^2024-03-11 .* agenda cancelled$/));
  expect(rows.filter((row) => !row.endsWith('cancelled'))).toEqual([]);
});
