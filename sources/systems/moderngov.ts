// ModernGov: pages such as ieListMeetings.aspx, with its web service at mgWebService.asmx.
//
// The service lists the meetings, and has the text of their items. Only a meeting's page links its printed minutes.
import * as z from 'zod';
import { DownloadError } from '../web/failures.ts';
import { row, section, tag } from './html.ts';
import { type Listed, meetingsOnPages, pageOf, parameter, readMeetingPage, withSchemeOf } from './moderngov-pages.ts';
import { inside, listOf, optionalText, type Session, today, webUrl } from './session.ts';
import type { AgendaSystem, Location, SystemFile, SystemMeeting } from './system.ts';

const id = z.string().regex(/^\d{1,10}$/);
const flag = z.stringbool({ falsy: ['false', ''] }).optional();
/** "13/01/2026" */
const day = z
  .string()
  .transform((text) => text.split('/').reverse().join('-'))
  .pipe(z.iso.date());

const count = z.coerce.number().optional();
const committees = z.object({ committees: z.object({ committeescount: count, committee: listOf(z.unknown()) }) });
const committee = z.object({ committeeid: id, committeetitle: z.string(), committeedeleted: flag });
const meetings = z.object({
  getmeetings: z.object({
    meetingscount: count,
    committee: listOf(z.object({ committeemeetings: inside('meeting', z.unknown()) })),
  }),
});
const header = z.object({ meetingid: id, meetingdate: day, meetingstatus: optionalText });

const access = z.object({ isrestricted: flag, isdisplayallowed: flag });
const item = access.extend({
  agendaitemtitle: optionalText,
  fulldisplaynumberformat: optionalText,
  minutesnonemptyhtmlbody: optionalText,
  isminutepublished: flag,
  linkeddocuments: inside('linkeddoc', access.extend({ title: optionalText, url: optionalText, isurl: flag })),
});
const attendee = z.object({ name: optionalText, roledescription: optionalText, attendance: optionalText });
const details = z.object({
  meeting: access.extend({
    ...header.shape,
    meetingactualstarttime: optionalText,
    meetingtime: optionalText,
    meetinglocation: optionalText,
    minutepublished: z.stringbool(),
    agendaitems: inside('agendaitem', item),
    attendees: inside('attendee', attendee),
  }),
});
type Meeting = z.output<typeof details>['meeting'];

const isClosed = (part: z.output<typeof access>): boolean => !!part.isrestricted || part.isdisplayallowed === false;

const serviceAt = (root: URL, call: string): URL => new URL(`mgWebService.asmx/${call}`, root);

/** Those who are only "Expected" may not have come. */
function statusOf({ attendance, roledescription }: z.output<typeof attendee>): string {
  if (/^apolog/i.test(attendance)) return 'Apologies';
  if (/^absent/i.test(attendance)) return 'Absent';
  if (!/^(?:present|in attendance)/i.test(attendance)) return '';
  const isMember =
    /^present/i.test(attendance) && !/officer|secretary|clerk|guest|observer|public/i.test(roledescription);
  return isMember ? 'Present' : 'In attendance';
}

