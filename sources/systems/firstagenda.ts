// FirstAgenda: hosts such as dagsordener.NAME.dk, with the API at /api/agenda. Its minutes are JSON, and become HTML.
import * as z from 'zod';
import type { Gap } from '../source.ts';
import { withoutSecrets } from '../web/address.ts';
import { DownloadError, failureAt } from '../web/failures.ts';
import { bodyName, id, isSettled, meetingAt, meetingsInSitemaps, organizationAt } from './firstagenda-sitemaps.ts';
import { row, section, stated, tag } from './html.ts';
import { listOf, localDay, optionalText, type Session, webUrl } from './session.ts';
import type { AgendaSystem, SystemFile } from './system.ts';

const committee = z.object({ Id: z.string(), Navn: z.string(), Moeder: z.array(z.unknown()).nullable() });
const header = z.object({ Dato: z.string(), Navn: optionalText, Afsluttet: z.boolean(), ReleasedDate: optionalText });
const listed = header.extend({ Id: id }).refine(({ Dato }) => localDay.safeParse(Dato).success, { path: ['Dato'] });

const item = z.object({
  Punktnummer: z.union([z.number().transform(String), optionalText]),
  Navn: z.string(),
  SagsNummer: optionalText,
  IsOpen: z.boolean().nullish(),
  Felter: z
    .array(z.object({ Navn: optionalText, Html: optionalText, Tekst: optionalText, Link: z.string().nullish() }))
    .nullable(),
  Bilag: listOf(z.object({ Id: id, Navn: optionalText })),
});
type Item = z.output<typeof item>;

const attendee = z.object({
  Name: optionalText,
  Absent: z.boolean().nullish(),
  ParticipationCancelled: z.boolean().nullish(),
});
const meeting = z.object({
  Udvalg: z.object({ Navn: z.string() }),
  Moede: header.extend({ Sted: optionalText, Moededeltagere: listOf(attendee) }),
  Dagsordenpunkter: z.array(item),
});
type Meeting = z.output<typeof meeting>;

/** Some councils call their minutes "Dagsorden" too. */
const isMinutes = ({ Afsluttet, Navn }: z.output<typeof header>): boolean =>
  Afsluttet || /referat|protokol/i.test(Navn);

/** "Lukket: Salg af grund", "Salg af grund (lukket punkt)" */
const closedTitle = /^\W{0,3}lukket(?: punkt| sag)?\s{0,3}(?:[:).–-]|$)|[(–-] ?lukket(?: punkt| sag)?\)?\s{0,3}$/i;

/** `IsOpen` and `Link` count only in a meeting that uses them: one council has `IsOpen` false on every item. */
function closedItems(items: readonly Item[]): Set<Item> {
  const usesFlag = items.some(({ IsOpen }) => IsOpen);
  const usesLinks = items.some(({ Felter }) => Felter?.some(({ Link }) => Link));
  const isMarked = ({ IsOpen, Felter }: Item): boolean =>
    usesFlag ? IsOpen === false : usesLinks && !!Felter?.length && Felter.every(({ Link }) => Link === '');
  return new Set(items.filter((each) => closedTitle.test(each.Navn) || isMarked(each)));
}

/** `base` is the root, or a page in it. */
const attachmentAt = (base: URL, id: string): URL => new URL(`vis/pdf/bilag/${id}`, base);

function textOf({ Felter, SagsNummer, Bilag }: Item, page: URL): string[] {
  const fields = (Felter ?? []).map(({ Navn, Html, Tekst }) => {
    const html = Html || tag('p', Tekst);
    return html && tag('h3', Navn) + section(html);
  });
  const names = Bilag.map(({ Id, Navn }) => Navn && `<li>${stated('attachment', Navn, attachmentAt(page, Id))}</li>`);
  return [
    SagsNummer && `<p>Sagsnr.: ${stated('caseNumber', SagsNummer, page)}</p>`,
    ...fields,
    names.some(Boolean) ? `<h3>Bilag</h3><ul>${names.join('')}</ul>` : '',
  ];
}

/** It depends on the reply and its address alone, because its bytes decide the document's id. */
function documentOf({ Udvalg, Moede, Dagsordenpunkter: items }: Meeting, page: URL): string {
  const [, year, month, day, time = '00:00'] = /^(\d{4})-(\d\d)-(\d\d)(?:T(\d\d:\d\d))?/.exec(Moede.Dato) ?? [];
  const title = `${isMinutes(Moede) ? 'Referat' : 'Dagsorden'} | ${bodyName(Udvalg.Navn)}`;
  const people = Object.groupBy(Moede.Moededeltagere, ({ Absent, ParticipationCancelled }) =>
    ParticipationCancelled ? 'Afbud' : Absent ? 'Fraværende' : 'Mødedeltagere',
  );
  const closed = closedItems(items);
  return [
    `<!doctype html><html lang="da"><meta charset="utf-8">${tag('title', title)}${tag('h1', title)}`,
    row('Mødedato', `${day}-${month}-${year}${time === '00:00' ? '' : ` kl. ${time}`}`),
    row('Mødested', Moede.Sted),
    ...(['Mødedeltagere', 'Afbud', 'Fraværende'] as const).map((label) =>
      row(label, people[label]?.map(({ Name }) => Name).join(', ') ?? ''),
    ),
    ...items.flatMap((each, at) => [
      tag('h2', `Punkt ${each.Punktnummer || at + 1}: ${each.Navn}`),
      ...(closed.has(each) ? [] : textOf(each, page)),
    ]),
  ]
    .filter(Boolean)
    .join('\n');
}

