// Legistar: CLIENT.legistar.com, with its API at webapi.legistar.com/v1/CLIENT/events.
import * as z from 'zod';
import { DownloadError } from '../web/failures.ts';
import { localDay, optionalText, type Session, webUrl } from './session.ts';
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

const items = z.array(
  z.object({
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
  }),
);

/** Each client names its statuses. The API also lists the meetings that the portal hides. */
const hidden = /hidden|private|internal|confidential|closed session|not (?:viewable|public)/i;
const cancelled = /cancel|deferred|postponed/i;

/** Some clients need the token of the given address with each request. */
function at(root: URL, path: string, query: string): URL {
  return new URL(`${path}?${query}${root.search.replace('?', '&')}`, root);
}

function filesOf(own: Event): SystemFile[] {
  return (['Minutes', 'Agenda'] as const).flatMap((name) => {
    const [url, status] = [own[`Event${name}File`], own[`Event${name}StatusName`]];
    if (url === null) return [];
    const kind = name === 'Minutes' ? 'minutes' : 'agenda';
    const stamp = own[`Event${name}LastPublishedUTC`];
    return { url, name, kind, stamp, isDraft: /draft/i.test(status), isHidden: hidden.test(status) } as const;
  });
}

async function attachmentsOf(root: URL, id: number, session: Session): Promise<SystemFile[]> {
  const url = at(root, `events/${id}/eventitems`, 'Attachments=1');
  const all = (await session.json(url, items).catch((error: unknown) => session.gap(url, error))) ?? [];
  return all
    .flatMap((item) => item.EventItemMatterAttachments ?? [])
    .flatMap((each) => {
      const file = webUrl.safeParse(each.MatterAttachmentHyperlink).data;
      if (!file || each.MatterAttachmentIsHyperlink) return [];
      return {
        url: file,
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
    // Publishing its minutes changes an event, however old it is.
    const changed = session.context.quick?.changedFrom;
    const filter = [
      first && `EventDate ge datetime'${first}'`,
      changed && `EventLastModifiedUtc ge datetime'${changed}'`,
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
        title: `${own.EventBodyName} ${own.EventComment.slice(0, 30)}`,
        isHidden,
        isCancelled: cancelled.test(own.EventAgendaStatusName),
        files: [...filesOf(own), ...(wantsMore ? await attachmentsOf(root, own.EventId, session) : [])],
      };
    }
  },
};