/** Empty if no open item has minutes. It depends on the reply alone, because its bytes decide the document's id. */
function documentOf(body: string, own: Meeting): string {
  const open = own.agendaitems.filter((each) => !isClosed(each) && each.isminutepublished !== false);
  if (isClosed(own) || !own.minutepublished || open.every((each) => !each.minutesnonemptyhtmlbody)) return '';
  const title = `Minutes | ${body}`;
  const people = Map.groupBy(own.attendees, statusOf);
  const nameOf = ({ name, roledescription: role }: z.output<typeof attendee>): string =>
    /chair|mayor/i.test(role) ? `${name} (${role})` : name;
  return [
    `<!doctype html><html lang="en-GB"><meta charset="utf-8">${tag('title', title)}${tag('h1', title)}`,
    row('Date', new Date(own.meetingdate).toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' })),
    row('Time', own.meetingactualstarttime || own.meetingtime),
    row('Venue', own.meetinglocation),
    ...['Present', 'In attendance', 'Apologies', 'Absent'].map((label) =>
      row(label, people.get(label)?.map(nameOf).join(', ') ?? ''),
    ),
    // An item whose minute is not shown keeps its number, so that the meeting does not look whole.
    ...own.agendaitems.map(
      (each) =>
        tag('h2', `${each.fulldisplaynumberformat} ${isClosed(each) ? 'Restricted item' : each.agendaitemtitle}`) +
        (open.includes(each) ? section(each.minutesnonemptyhtmlbody) : ''),
    ),
  ].join('\n');
}

/** The minutes under the item "Minutes" are those of the meeting before, and so an attachment like the others. */
const attachmentsOf = (root: URL, own: Meeting): SystemFile[] =>
  own.agendaitems.flatMap((each) =>
    each.linkeddocuments.flatMap((file) => {
      const url = webUrl.safeParse(file.url).data;
      if (!url || file.isurl) return [];
      const isHidden = isClosed(each) || isClosed(file);
      return { url: withSchemeOf(root, url), name: file.title, kind: 'attachment', isOfItem: true, isHidden };
    }),
  );

/** Minutes are known by the address of their meeting's page, so that printed ones replace those that were made. */
async function meetingOf(root: URL, listed: Listed, hasService: boolean, session: Session): Promise<SystemMeeting> {
  const address = pageOf(root, listed);
  const minutes = { address, url: address, name: 'Minutes', kind: 'minutes' } as const;
  const isPrinted = session.context.isFile(address.href);
  const withdrawn = session.holds(address) ? [{ ...minutes, isHidden: true }] : [];
  const facts = { day: listed.day, body: listed.body, title: listed.body };
  if (listed.isCancelled) return { ...facts, files: withdrawn };
  if (listed.isHidden) return { ...facts, isHidden: true, files: [minutes] };
  const url = serviceAt(root, `GetMeeting?lMeetingId=${listed.id}`);
  const content: SystemFile['content'] = async () => {
    const text = documentOf(listed.body, (await session.xml(url, details)).meeting);
    if (text) return { extension: 'html', text };
    throw new DownloadError('not_found', 'ModernGov no longer shows these minutes.', { status: 410 });
  };
  // A filter or the limit leaves it out, but a document that was made of it earlier is still compared.
  if ((session.isFull || !session.wants(facts)) && !isPrinted)
    return { ...facts, files: [{ ...minutes, url, content }] };
  const own = hasService ? (await session.xml(url, details)).meeting : undefined;
  const wantsPapers = session.wantsAttachments(facts);
  const attachments = own && wantsPapers ? attachmentsOf(root, own) : [];
  if (own && isClosed(own)) return { ...facts, isHidden: true, files: [minutes, ...attachments] };
  if (own && !own.minutepublished && !wantsPapers) return { ...facts, files: withdrawn };
  const text = own ? documentOf(listed.body, own) : '';
  const page = await readMeetingPage(address, session).catch((error: unknown) => {
    // The text stands in for printed minutes only if none are held, and there is no page that may be read.
    const isNeeded = !own || isPrinted || (own.minutepublished && !text);
    const isAbsent = error instanceof DownloadError && ['not_found', 'forbidden_by_robots'].includes(error.code);
    if (isNeeded || !isAbsent) throw error;
  });
  const papers = page?.papers.filter(({ kind }) => wantsPapers && (!own || kind === 'agenda')) ?? [];
  const withFiles = (files: readonly SystemFile[]): SystemMeeting => ({
    ...facts,
    ...(!own && { day: page?.day || facts.day, body: facts.body || page?.body }),
    files: [...files, ...papers, ...attachments],
  });
  if (own ? !own.minutepublished : !page?.hasMinutes) return withFiles(withdrawn);
  if (page?.printed && (!text || (await session.mayRequest(page.printed.url))))
    return withFiles([{ ...minutes, ...page.printed }]);
  if (text) return withFiles([{ ...minutes, url, stamp: text, content }]);
  if (own?.agendaitems.length && own.agendaitems.every(isClosed)) return withFiles([{ ...minutes, isHidden: true }]);
  session.doubt(address, 'This meeting has minutes, but neither a printed file nor the web service gives them.');
  return withFiles(withdrawn);
}

function checkCount(url: URL, found: readonly unknown[], stated: number | undefined, session: Session): void {
  if (found.length < (stated ?? 0))
    session.doubt(url, `ModernGov counts ${stated} entries, but lists ${found.length}.`);
}

async function* meetingsInService(
  { root, bodyId }: Location,
  bodies: readonly z.output<typeof committee>[],
  session: Session,
): AsyncIterable<Listed> {
  const last = session.context.papers ? `${new Date().getFullYear() + 1}-12-31` : today();
  const [from, to] = [session.firstDay() ?? '1900-01-01', last].map((each) => each.split('-').reverse().join('/'));
  for (const { committeeid, committeetitle: body, committeedeleted } of bodies) {
    if (bodyId && bodyId !== committeeid) continue;
    const url = serviceAt(root, `GetMeetings?lCommitteeId=${committeeid}&sFromDate=${from}&sToDate=${to}`);
    const reply = (await session.part(url, () => session.xml(url, meetings)))?.getmeetings;
    const all = reply?.committee.flatMap((each) => each.committeemeetings) ?? [];
    checkCount(url, all, reply?.meetingscount, session);
    for (const { meetingid: id, meetingdate: day, meetingstatus } of session.valid(url, all, header))
      yield {
        id,
        bodyId: committeeid,
        body,
        day,
        isCancelled: /cancel/i.test(meetingstatus),
        isHidden: committeedeleted,
      };
  }
}

const pageName = /\/(?:mgWebService\.asmx(?:\/\w{0,40})?|(?:ie|mg|uu)[a-z]{4,40}\.aspx)$/i;
const aboutMeetings = /\/(?:mgWebService|ieList|ieDocHome|mgListCommittees|mgCommitteeDetails|mgCalendar|uuCoverPage)/i;

export const modernGov: AgendaSystem = {
  name: 'ModernGov',

  locate(url) {
    const { origin, hostname, pathname } = url;
    const isHosted = pathname === '/' && /^(?!www\.)[\w-]{1,60}\.moderngov\.co\.uk$/.test(hostname);
    if (!isHosted && !pageName.test(pathname)) return null;
    return {
      root: new URL(pathname.replace(pageName, '/'), origin),
      bodyId: parameter(url, /mgCommitteeDetails/i.test(pathname) ? /^id$/i : /^(?:cid|l?committeeid)$/i),
      meetingId: parameter(url, /^(?:mid|l?meetingid)$/i),
      isAside: !isHosted && !aboutMeetings.test(pathname),
      isGuess: true,
      isLikely: true,
    };
  },

  async *meetings(location, session) {
    const { root, meetingId } = location;
    const url = serviceAt(root, 'GetCommittees');
    session.context.client.expectRefusals(root);
    // Some councils have closed the service, which then also answers with an error of the server.
    const reply = await session.xml(url, committees).catch((error: unknown) => {
      if (!(error instanceof DownloadError) || (error.code === 'unavailable' && error.status !== 500)) throw error;
    });
    session.isRecognised = !!reply;
    const { committee: bodies = [], committeescount } = reply?.committees ?? {};
    checkCount(url, bodies, committeescount, session);
    const all = reply
      ? meetingsInService(location, session.valid(url, bodies, committee), session)
      : meetingsOnPages(location, session);
    for (const listed of (await Array.fromAsync(all)).sort((one, other) => other.day.localeCompare(one.day))) {
      if (meetingId && meetingId !== listed.id) continue;
      const meeting = await session.part(pageOf(root, listed), () => meetingOf(root, listed, !!reply, session));
      if (meeting) yield meeting;
    }
  },
};
