// OParl 1.0 and 1.1: System → Body → Meeting → File. Its Body is our organisation, and its Organization our body.
import * as z from 'zod';
import { DownloadError } from '../web/failures.ts';
import { localDay, never, optionalText, type Session, webUrl } from './session.ts';
import type { AgendaSystem, SystemFile, SystemMeeting } from './system.ts';

/** Some servers give one object, or an object of objects, where a list is due. */
const many = <Value>(item: z.ZodType<Value>): z.ZodType<Value[]> =>
  z.preprocess((value) => {
    if (typeof value !== 'object' || value === null) return value ? [value] : [];
    return 'id' in value ? [value] : Object.values(value);
  }, z.array(item));

const deleted = z.object({ deleted: z.literal(true) });
const page = z.union([
  z.array(z.unknown()).transform((data) => ({ data, links: undefined })),
  z.object({
    data: z.array(z.unknown()),
    links: z.preprocess((links) => Object(links).next || null, webUrl.nullable()),
  }),
]);

const file = z.object({
  name: optionalText,
  fileName: optionalText,
  accessUrl: webUrl.nullish(),
  downloadUrl: webUrl.nullish(),
  mimeType: optionalText,
  modified: optionalText,
  deleted: z.boolean().nullish(),
  /** It is another format of that file. */
  masterFile: z.string().nullish(),
  id: z.string(),
});
const files = many(z.union([file, webUrl]));

const meeting = z.object({
  id: optionalText,
  name: optionalText,
  start: localDay.nullish(),
  type: z.string().endsWith('Meeting'),
  deleted: z.boolean().nullish(),
  cancelled: z.boolean().nullish(),
  organization: many(webUrl),
  resultsProtocol: files,
  verbatimProtocol: files,
  invitation: files,
  auxiliaryFile: files,
  agendaItem: many(
    z.union([
      z.object({
        public: z.boolean().nullish(),
        deleted: z.boolean().nullish(),
        resolutionFile: files,
        auxiliaryFile: files,
      }),
      z.string().transform(() => null),
    ]),
  ),
});
const body = z.object({ name: z.string(), meeting: webUrl });
const typed = z.looseObject({ type: z.string().regex(/oparl\.org/) });

const closedWord = /nicht.{0,2}(?:ö|oe)ffentl|(?<!\p{L})n\.?ö(?!\p{L})/giu;
const openWord = /(?:ö|oe)ff|(?<!\p{L})ö(?!\p{L})/iu;
const saysOpen = (name: string): boolean => openWord.test(name.replace(closedWord, ''));
/** Not "(öffentlich/nicht öffentlich)", nor the announcement of decisions that were made in closed session. */
const saysClosed = (name: string): boolean =>
  name.search(closedWord) >= 0 && !saysOpen(name) && !/bekanntgabe|gefasst/i.test(name);

const listAt = <Value>(url: URL, item: z.ZodType<Value>, session: Session): AsyncIterable<Value> =>
  session.list(url, item, async (next) => {
    const { data, links } = await session.json(next, page);
    return { items: data, next: links };
  });

async function bodiesAt(root: URL, session: Session): Promise<z.output<typeof body>[]> {
  const reply = await session.json(root, z.unknown());
  const first = typed.safeParse(page.safeParse(reply).data?.data[0] ?? reply).data;
  if (!first) throw new DownloadError('unexpected_reply', 'The reply is no object of OParl.');
  session.isRecognised = true;
  const isList = page.safeParse(reply).success;
  if (first.type.endsWith('Body') && !isList) return [session.parsed(reply, body)];
  if (!/(?:System|Body)$/.test(first.type))
    throw new DownloadError('unexpected_reply', 'Give the address of the System or of a Body of this OParl server.');
  const url = isList ? root : session.parsed(reply, z.object({ body: webUrl })).body;
  return (await Array.fromAsync(listAt(url, z.union([body, deleted]), session))).filter((each) => 'name' in each);
}

