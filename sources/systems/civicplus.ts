// CivicPlus: /AgendaCenter shows the latest year of each body, and its search gives the others, month by month.
//
//   /AgendaCenter/ViewFile/Minutes/_02222022-449     the kind, the day and the id of a file
import * as z from 'zod';
import type { PortalPage } from '#pipeline/readers/formats/messages.ts';
import { DownloadError } from '../web/failures.ts';
import { today } from './session.ts';
import type { AgendaSystem, SystemFile, SystemMeeting } from './system.ts';

type Body = PortalPage['bodies'][number];

const filePath = /\/ViewFile\/(Minutes|Agenda)\/_(\d\d)(\d\d)(\d{4})-(\d{1,10})$/i;

/** Over a long range the search drops rows in silence, as in a reply of 484 where 578 were due. A month has about 50. */
const doubtfulRows = 100;

const daysOf = (year: number): string[] =>
  Array.from({ length: 366 }, (_, at) => new Date(Date.UTC(year, 0, at + 1)).toISOString().slice(0, 10)).filter((day) =>
    day.startsWith(`${year}`),
  );

const minutesIn = ({ files }: SystemMeeting): string[] =>
  files.flatMap(({ kind, url }) => (kind === 'minutes' ? url.href : []));

function meetingsOf(
  { name, rows }: Body,
  organization: string | undefined,
  doubt: (message: string) => void,
): SystemMeeting[] {
  return rows.flatMap(({ title, links }) => {
    const files = new Map<string, SystemFile>();
    let [day, id] = ['', ''];
    for (const link of links) {
      // Without its query, which asks for HTML or the packet, the address gives the PDF.
      const url = Object.assign(new URL(link), { search: '', hash: '' });
      const [, label, month, date, year, number = ''] = filePath.exec(url.pathname) ?? [];
      if (!label) continue;
      day = `${year}-${month}-${date}`;
      if (!id || /agenda/i.test(label)) id = number;
      files.set(url.href, { url, name: label, kind: /minutes/i.test(label) ? 'minutes' : 'agenda' });
    }
    if (z.iso.date().safeParse(day).success)
      return { id, day, title, body: name, organization, files: [...files.values()] };
    if (links.some((link) => /\/ViewFile\/Minutes\//i.test(link))) doubt(`Minutes of ${name} have no valid day.`);
    return [];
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
    const listed = (page: PortalPage, url: URL): SystemMeeting[] =>
      page.bodies
        .filter(isWanted)
        .flatMap((body) => meetingsOf(body, organization, (text) => session.doubt(url, text)));
    const searchAt = (days: readonly string[]): URL => {
      const [startDate = '', endDate = ''] = [days[0], days.at(-1)].map((day) =>
        day?.replace(/(.{4})-(..)-(..)/, '$2/$3/$1'),
      );
      const query = new URLSearchParams({ term: '', CIDs: bodyId ?? 'all', startDate, endDate });
      return new URL(`${root.pathname}/Search/?${query}&dateRange=&dateSelector=`, root);
    };
    async function search(days: readonly string[]): Promise<SystemMeeting[]> {
      const url = searchAt(days);
      const page = await session.part(url, () => session.page(url));
      if (!page) return [];
      const found = listed(page, url);
      const rows = page.bodies.reduce((sum, body) => sum + body.rows.length, 0);
      if (rows < doubtfulRows || found.some(({ day }) => !days.includes(day))) return found;
      if (days.length === 1) return session.doubt(url, `The search may have cut its ${rows} rows short.`) ?? found;
      const half = Math.ceil(days.length / 2);
      return [...(await search(days.slice(0, half))), ...(await search(days.slice(half))), ...found];
    }
    const shown = listed(start, root);
    yield* shown;
    const first = session.firstDay() ?? '';
    for (const year of [...new Set(bodies.flatMap(({ years }) => years))].sort((one, other) => other - one)) {
      const days = daysOf(year);
      const asked = days.filter((day) => day >= first && day <= today());
      const [meetings, gaps]: [SystemMeeting[], number] = [[], session.gaps.length];
      for (const month of Map.groupBy(asked, (day) => day.slice(0, 7)).values())
        meetings.push(...(await search(month)));
      yield* meetings;
      if (session.gaps.length > gaps) continue;
      // The first page shows whether the search is complete: by its own rows, and by the years that it offers.
      const found = new Set(meetings.flatMap(minutesIn));
      const dropped = shown.filter(
        (each) => asked.includes(each.day) && minutesIn(each).some((url) => !found.has(url)),
      );
      const isAbsent = ({ name, years }: Body): boolean =>
        years.includes(year) &&
        ![...shown, ...meetings].some(({ body, day }) => body === name && day.startsWith(`${year}`));
      const absent = asked.length === days.length ? bodies.filter(isAbsent) : [];
      const lacking = [...new Set([...dropped.map(({ body }) => body), ...absent.map(({ name }) => name)])].join(', ');
      if (lacking)
        session.doubt(
          searchAt(asked),
          `The search lacks meetings of ${year} for ${lacking}, which the first page shows or offers.`,
        );
    }
  },
};
