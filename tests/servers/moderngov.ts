// A stand-in for ModernGov on loopback, with invented meetings in the shape of its replies and pages.
import { plainPdf } from './firstagenda.ts';
import { startMock } from './mock.ts';

export interface StandInMeeting {
  id: number;
  body: string;
  day: string;
  status?: string;
  isPrinted?: boolean;
  isPublished?: boolean;
  isShown?: boolean;
  /** It has an open item after the restricted one, and one whose minute is not published. */
  isLong?: boolean;
}

const xml = (fields: Record<string, unknown>) =>
  Object.entries(fields)
    .flatMap(([name, value]) => [value].flat().map((each) => `<${name}>${each}</${name}>`))
    .join('\n');
const flag = (value: boolean) => (value ? 'True' : 'False');
const header = ({ id, day, status = 'Confirmed' }: StandInMeeting) =>
  xml({ meetingid: id, meetingdate: day.split('-').reverse().join('/'), meetingstatus: status });
const written = (day: string, dateStyle: 'full' | 'medium') =>
  new Date(day).toLocaleDateString('en-GB', { dateStyle, timeZone: 'UTC' });

function detailsOf(meeting: StandInMeeting, origin: string) {
  const { id, isPublished = true, isShown = true, isLong } = meeting;
  const item = (number: string, title: string, text: string, isRestricted = false) =>
    xml({
      agendaitemtitle: title,
      fulldisplaynumberformat: number,
      minutesnonemptyhtmlbody: `&lt;div&gt;&lt;p&gt;${text}&lt;/p&gt;&lt;/div&gt;`,
      isrestricted: flag(isRestricted),
      linkeddocuments: xml({
        linkeddoc: xml({ title, url: `${origin}/mgConvert2PDF.aspx?ID=${id}${number}`, isrestricted: 'False' }),
      }),
    });
  const people = {
    'Ada Finch': 'Present, as expected',
    'Boris Plum': 'Present',
    'Cora Lind': 'Apologies',
    'Dan Ash': 'Expected',
  };
  return xml({
    meeting:
      header(meeting) +
      xml({
        isdisplayallowed: flag(isShown),
        minutepublished: flag(isPublished),
        meetingtime: '7.00 pm',
        meetinglocation: '\n  ',
        agendaitems: xml({
          agendaitem: [
            item('CL.054', 'Minutes', 'RESOLVED that the minutes of the last meeting be approved.'),
            item('CL.055', 'Pond &amp; Weir', `The pond is silted.&#xB;&lt;p&gt;RESOLVED that pond ${id} be dredged.`),
            item('CL.056', 'SECRET sale', 'RESOLVED that SECRET be sold.', true),
            ...(isLong
              ? [
                  item('CL.057', 'Depot', 'RESOLVED that SECRET be let.') + xml({ isminutepublished: 'False' }),
                  item('CL.058', 'Bandstand', 'RESOLVED that the bandstand be painted.'),
                ]
              : []),
          ],
        }),
        attendees: Object.entries(people)
          .map(
            ([name, attendance]) => `<attendee name="Councillor ${name}" attendance="${attendance}"><url/></attendee>`,
          )
          .join(''),
      }),
  });
}

function pageOf({ id, body, day, status, isPrinted, isPublished = true }: StandInMeeting) {
  const link = (path: string, text: string) => `<a href="documents/${path}">${text} <span>PDF 99 KB</span></a>`;
  const title = `<title>Agenda for ${body} on ${written(day, 'full')}, 7.00 pm - Modern Council</title>`;
  const agenda = link(`g${id}/Agenda frontsheet.pdf?T=0`, 'Agenda frontsheet');
  if (status)
    return `${title}<h1>Meeting</h1><h2><a href="ieListMeetings.aspx">${body}, ${status.toUpperCase()}</a></h2>${agenda}`;
  return `${title}<h1>Agenda${isPublished ? ' and minutes' : ''}</h1>${agenda}
    ${link(`s${id}/Minutes of Previous Meeting.pdf`, 'Minutes')}
    ${isPrinted && isPublished ? link(`g${id}/Printed minutes.pdf?T=1`, 'Printed minutes') : ''}`;
}

/** `meetings` may be changed later. `replies` replaces those of some paths with a text, a status, or the next few. */
export async function startModernGov(
  meetings: StandInMeeting[],
  replies: Record<string, string | number | number[]> = {},
) {
  function replyTo({ pathname, searchParams, origin }: URL) {
    const names = [...new Set(meetings.map(({ body }) => body))];
    const number = (...keys: string[]) => Number(keys.map((key) => searchParams.get(key)).find(Boolean));
    const committee = number('lCommitteeId', 'CId');
    const own = meetings.filter(({ body }) => body === names[committee - 1]);
    const meeting = meetings.find(({ id }) => id === number('lMeetingId', 'MId'));
    const page = number('D') || 0;
    const pages: Record<string, () => string | undefined> = {
      GetCommittees: () =>
        xml({
          committees: xml({ committee: names.map((name, at) => xml({ committeeid: at + 1, committeetitle: name })) }),
        }),
      GetMeetings: () =>
        xml({
          getmeetings: xml({
            meetingscount: ` ${own.length}`,
            committee: xml({ committeemeetings: xml({ meeting: own.map(header) }) }),
          }),
        }),
      GetMeeting: () => meeting && detailsOf(meeting, origin),
      'mgListCommittees.aspx': () =>
        names.map((name, at) => `<a href="mgCommitteeDetails.aspx?ID=${at + 1}">${name}</a>`).join(''),
      'ieListMeetings.aspx': () =>
        `<a href="ieListMeetings.aspx?Act=earlier&CId=${committee}&D=${page + 1}">Earlier meetings</a>${own
          .slice(page, page + 1)
          .map(
            ({ id, day }) =>
              `<a href="ieListDocuments.aspx?CId=${committee}&MId=${id}&Ver=4">${written(day, 'medium')}&nbsp;7.00 pm</a>`,
          )}`,
      'ieListDocuments.aspx': () => meeting && pageOf(meeting),
    };
    if (/\.pdf$|2PDF/.test(pathname))
      return plainPdf([
        'Minutes',
        'Present: Councillor Ada Finch, Councillor Boris Plum',
        'Apologies: Councillor Cora Lind',
        'CL.054 Minutes',
        'RESOLVED that the minutes of the last meeting be approved.',
        'CL.055 Pond & Weir',
        'The pond is silted.',
        `RESOLVED that roof ${pathname.match(/\d+/)} be dredged.`,
      ]);
    return pages[pathname.split('/').at(-1) ?? '']?.();
  }
  return startMock(({ url }) => {
    const given = replies[url.pathname + url.search] ?? replies[url.pathname];
    const reply = (Array.isArray(given) ? given.shift() : given) ?? replyTo(url) ?? 404;
    return typeof reply === 'number' ? { status: reply } : { body: reply };
  });
}
