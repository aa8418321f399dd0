// Legistar: CLIENT.legistar.com, with its API at webapi.legistar.com/v1/CLIENT/events.
import * as z from 'zod';
import { DownloadError } from '../web/failures.ts';
import { localDay, optionalText, type Session, today, webUrl } from './session.ts';
import type { AgendaSystem, SystemFile } from './system.ts';

/** The most that the API gives at once. */
const pageSize = 1_000;

const optionalUrl = z.union([webUrl, z.literal('').transform(() => null)]).nullable();

const event = z.object({
  EventId: z.int(),
  EventBodyName: z.string(),
  EventDate: localDay,
  EventComment: optionalText,
  EventInSiteURL: optionalText,
  EventAgendaFile: optionalUrl,
  EventAgendaStatusName: optionalText,
  EventAgendaLastPublishedUTC: optionalText,
  EventMinutesFile: optionalUrl,
  EventMinutesStatusName: optionalText,
  EventMinutesLastPublishedUTC: optionalText,
});
type Event = z.output<typeof event>;

const item = z.object({
  EventItemMatterAttachments: z
    .array(
      z.object({
        MatterAttachmentName: optionalText,
        MatterAttachmentHyperlink: optionalText,
        MatterAttachmentIsHyperlink: z.boolean().nullish(),
        MatterAttachmentShowOnInternetPage: z.boolean().nullish(),
        MatterAttachmentLastModifiedUtc: optionalText,
      }),
    )
    .nullable(),
});

/** Each client names its statuses. The API also lists the meetings that the portal hides. */
const hidden = /hidden|private|internal|confidential|closed session|not (?:viewable|public)/i;
const cancelled = /cancel|deferred|postponed/i;

/** Some clients need the token of the given address with each request. */
function at(root: URL, path: string, query: string): URL {
  return new URL(`${path}?${query}${root.search.replace('?', '&')}`, root);
}

/** Empty if the portal does not show the meeting. Undefined if its page cannot be read. */
async function linksAt(page: URL, session: Session): Promise<URL[] | undefined> {
  try {
    return (await session.page(page)).links.map(({ url }) => new URL(url));
  } catch (error) {
    if (error instanceof DownloadError && error.code === 'not_found') return [];
    return session.gap(new URL(page.pathname, page), error);
  }
}

/**
 * The meeting's page links a file that the API lacks, or keeps on a host that refuses programs. Such a file is known by
 * the address of that page, since the API still gives it once the meeting is hidden.
 */
async function filesOf(own: Event, session: Session): Promise<SystemFile[]> {
  const page = webUrl.safeParse(own.EventInSiteURL).data;
  const isWanted = !session.isFull && session.wants({ day: own.EventDate, body: own.EventBodyName });
  const files: SystemFile[] = [];
  let links: Promise<URL[] | undefined> | undefined;
  for (const name of ['Minutes', 'Agenda'] as const) {
    const [stated, status] = [own[`Event${name}File`], own[`Event${name}StatusName`]];
    const kind = name === 'Minutes' ? 'minutes' : 'agenda';
    const isHidden = hidden.test(status) || hidden.test(own.EventAgendaStatusName);
    const stamp = own[`Event${name}LastPublishedUTC`];
    const facts = { name, kind, stamp, isDraft: /draft/i.test(status), isHidden } as const;
    const byPage = page && new URL(kind === 'agenda' ? `${page.href}&M=A` : page);
    const held = [stated, byPage].find((each) => each && session.holds(each)) ?? undefined;
    const isDue = isWanted && (kind === 'agenda' ? session.context.papers : own.EventDate <= today());
    const needsPage =
      page && (isDue || (held && held === byPage)) && !isHidden && !(stated && (await session.mayRequest(stated)));
    if (needsPage) links ??= linksAt(page, session);
    const found = needsPage ? await links : [];
    const link = found?.find((url) => /View\.ashx$/i.test(url.pathname) && url.searchParams.get('M') === name[0]);
    const url = link ?? stated;
    if (url) files.push({ ...facts, url, address: held ?? (link && byPage) ?? url });
    // A page that still links other files has lost this one. One that links none may be an error page.
    else if (held && (isHidden || found?.some(({ pathname }) => /View\.ashx$/i.test(pathname))))
      files.push({ ...facts, url: held, isHidden: true });
    else if (page && held === byPage && found)
      session.doubt(page, 'The page of this meeting no longer links any file.');
  }
  return files;
}

async function attachmentsOf(root: URL, id: number, session: Session): Promise<SystemFile[]> {
  const url = at(root, `events/${id}/eventitems`, 'Attachments=1');
  const all = (await session.part(url, () => session.json(url, z.array(z.unknown())))) ?? [];
  return session
    .valid(url, all, item)
    .flatMap((item) => item.EventItemMatterAttachments ?? [])
    .flatMap((each) => {
      const file = webUrl.safeParse(each.MatterAttachmentHyperlink).data;
      if (!file || each.MatterAttachmentIsHyperlink) return [];
      return {
        url: session.own(file),
        name: each.MatterAttachmentName,
        kind: 'attachment',
        isOfItem: true,
        stamp: each.MatterAttachmentLastModifiedUtc,
        isHidden: each.MatterAttachmentShowOnInternetPage === false,
      } as const;
    });
}

