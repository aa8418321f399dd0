// CivicPlus: /AgendaCenter shows the latest year of each body, and its search gives the others.
//
//   /AgendaCenter/ViewFile/Minutes/_02222022-449     the kind, the day and the id of a file
import * as z from 'zod';
import type { PortalPage } from '#pipeline/readers/formats/messages.ts';
import { DownloadError } from '../web/failures.ts';
import type { AgendaSystem, SystemFile, SystemMeeting } from './system.ts';

type Body = PortalPage['bodies'][number];

const filePath = /\/ViewFile\/(Minutes|Agenda)\/_(\d\d)(\d\d)(\d{4})-\d{1,10}$/i;

function meetingsOf({ name, rows }: Body, organization: string | undefined): SystemMeeting[] {
  return rows.flatMap(({ title, links }) => {
    const files = new Map<string, SystemFile>();
    let day = '';
    for (const link of links) {
      // Without its query, which asks for HTML or the packet, the address gives the PDF.
      const url = Object.assign(new URL(link), { search: '', hash: '' });
      const [, label, month, date, year] = filePath.exec(url.pathname) ?? [];
      if (!label) continue;
      day = `${year}-${month}-${date}`;
      files.set(url.href, { url, name: label, kind: /minutes/i.test(label) ? 'minutes' : 'agenda' });
    }
    return z.iso.date().safeParse(day).success
      ? { day, title, body: name, organization, files: [...files.values()] }
      : [];
  });
}

export const civicPlus: AgendaSystem = {
  name: 'CivicPlus',

  locate({ origin, pathname, searchParams }) {
    const [, base, id] = /^(.{0,200}\/AgendaCenter)(?:\/Search|\/[^/]{1,200}-(\d{1,6}))?\/?$/i.exec(pathname) ?? [];
    const ids = searchParams
      .get('CIDs')
      ?.match(/\d{1,6}/g)
      ?.join();
    return base ? { root: new URL(base, origin), bodyId: id ?? ids, isGuess: true } : null;
  },

  async *meetings({ root, bodyId }, session) {
    const start = await session.page(root);
    if (start.bodies.length === 0) throw new DownloadError('unexpected_reply', 'The Agenda Center lists no bodies.');
    session.isRecognised = true;
    // "Agenda Center • Elmfield, CA • CivicEngage"
    const organization = /^Agenda Center • ([^•]{3,100}?)(?: •|$)/.exec(start.title)?.[1];
    const isWanted = ({ id }: Body): boolean => !bodyId || bodyId.split(',').includes(id);
    const bodies = start.bodies.filter(isWanted);
    const first = Number(session.firstDay()?.slice(0, 4) ?? 0);
    const missing = Map.groupBy(
      bodies.flatMap((body) => {
        const shown = meetingsOf(body, organization).map(({ day }) => Number(day.slice(0, 4)));
        return body.years.flatMap((year) => (year < first || shown.includes(year) ? [] : { year, body }));
      }),
      ({ year }) => year,
    );
    for (const body of bodies) yield* meetingsOf(body, organization);
    for (const [year, wanted] of [...missing].sort(([one], [other]) => other - one)) {
      const query = { term: '', CIDs: bodyId ?? 'all', startDate: `01/01/${year}`, endDate: `12/31/${year}` };
      const url = new URL(`${root.pathname}/Search/?${new URLSearchParams(query)}&dateRange=&dateSelector=`, root);
      const page = await session.page(url).catch((error: unknown) => {
        if (!(error instanceof DownloadError)) throw error;
        throw new DownloadError(error.code, `The search for ${year} and earlier years has failed. ${error.message}`);
      });
      const found = page.bodies.filter(isWanted);
      const meetings = found.flatMap((body) => meetingsOf(body, organization));
      yield* meetings;
      const lacking = wanted
        .map(({ body }) => body.name)
        .filter((name) => !meetings.some(({ body, day }) => body === name && day.startsWith(String(year))));
      const message = `The search gives nothing of ${year} for ${lacking.join(', ')}, although the page offers that year.`;
      if (lacking.length > 0) session.gap(url, new DownloadError('unexpected_reply', message));
    }
  },
};
