// Reads the pages of ModernGov: that of a meeting, and the lists, for a council that has closed its web service.
import { DownloadError } from '../web/failures.ts';
import { localDay, type Session, today } from './session.ts';
import type { Location, SystemFile } from './system.ts';

/** A meeting in a list. Its page gives the body if the list does not. */
export interface Listed {
  readonly id: string;
  readonly bodyId: string;
  readonly body: string;
  readonly day: string;
  readonly isCancelled?: boolean;
  readonly isHidden?: boolean | undefined;
}

export const pageOf = (root: URL, { bodyId, id }: Pick<Listed, 'bodyId' | 'id'>): URL =>
  new URL(`ieListDocuments.aspx?CId=${bodyId}&MId=${id}`, root);

/** The number in the first parameter of such a name. Links spell the names in several ways. */
export const parameter = ({ searchParams }: URL, name: RegExp): string | undefined =>
  [...searchParams].find(([key, value]) => name.test(key) && /^[1-9]\d{0,9}$/.test(value))?.[1];

/** Some sites answer only on https, but link their own files with http. */
export const withSchemeOf = (site: URL, url: URL): URL =>
  url.host === site.host && site.protocol === 'https:' ? Object.assign(new URL(url), { protocol: 'https:' }) : url;

/** "15 Jun 2026", "Tuesday, 14th January, 2025". Empty if there is none. */
function dayIn(text: string): string {
  const [, date, month, year] = /\b(\d\d?)(?:st|nd|rd|th)? ([a-z]{3})[a-z]{0,6},? (\d{4})/i.exec(text) ?? [];
  const time = Date.parse(`${date} ${month} ${year} UTC`);
  return (year && localDay.safeParse(new Date(time).toJSON()).data) || '';
}

/** Of a whole meeting's file, and of an item's, whose title may be "Private Hire Policy". */
const closedFile = /(?<!non-)\b(?:restricted|exempt|private)\b/i;
const closedPaper = /^restricted enclosure|\((?:restricted|exempt)\)/i;

interface MeetingPage extends Pick<Listed, 'body' | 'day'> {
  readonly hasMinutes: boolean;
  readonly printed: Pick<SystemFile, 'url' | 'isDraft'> | undefined;
  readonly papers: readonly SystemFile[];
}

/**
 *   <title>Agenda for Cabinet on Thursday 15 January 2026, 7:30 pm
 *   documents/g10230/Printed minutes….pdf?T=1     of the whole meeting: T=0 is its agenda
 *   documents/s111920/Minutes….pdf                of an item
 */
export async function readMeetingPage(address: URL, session: Session): Promise<MeetingPage> {
  const { title, heading, links } = await session.page(address);
  const [, body = '', when = ''] = /\bfor (.{1,200}) on (\w{3,6}day\b.{0,40})/.exec(title) ?? [];
  // The link above its files is "Cabinet - Thursday 4 December 2025 7:30 pm, CANCELLED".
  const isCancelled = links.some(({ text }) => text.endsWith(', CANCELLED'));
  const files = (isCancelled ? [] : links).flatMap(({ url, text }) => {
    const [, owner] = /\/documents\/([a-z])\d{1,10}\//i.exec(url) ?? [];
    const name = text.replace(/(?: ?, item \S{1,20})? ?\w{3,4} [\d.]{1,6} [KM]B$/, '');
    const isOfItem = owner !== 'g';
    const isHidden = (isOfItem ? closedPaper : closedFile).test(name);
    return owner ? { url: withSchemeOf(address, new URL(url)), name, isOfItem, isHidden } : [];
  });
  const typeOf = ({ url, isOfItem }: (typeof files)[number]): string | null =>
    isOfItem ? null : url.searchParams.get('T');
  const printed = files.find(
    (file) => !file.isHidden && (typeOf(file) === '1' || (!file.isOfItem && /minutes/i.test(file.name))),
  );
  if (!printed && !dayIn(when)) throw new DownloadError('unexpected_reply', 'This page of ModernGov shows no meeting.');
  const isDraft = /draft/i.test(`${heading} ${printed?.name}`);
  return {
    body,
    day: dayIn(when),
    hasMinutes: !!printed || (!isCancelled && /minutes/i.test(heading)),
    printed: printed && { url: printed.url, isDraft },
    papers: files.flatMap((file) =>
      file.isOfItem || typeOf(file) === '0' ? { ...file, kind: file.isOfItem ? 'attachment' : 'agenda' } : [],
    ),
  };
}

/** By their ids. */
async function committeesAt(root: URL, session: Session): Promise<Map<string, string>> {
  const { links } = await session.page(new URL('mgListCommittees.aspx', root));
  const named = links.flatMap(({ url, text }) => {
    const id = /mgCommitteeDetails/i.test(url) && parameter(new URL(url), /^id$/i);
    return id ? [[id, text] as const] : [];
  });
  if (named.length === 0) throw new DownloadError('unexpected_reply', 'This page of ModernGov lists no committees.');
  return new Map(named);
}

/** Follows "Earlier meetings" and "Later meetings" as long as they give new ones. */
async function* meetingsOf(root: URL, bodyId: string, body: string, session: Session): AsyncIterable<Listed> {
  const first = session.firstDay() ?? '';
  const seen = new Set<string>();
  const pages = new Set([new URL(`ieListMeetings.aspx?CId=${bodyId}`, root).href]);
  for (const address of pages) {
    const page = await session.part(new URL(address), (url) => session.page(url));
    const own = page?.links.filter(({ url }) => parameter(new URL(url), /^(?:cid|committeeid)$/i) === bodyId) ?? [];
    const fresh = own.flatMap(({ url, text }) => {
      const id = parameter(new URL(url), /^(?:mid|meetingid)$/i);
      return id && !seen.has(id) && seen.add(id) ? { id, bodyId, body, day: dayIn(text) } : [];
    });
    if (fresh.length > 0) session.isRecognised = true;
    for (const { url } of own) {
      const isEarlier = /Act=earlier/i.test(url) && fresh.some(({ day }) => day >= first);
      if (isEarlier || (/Act=later/i.test(url) && fresh.length > 0)) pages.add(url);
    }
    if (fresh.some(({ day }) => !day)) session.doubt(new URL(address), 'A meeting has no day.');
    yield* fresh.filter(({ day }) => day && day >= first && (day <= today() || session.context.papers));
  }
}

export async function* meetingsOnPages({ root, bodyId, meetingId }: Location, session: Session): AsyncIterable<Listed> {
  if (meetingId) {
    const ids = { id: meetingId, bodyId: bodyId ?? '0' };
    const { body, day } = await readMeetingPage(pageOf(root, ids), session);
    if (!day) throw new DownloadError('unexpected_reply', 'A meeting has no day.');
    session.isRecognised = true;
    return yield { ...ids, body, day };
  }
  const bodies = await committeesAt(root, session).catch((error: unknown) => {
    if (!bodyId || !(error instanceof DownloadError)) throw error;
  });
  session.isRecognised = !!bodies;
  if (!bodyId) session.doubt(root, 'Its web service is closed, and its pages list no committees that have expired.');
  for (const id of bodyId ? [bodyId] : (bodies?.keys() ?? []))
    yield* meetingsOf(root, id, bodies?.get(id) ?? '', session);
}