async function filesOf(
  own: z.output<typeof meeting>,
  session: Session,
): Promise<Pick<SystemMeeting, 'files' | 'isPartial'>> {
  type Field = readonly [z.output<typeof files>, Pick<SystemFile, 'kind' | 'isOfItem' | 'isHidden'>];
  const fields: Field[] = [
    [[...own.resultsProtocol, ...own.verbatimProtocol], { kind: 'minutes' }],
    [own.invitation, { kind: 'agenda' }],
    [own.auxiliaryFile, { kind: undefined }],
    ...own.agendaItem.flatMap((item): Field[] => {
      const facts = { isOfItem: true, isHidden: item?.public === false || item?.deleted === true };
      return [
        [item?.resolutionFile ?? [], { ...facts, kind: 'attachment' }],
        [item?.auxiliaryFile ?? [], { ...facts, kind: 'attachment' }],
      ];
    }),
  ];
  const found: (SystemFile & { id: string; master: string })[] = [];
  let isPartial = false;
  for (const [listed, facts] of fields)
    for (const each of listed) {
      const got =
        each instanceof URL ? await session.json(each, file).catch((error) => session.gap(each, error)) : each;
      isPartial ||= !got && !facts.isOfItem;
      const url = got?.downloadUrl ?? got?.accessUrl;
      if (!got || !url) continue;
      const name = got.name || got.fileName;
      const isClosed = saysClosed(name) || (saysClosed(own.name) && !saysOpen(name));
      const isHidden = facts.isHidden || got.deleted || isClosed;
      found.push({ ...facts, url, name, stamp: got.modified, isHidden, id: got.id, master: got.masterFile ?? '' });
    }
  const isCopy = (master: string): boolean => found.some(({ id, isHidden }) => id === master && !isHidden);
  return { files: found.filter(({ master }) => !isCopy(master)), isPartial };
}

async function* meetingsOf(council: z.output<typeof body>, session: Session): AsyncIterable<SystemMeeting> {
  const names = new Map<string, Promise<{ name?: string } | undefined>>();
  const readCommittee = (url: URL): Promise<{ name?: string }> =>
    session.json(url, z.object({ name: optionalText })).catch((error: unknown) => {
      // A committee that is closed, or no longer exists, leaves the name to the minutes.
      if (error instanceof DownloadError && ['not_found', 'sign_in'].includes(error.code)) return {};
      throw error;
    });
  const changed = session.context.quick?.changedFrom;
  let meetings: AsyncIterable<z.output<typeof meeting>> | z.output<typeof meeting>[] = listAt(
    council.meeting,
    meeting,
    session,
  );
  if (changed) {
    const url = new URL(council.meeting);
    // One vendor refuses an encoded colon.
    url.search += `${url.search ? '&' : ''}modified_since=${changed}T00:00:00%2B00:00`;
    const news = await Array.fromAsync(listAt(url, meeting, session)).catch((error: unknown) => {
      if (!(error instanceof DownloadError)) throw error;
    });
    // A deleted meeting no longer names its files, so only the whole list shows which are gone.
    if (news?.every((each) => !each.deleted)) [meetings, session.skipped.meetings] = [news, never];
  }
  for await (const own of meetings) {
    const { files: found, isPartial } = await filesOf(own, session);
    if (!own.start && !own.deleted) {
      if (found.length > 0) session.doubt(council.meeting, 'A meeting has no day.');
      continue;
    }
    const [url] = found.length > 0 ? own.organization : [];
    const committee = url ? await names.getOrInsertComputed(url.href, () => session.part(url, readCommittee)) : {};
    yield {
      id: own.id,
      day: own.start ?? '',
      isPartial: isPartial || !committee,
      title: own.name,
      body: committee?.name,
      organization: council.name,
      isCancelled: own.cancelled === true,
      isHidden: own.deleted === true,
      // Without its body, the filters cannot judge a meeting, so its open files wait for the next update.
      files: found.filter(({ isHidden }) => committee ?? (isHidden || own.deleted)),
    };
  }
}

export const oparl: AgendaSystem = {
  name: 'OParl',

  locate(url, reply) {
    const isStart = /\/(?:system(?:\.\w{3,4})?|bod(?:y|ies)(?:\/\w{1,40})?|v?1[._]\d)\/?$/i.test(url.pathname);
    const isNamed = isStart && /oparl/i.test(url.host + url.pathname) && !/(?:^|\.)oparl\.org$/.test(url.hostname);
    return isNamed || reply === 'json' ? { root: url, isGuess: !isNamed } : null;
  },

  async *meetings({ root }, session) {
    for (const council of await bodiesAt(root, session))
      try {
        yield* meetingsOf(council, session);
      } catch (error) {
        session.gap(council.meeting, error);
      }
  },
};
