// PrimeGov: NAME.primegov.com, with its API at /api/v2/PublicPortal/ListArchivedMeetings?year=….
import * as z from 'zod';
import { bodyInTitle } from './body-names.ts';
import { optionalText } from './session.ts';
import type { AgendaSystem, SystemMeeting } from './system.ts';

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
  publishDate: optionalText,
});

const meeting = z.object({
  id: z.int().nullish(),
  date: day,
  title: optionalText,
  committeeId: z.int().nullish(),
  documentList: z.array(document),
});

type Document = z.output<typeof document>;

const nameOf = ({ templateName }: Document): string =>
  templateName.replace(/^HTML? /i, '').replace(/\bJournal\b/, 'Minutes (Journal)');

/** "HTM Minutes" and "Summary Minutes" are editions of a meeting's "Minutes". "Housing Authority Minutes" are others. */
const edition = /\b(?:html?|pdf|draft|final|approved|official|signed|summary|action|meeting|journal)\b|\W/gi;
const workOf = (each: Document): string =>
  /minutes/i.test(nameOf(each)) ? nameOf(each).replace(edition, '').toLowerCase() : String(each.templateId);

/** The lowest is taken: a whole, final PDF if there is one. */
const rankOf = ({ templateName, compileOutputType, templateId }: Document): string =>
  [/draft/i, /summary|action/i].map((word) => Number(word.test(templateName))).join('') +
  `${Number(compileOutputType !== pdf)}${Number(/\bhtml?\b/i.test(templateName))}${templateId}`;

/** One edition and format of each document, and those that are not published. */
function filesOf(root: URL, documents: readonly Document[]): Pick<SystemMeeting, 'files' | 'spare'> {
  const urlOf = ({ templateId, compileOutputType }: Document): string =>
    `Public/CompiledDocument?meetingTemplateId=${templateId}&compileOutputType=${compileOutputType}`;
  const open = documents
    .filter(({ publishStatus }) => publishStatus === published)
    .sort((one, other) => rankOf(one).localeCompare(rankOf(other), 'en'));
  const taken = [...Map.groupBy(open, workOf).values()].flatMap((editions) => editions.slice(0, 1));
  const hidden = documents.filter((each) => !open.some((other) => urlOf(other) === urlOf(each)));
  const files = [...taken, ...hidden].map((each) => ({
    url: new URL(urlOf(each), root),
    name: nameOf(each),
    kind: undefined,
    // A document that is published again keeps its id.
    stamp: `${each.id}${each.publishDate}`,
    isHidden: hidden.includes(each),
    mayBePage: each.compileOutputType !== pdf,
  }));
  return { files, spare: open.map((each) => new URL(urlOf(each), root)) };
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
      return session.valid(
        url,
        (await session.part(url, () => session.json(url, z.array(z.unknown())))) ?? [],
        meeting,
      );
    };
    const last = Math.max(earliestYear, Number(session.firstDay()?.slice(0, 4) ?? 0));
    const thisYear = new Date().getFullYear();
    for (let year = thisYear + 1; year >= last; year--) {
      const found = await read(year > thisYear ? 'ListUpcomingMeetings' : `ListArchivedMeetings?year=${year}`);
      for (const { id, date, title, committeeId, documentList } of found)
        if (!bodyId || bodyId === String(committeeId))
          yield { id, day: date, title, body: bodyInTitle(title), ...filesOf(root, documentList) };
      if (year <= firstYear && !found.some(({ date }) => date.startsWith(String(year)))) return;
    }
  },
};