/** An open item may be only a PDF, so that its text is missing from the document. */
function gapsOf({ Dagsordenpunkter: items }: Meeting, page: URL): Gap[] {
  const closed = closedItems(items);
  return items.flatMap((each, at) => {
    const fields = each.Felter ?? [];
    const link = fields.find(({ Link }) => Link)?.Link;
    if (!link || closed.has(each) || fields.some(({ Html, Tekst }) => Html || Tekst)) return [];
    const message = `Item ${each.Punktnummer || at + 1} of ${page.href} is only a PDF, so the meeting lacks its text.`;
    const advice = 'Save this PDF with a browser, and import it. Then run `minutebook sources dismiss`.';
    const address = withoutSecrets(webUrl.safeParse(URL.parse(link, page.href)?.href).data ?? page);
    return { ...failureAt(address, new DownloadError('incomplete', message, { advice })), isGap: true };
  });
}

function attachmentsOf(root: URL, { Dagsordenpunkter: items }: Meeting): SystemFile[] {
  const closed = closedItems(items);
  return items.flatMap((each) =>
    each.Bilag.map(({ Id, Navn }) => ({
      url: new URL('?redirectDirectlyToPdf=true', attachmentAt(root, Id)),
      name: Navn,
      kind: 'attachment',
      isOfItem: true,
      isFramed: true,
      stamp: Id,
      isHidden: closed.has(each),
    })),
  );
}

async function filesOf(
  root: URL,
  own: z.output<typeof listed>,
  needsReply: boolean,
  session: Session,
): Promise<SystemFile[]> {
  const url = new URL(`api/agenda/dagsorden/${own.Id}`, root);
  const reply = needsReply ? await session.json(url, meeting).catch((error) => session.gap(url, error)) : undefined;
  const kind = isMinutes(reply?.Moede ?? own) ? 'minutes' : 'agenda';
  const document: SystemFile = {
    url,
    address: meetingAt(root, own.Id),
    name: kind === 'minutes' ? 'Referat' : 'Dagsorden',
    kind,
    stamp: isSettled(own.Dato) ? `${kind} ${own.ReleasedDate}` : undefined,
    async content() {
      const [data, page] = [await session.json(url, meeting), new URL(`vis?id=${own.Id}`, root)];
      return { extension: 'html', text: documentOf(data, page), gaps: gapsOf(data, page) };
    },
  };
  return [document, ...(reply ? attachmentsOf(root, reply) : [])];
}

export const firstAgenda: AgendaSystem = {
  name: 'FirstAgenda',

  locate({ origin, hostname, pathname, searchParams }, reply) {
    const [, base] = /^(.{0,200}\/)api\/agenda\/udvalgsliste\/?$/i.exec(pathname) ?? [];
    if (base) return { root: new URL(base, origin) };
    const isNamed = /^dagsord[\w-]{0,40}\..{1,100}\.dk$|\.firstagenda\.com$/.test(hostname);
    const meetingId = /^\/vis\/?$/i.test(pathname) ? id.safeParse(searchParams.get('id')).data : undefined;
    if (meetingId) return { root: new URL('/', origin), meetingId, isGuess: true, isLikely: isNamed };
    // Its start page is a script, which fetches the list.
    const isLike = typeof reply === 'object' && (reply.needs === 'scripts' || /dagsord|firstagenda/i.test(reply.title));
    if (!/^\/(?:sitemap\.xml)?$/i.test(pathname) || reply === 'json') return null;
    const bodyId = searchParams.get('request.kriterie.udvalgId');
    // Any host that the user names may be a portal.
    return { root: new URL('/', origin), bodyId, isGuess: true, isLikely: isNamed, isAside: !(isNamed || isLike) };
  },

  async *meetings(location, session) {
    const { root, bodyId, meetingId } = location;
    const url = new URL('api/agenda/udvalgsliste', root);
    const reply = await session.json(url, z.looseObject({ Udvalg: z.looseObject({}) })).catch((error: unknown) => {
      // A passing fault must not change the route, which would replace every document.
      if (!(error instanceof DownloadError) || error.code === 'unavailable') throw error;
      const isLasting = error.code === 'forbidden_by_robots' || error.code === 'not_found';
      if (isLasting || !session.context.holdsMade?.(withoutSecrets(meetingAt(root, '')))) return error;
      session.isRecognised = true;
      throw error;
    });
    if (reply instanceof DownloadError) return yield* meetingsInSitemaps(location, session, reply);
    session.isRecognised = true;
    const organization = await organizationAt(root, session);
    const recent = session.context.quick?.meetingsFrom ?? '';
    for (const { Id, Navn, Moeder } of session.valid(url, Object.values(reply.Udvalg).flat(), committee)) {
      if (bodyId && bodyId.toLowerCase() !== Id.toLowerCase()) continue;
      const all = session.valid(url, Moeder ?? [], listed);
      for (const own of all) {
        if (meetingId && meetingId.toLowerCase() !== own.Id.toLowerCase()) continue;
        const facts = { day: own.Dato.slice(0, 10), body: bodyName(Navn), organization };
        // The meeting's own reply decides whether one that has been held has minutes.
        const isDue =
          Date.parse(own.Dato) < Date.now() &&
          facts.day >= recent &&
          !all.some((each) => each.Dato === own.Dato && isMinutes(each));
        const files = await filesOf(root, own, session.wantsAttachments(facts) || isDue, session);
        yield { ...facts, title: own.Navn, files };
      }
    }
  },
};
