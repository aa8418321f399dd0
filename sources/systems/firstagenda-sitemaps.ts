// Lists FirstAgenda without its API. Its sitemaps give only ids, and each meeting's PDF begins with the rest.
//
//   /sitemap.xml  →  /Sitemap/ForCommittee…  →  /vis?id=ID  →  /pdf/GetDagsorden/ID: "REFERAT Byrådet d. 26-06-2024"
import * as z from 'zod';
import { DownloadError } from '../web/failures.ts';
import { entriesOf } from './entries.ts';
import { inside, localDay, optionalText, type Session, today, webUrl } from './session.ts';
import type { Location, SystemMeeting } from './system.ts';

export const id = z.string().regex(/^[\w-]{1,64}$/);

const index = z.object({ sitemapindex: inside('sitemap', z.object({ loc: webUrl })) });
const sitemap = z.object({ urlset: z.unknown().nonoptional().pipe(inside('url', z.unknown())) });
const link = z.object({ loc: webUrl, lastmod: optionalText });

/** A line may break after a hyphen of the day. */
const firstLine =
  /^(\p{L}{0,20}?(?:referat|protokol|dagsorden)\p{L}{0,20}) (.{1,200}?) d\. (\d\d)-? ?(\d\d)-? ?(\d{4})/iu;

/** Nothing tells that minutes were corrected, which happens soon after the meeting. */
export const isSettled = (day: string): boolean => Date.parse(day) < Date.now() - 45 * 24 * 3_600_000;

/** Both routes know a meeting by this address, so that a document of one replaces that of the other. */
export const meetingAt = (root: URL, id: string): URL => new URL(`vis/pdf/dagsorden/${id}`, root);

/** Without the term of office: "Byrådet 2022-2025". */
export const bodyName = (name: string): string =>
  name.slice(0, 200).replace(/^[.\s]{1,9}|[\s(–-]{1,3}\d{4} ?[-–] ?\d{2,4}\)?\s{0,9}$/g, '');

export const organizationAt = async (root: URL, session: Session): Promise<string | undefined> =>
  /Region \p{Lu}\p{L}{1,30}|(?:\p{Lu}[\p{L}-]{1,30} ){1,2}(?:Regionsk|K)ommune/u.exec(await session.titleAt(root))?.[0];

interface Listed extends Pick<SystemMeeting, 'id' | 'organization'> {
  readonly url: URL;
  readonly address: URL;
  readonly lastmod: string;
}

/** Without such a first line, the whole text decides what it is. */
function meetingOf(listed: Listed, text: string): SystemMeeting {
  const { url, address, lastmod, ...facts } = listed;
  const [heading = '', word = '', body = '', date, month, year] = firstLine.exec(text) ?? [];
  const [day = '', published] = [`${year}-${month}-${date}`, lastmod].map((each) => localDay.safeParse(each).data);
  const kind = /dagsorden/i.test(word) ? 'agenda' : 'minutes';
  // A recent meeting may change under the same `lastmod`. It is compared daily, and each time while its minutes are due.
  const isRecent = [day, published].some((each) => each && !isSettled(each));
  const isDue = kind === 'agenda' && day <= today() && !isSettled(day);
  const stamp = isDue ? undefined : `sitemap ${lastmod} ${isRecent ? today() : ''}`;
  const name = kind === 'agenda' ? 'Dagsorden' : heading ? 'Referat' : 'Møde';
  return {
    ...facts,
    day,
    title: '',
    body: bodyName(body),
    published,
    heading,
    files: [{ url, address, name, kind, stamp, isFramed: true }],
    headedBy: (text) => meetingOf(listed, text),
  };
}

/** `refusal` is that of the API, which is thrown if there are no such sitemaps. */
export async function* meetingsInSitemaps(
  { root, bodyId, meetingId }: Location,
  session: Session,
  refusal: DownloadError,
): AsyncIterable<SystemMeeting> {
  const { listedAt, quick } = session.context;
  const reply = await session.xml(new URL('sitemap.xml', root), index).catch((error: unknown) => {
    throw error instanceof DownloadError && error.code !== 'unavailable' ? refusal : error;
  });
  const bodies = reply.sitemapindex.map(({ loc }) => loc).filter(({ href }) => /\/Sitemap\/ForCommittee/i.test(href));
  if (bodies.length === 0) throw refusal;
  session.isRecognised = true;
  const organization = await organizationAt(root, session);
  for (const body of bodies.filter(({ href }) => href.toLowerCase().includes(bodyId?.toLowerCase() ?? ''))) {
    const links = (await session.part(body, (url) => session.xml(url, sitemap)))?.urlset ?? [];
    const valid = session.valid(body, links, link);
    for (const { loc, lastmod } of valid) {
      const own = id.safeParse(loc.searchParams.get('id')).data;
      if (!own || (meetingId && meetingId.toLowerCase() !== own.toLowerCase())) continue;
      const [url, address] = [new URL(`pdf/GetDagsorden/${own}`, root), meetingAt(root, own)];
      const before = listedAt?.(address.href);
      // With one id for all its meetings, a body's sitemap retracts them even while another body's fails.
      const meeting = meetingOf({ id: body.href, url, address, lastmod, organization }, before?.heading ?? '');
      const [{ kind, stamp } = {}] = entriesOf(meeting);
      const isUnread =
        before?.heading === undefined || (kind === 'agenda' && !(quick && stamp && stamp === before.stamp));
      yield { ...meeting, isUnread, isPartial: valid.length < links.length };
    }
  }
}
