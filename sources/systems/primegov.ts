// PrimeGov: NAME.primegov.com, with its API at /api/v2/PublicPortal/ListArchivedMeetings?year=….
import * as z from 'zod';
import { bodyInTitle } from './body-names.ts';
import { optionalText } from './session.ts';
import type { AgendaSystem, SystemFile } from './system.ts';

/** No reply names the years, and an archive may lack some. Earlier ones are asked for as long as they have meetings. */
const firstYear = 2000;
const earliestYear = 1800;
const published = 1;
const pdf = 1;
const months = 'JanFebMarAprMayJunJulAugSepOctNovDec';

/** "Oct 21, 2021" */
const day = z
  .string()
  .transform((text) => {
    const [, month = '?', date = '', year] = /^(\w{3})\w{0,6} (\d\d?), (\d{4})$/.exec(text) ?? [];
    return `${year}-${String(months.indexOf(month) / 3 + 1).padStart(2, '0')}-${date.padStart(2, '0')}`;
  })
  .pipe(z.iso.date());

const document = z.object({
  id: z.int(),
  templateId: z.int(),
  templateName: optionalText,
  compileOutputType: z.int(),
  publishStatus: z.int(),
});

const meeting = z.object({
  date: day,
  title: optionalText,
  committeeId: z.int().nullish(),
  documentList: z.array(document),
});

/** The formats of a document share its template. The PDF is taken if it is published. */
function filesOf(root: URL, documents: readonly z.output<typeof document>[]): SystemFile[] {
  return [...Map.groupBy(documents, ({ templateId }) => templateId).values()].flatMap((formats) => {
    const open = formats.filter(({ publishStatus }) => publishStatus === published);
    const taken = open.find(({ compileOutputType }) => compileOutputType === pdf) ?? open[0];
    return formats
      .filter((each) => each === taken || !open.some((other) => other.compileOutputType === each.compileOutputType))
      .map((each) => ({
        url: new URL(
          `Public/CompiledDocument?meetingTemplateId=${each.templateId}&compileOutputType=${each.compileOutputType}`,
          root,
        ),
        name: each.templateName.replace(/^HTML /, '').replace(/\bJournal\b/, 'Minutes (Journal)'),
        kind: undefined,
        stamp: String(each.id),
        isHidden: each !== taken,
        mayBePage: each.compileOutputType !== pdf,
      }));
  });
}

export const primeGov: AgendaSystem = {
  name: 'PrimeGov',

  locate({ origin, hostname, pathname, searchParams }) {
    const [, base] = /^(.{0,200}\/)api\/v2\/PublicPortal\/List\w{1,40}\/?$/i.exec(pathname) ?? [];
    if (base) return { root: new URL(base, origin) };
    const isPortal =
      /^(?!www\.)[\w-]{1,60}\.primegov\.com$/.test(hostname) && /^\/(?:public\/portal\/?)?$/i.test(pathname);
    return isPortal ? { root: new URL('/', origin), bodyId: searchParams.get('committee') } : null;
  },

  async *meetings({ root, bodyId }, session) {
    const read = async (name: string): Promise<z.output<typeof meeting>[]> => {
      const url = new URL(`api/v2/PublicPortal/${name}`, root);
      return session.valid(url, await session.json(url, z.array(z.unknown())), meeting);
    };
    const last = Math.max(earliestYear, Number(session.firstDay()?.slice(0, 4) ?? 0));
    const thisYear = new Date().getFullYear();
    for (let year = thisYear + 1; year >= last; year--) {
      const found = await read(year > thisYear ? 'ListUpcomingMeetings' : `ListArchivedMeetings?year=${year}`);
      for (const { date, title, committeeId, documentList } of found)
        if (!bodyId || bodyId === String(committeeId))
          yield { day: date, title, body: bodyInTitle(title), files: filesOf(root, documentList) };
      if (year <= firstYear && !found.some(({ date }) => date.startsWith(String(year)))) return;
    }
  },
};