/** The API does not name the client, but its calendar has a title such as "City of Elmfield - Calendar". */
async function organizationOf({ EventInSiteURL }: Event, session: Session): Promise<string> {
  const page = webUrl.safeParse(EventInSiteURL).data;
  const title = page ? await session.titleAt(new URL('/Calendar.aspx', page)) : '';
  return /^(.{3,100}) - Calendar$/.exec(title)?.[1] ?? '';
}

/** The id in the address of a body's page is not that of the API. Its title is "City of Elmfield - Parks Board". */
async function bodyAt(page: URL, session: Session): Promise<string> {
  const [, name] = /^.{3,100}? - (.{3,200})$/.exec((await session.page(page)).title) ?? [];
  if (name) return name;
  const advice = 'Import Calendar.aspx instead, and leave out the other bodies.';
  throw new DownloadError('unexpected_reply', 'This page of Legistar names no body.', { advice });
}

export const legistar: AgendaSystem = {
  name: 'Legistar',

  locate({ origin, hostname, pathname, searchParams, href }) {
    const isApi = hostname === 'webapi.legistar.com';
    const [, base] =
      (isApi ? /^(\/v1\/[\w-]{1,60})/i : /^(.{0,200}\/v1\/[\w-]{1,60})\/events\/?$/i).exec(pathname) ?? [];
    const token = searchParams.get('token');
    if (base) return { root: new URL(`${base}/${token ? `?token=${encodeURIComponent(token)}` : ''}`, origin) };
    const [, client] = /^(?!www\.|webapi\.)([\w-]{1,60})\.legistar\.com$/.exec(hostname) ?? [];
    const isList = /^\/(?:(?:calendar|default|departments|departmentdetail|mainbody)\.aspx)?$/i.test(pathname);
    const bodyId = /departmentdetail/i.test(pathname) ? href : undefined;
    return client && isList ? { root: new URL(`https://webapi.legistar.com/v1/${client}/`), bodyId } : null;
  },

  async *meetings({ root, bodyId }, session) {
    const body = bodyId && (await bodyAt(new URL(bodyId), session));
    const first = session.firstDay();
    // Minutes may be published long after the meeting, and that often does not count as a change of the event.
    const changed = session.context.quick?.changedFrom;
    const filter = [
      first && `EventDate ge datetime'${first}'`,
      changed && `EventLastModifiedUtc ge datetime'${changed}'`,
      changed && `EventMinutesLastPublishedUTC ge datetime'${changed}'`,
    ].filter(Boolean);
    const days = first && filter.join(' or ');
    const ofBody = body && `EventBodyName eq '${encodeURIComponent(body.replaceAll("'", "''"))}'`;
    const wanted = days && ofBody ? `(${days}) and ${ofBody}` : days || ofBody;
    const query = `${wanted ? `$filter=${wanted}&` : ''}$orderby=EventId desc&$top=${pageSize}`;
    let read = 0;
    const pageUrl = (): URL => at(root, 'events', `${query}&$skip=${read}`);
    const events = session.list(pageUrl(), event, async (url) => {
      const page = await session.json(url, z.array(z.unknown())).catch((error: unknown) => {
        if (read > 0 || !(error instanceof DownloadError) || error.code === 'unexpected_reply') throw error;
        if (error.code === 'forbidden_by_robots') throw error;
        const hint = 'If the API knows this client by another name, give https://webapi.legistar.com/v1/NAME/events.';
        throw new DownloadError(error.code, `${error.message} ${hint}`);
      });
      read += page.length;
      return { items: page, next: page.length >= pageSize ? pageUrl() : null };
    });
    let organization: string | undefined;
    for await (const own of events) {
      organization ??= await organizationOf(own, session);
      const meeting = { day: own.EventDate, body: own.EventBodyName, organization };
      const isHidden = hidden.test(own.EventAgendaStatusName);
      const wantsMore = session.wantsAttachments(meeting) && !isHidden && (own.EventAgendaFile ?? own.EventMinutesFile);
      yield {
        ...meeting,
        id: own.EventId,
        // Only its page can retract the minutes that are known by that page.
        spare: [webUrl.safeParse(own.EventInSiteURL).data ?? []].flat(),
        title: `${own.EventBodyName} ${own.EventComment.slice(0, 30)}`,
        isHidden,
        isCancelled: cancelled.test(own.EventAgendaStatusName),
        files: [
          ...(await filesOf(own, session)),
          ...(wantsMore ? await attachmentsOf(root, own.EventId, session) : []),
        ],
      };
    }
  },
};
