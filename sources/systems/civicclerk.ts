// CivicClerk: NAME.portal.civicclerk.com, with its API at NAME.api.civicclerk.com/v1/Events.
import * as z from 'zod';
import { bodyInTitle } from './body-names.ts';
import { localDay, optionalText, webUrl } from './session.ts';
import type { AgendaSystem, SystemFile } from './system.ts';

const page = z.object({ value: z.array(z.unknown()), '@odata.nextLink': webUrl.nullish() });

const file = z.object({ fileId: z.int(), type: optionalText, name: optionalText, publishOn: optionalText });

const event = z.object({
  id: z.int().nullish(),
  eventName: optionalText,
  startDateTime: localDay,
  categoryId: z.int().nullish(),
  categoryName: optionalText,
  isPublished: optionalText,
  isDeleted: z.boolean().nullish(),
  publishedFiles: z.array(file),
});

function fileOf(root: URL, { fileId, type, name, publishOn }: z.output<typeof file>): SystemFile {
  return {
    url: new URL(`Meetings/GetMeetingFileStream(fileId=${fileId},plainText=false)`, root),
    name: name || type,
    kind: /minutes/i.test(type) ? 'minutes' : /agenda/i.test(type) ? 'agenda' : undefined,
    stamp: publishOn,
    isHidden: Date.parse(publishOn) > Date.now(),
  };
}

export const civicClerk: AgendaSystem = {
  name: 'CivicClerk',

  locate({ origin, hostname, pathname, searchParams }) {
    const [, base] = /^(.{0,200}\/v1)\/events\/?$/i.exec(pathname) ?? [];
    if (base) return { root: new URL(`${base}/`, origin) };
    const [, client] = /^(?!www\.)([\w-]{1,60})\.(?:portal\.|api\.)?civicclerk\.com$/.exec(hostname) ?? [];
    if (!client || /GetMeetingFile|\.pdf$|UserControls/i.test(pathname)) return null;
    return { root: new URL(`https://${client}.api.civicclerk.com/v1/`), bodyId: searchParams.get('category_id') };
  },

  async *meetings({ root, bodyId }, session) {
    const first = session.firstDay();
    const start = new URL(`Events?${first ? `$filter=startDateTime ge ${first}&` : ''}$orderby=startDateTime`, root);
    const events = session.list(start, event, async (url) => {
      const reply = await session.json(url, page);
      return { items: reply.value, next: reply['@odata.nextLink'] };
    });
    for await (const own of events) {
      if (bodyId && !bodyId.split(',').includes(String(own.categoryId))) continue;
      // A client without categories has all its events in one.
      const isNamed = !/^(?:general|default|meetings?)?$/i.test(own.categoryName);
      yield {
        id: own.id,
        day: own.startDateTime,
        title: own.eventName,
        body: isNamed ? own.categoryName : bodyInTitle(own.eventName),
        isHidden: own.isDeleted || !/^(?:published)?$/i.test(own.isPublished),
        files: own.publishedFiles.map((each) => fileOf(root, each)),
      };
    }
  },
};
