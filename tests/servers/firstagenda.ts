// A stand-in for FirstAgenda on loopback, with invented meetings in the shape of its replies.
import { makePdf } from '../apps/command.ts';
import { startMock } from './mock.ts';

interface StandInItem {
  title: string;
  text: string;
  decision?: string;
  caseNumber?: string;
  attachments?: string[];
  isOnlyPdf?: boolean;
}

interface StandInMeeting {
  id: string;
  body: string;
  day: string;
  isHeld: boolean;
  items: StandInItem[];
  /** Default: its day. */
  lastmod?: string;
}

const daysFromNow = (days: number) => new Date(Date.now() + days * 24 * 3_600_000).toISOString().slice(0, 10);

export const danishMeetings = (): Record<'council' | 'culture' | 'coming' | 'later', StandInMeeting> => ({
  council: {
    id: 'a1',
    body: 'Byrådet 2022-2025',
    day: '2023-03-14',
    isHeld: true,
    items: [
      { title: 'Godkendelse af dagsorden', text: 'Dagsordenen er udsendt.', decision: 'Dagsordenen blev godkendt.' },
      {
        title: 'Ny cykelsti langs Mosevej',
        text: 'Forvaltningen har undersøgt en cykelsti mellem skolen og hallen. <h2>Økonomi</h2><table><tr><td>Stien er på planen. <!-- ',
        decision: 'Byrådet godkendte anlægget af cykelstien.',
        attachments: ['Kort over Mosevej', 'Høringssvar fra skolen'],
      },
      { title: 'Lukket: Salg af grund', text: 'SECRET køber', decision: 'SECRET pris', attachments: ['SECRET tilbud'] },
      { title: 'Valg til beboerklagenævnet', text: 'En plads er ledig.', decision: 'Byrådet udsatte sagen.' },
    ],
  },
  culture: {
    id: 'b1',
    body: 'Kulturudvalget',
    day: '2022-05-03',
    isHeld: true,
    items: [
      { title: 'Bibliotekets åbningstider', text: 'Lånerne ønsker åbent om søndagen.', decision: 'Godkendt.' },
      { title: 'Tilskud til sommerkoncerter', text: 'Musikforeningen søger støtte.', decision: 'Ikke godkendt.' },
    ],
  },
  coming: {
    id: 'a2',
    body: 'Byrådet 2022-2025',
    day: daysFromNow(-2),
    isHeld: false,
    items: [
      { title: 'Renovering af svømmehallen', text: 'Taget er utæt.', decision: 'Byrådet godkendte et nyt zinktag.' },
      {
        title: 'Flere ladestandere ved havnen',
        text: 'Sejlerne mangler strøm.',
        decision: 'Byrådet godkendte planen.',
      },
    ],
  },
  later: {
    id: 'a3',
    body: 'Teknikudvalget',
    day: daysFromNow(-1),
    isHeld: true,
    items: [
      { title: 'Snerydning på villaveje', text: 'Aftalen udløber.', decision: 'Udvalget godkendte en ny snerydder.' },
      { title: 'Lys på stationspladsen', text: 'Lamperne er tærede.', decision: 'Udvalget udsatte sagen.' },
    ],
  },
});

const people = ['Birte Kragelund', 'Osvald Thing', 'Yrsa Dalhoff', 'Valdemar Ravnkilde'];

const headerOf = ({ day, isHeld }: StandInMeeting) => ({
  Id: '00000000-0000-0000-0000-000000000000',
  Dato: `${day}T17:00:00+01:00`,
  ReleasedDate: null,
  Sted: 'Rådhuset',
  Afsluttet: isHeld,
  Navn: 'Dagsorden',
});

const replyOf = (meeting: StandInMeeting) => ({
  Id: meeting.id,
  Udvalg: { Id: meeting.body, Navn: meeting.body },
  Moede: {
    ...headerOf(meeting),
    Moededeltagere: people.map((Name, at) => ({
      Name,
      Absent: false,
      ParticipationCancelled: at === 3,
    })),
  },
  Dagsordenpunkter: meeting.items.map(({ title, text, decision, caseNumber, attachments = [], isOnlyPdf }, at) => ({
    Punktnummer: String(at + 1),
    Navn: title,
    SagsNummer: caseNumber ?? `2${meeting.id.at(-1)}-00${meeting.id.charCodeAt(0)}${at}1`,
    IsOpen: false,
    Felter: [
      {
        Navn: '',
        Tekst: null,
        Link: title.startsWith('Lukket') ? '' : 'https://example.org/Vis/Pdf/bilag/1',
        Html: isOnlyPdf
          ? null
          : `<div>${meeting.isHeld ? `<div><h3>Beslutning</h3><span>${decision}</span></div>` : ''}<h3>Fremstilling</h3><p>${text}</p></div>`,
      },
    ],
    Bilag: attachments.map((Navn, n) => ({ Id: `${meeting.id}-${at}-${n}`, Navn, HarPdfVersion: 'true' })),
  })),
});

function printed({ body, day, isHeld, items }: StandInMeeting) {
  const date = day.split('-').reverse().join('-');
  const lines = [
    `${isHeld ? 'REFERAT' : 'DAGSORDEN'} ${body} d. ${date}`,
    `Mødedato: ${date} kl. 17:00`,
    'Mødested: Rådhuset',
    `Mødedeltagere: ${people.slice(0, 3).join(', ')}`,
    ...items.flatMap(({ title, text, decision = '' }, at) => [
      `Punkt ${at + 1}: ${title}`,
      ...(title.startsWith('Lukket')
        ? []
        : [...(isHeld ? ['Beslutning', decision] : []), 'Fremstilling', text.replace(/ <.*/, '')]),
    ]),
  ];
  return makePdf([{ lines }]);
}

function sitemapOf({ pathname, origin }: URL, meetings: StandInMeeting[]) {
  const list = (name: string, entries: string[]) =>
    `<?xml version="1.0"?><${name} xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">${entries.join('')}</${name}>`;
  const pathOf = ({ body }: StandInMeeting) => `/Sitemap/ForCommittee/${body.slice(0, 3)}`;
  const bodies = [...new Set(meetings.map(pathOf))].map((path) => `<sitemap><loc>${origin}${path}</loc></sitemap>`);
  const own = meetings
    .filter((each) => pathOf(each) === pathname)
    .map(({ id, day, lastmod = day }) => `<url><loc>${origin}/vis?id=${id}</loc><lastmod>${lastmod}</lastmod></url>`);
  return pathname === '/sitemap.xml' ? list('sitemapindex', bodies) : list('urlset', own);
}

/**
 * `meetings` may be changed later. `pdfAt` gives an attachment, which the portal shows in a frame. `replies` replaces
 * those of some paths with a text or a status.
 */
export async function startFirstAgenda(meetings: StandInMeeting[], pdfAt = (id: string) => id) {
  const replies: Record<string, string | number> = { '/robots.txt': 404 };
  const { url, requests } = await startMock(async ({ url, headers }) => {
    const { pathname, searchParams } = url;
    const html = { 'content-type': 'text/html; charset=utf-8' };
    const reply = replies[pathname];
    if (reply) return typeof reply === 'number' ? { status: reply } : { headers: html, body: reply };
    if (/^\/sitemap/i.test(pathname)) return { body: sitemapOf(url, meetings) };
    if (pathname === '/Home/AnonymousAuthentication')
      return {
        status: 302,
        headers: { location: searchParams.get('callback') ?? '/', 'set-cookie': 'visitor=1; path=/' },
      };
    if (headers.cookie !== 'visitor=1')
      return { status: 302, headers: { location: `/Home/AnonymousAuthentication?callback=${pathname}` } };
    if (pathname === '/')
      return {
        headers: html,
        body: '<title>Møder - Elmeby Kommune</title><div id="app"></div><script src="/app.js"></script>',
      };
    const id = pathname.split('/').at(-1) ?? '';
    if (pathname.startsWith('/vis/pdf/bilag/'))
      return { headers: html, body: `<html><iframe src="/blob/${id}?sig=x"></iframe>` };
    if (pathname.startsWith('/blob/')) return { headers: { 'content-type': 'application/pdf' }, body: pdfAt(id) };
    const bodies = Array.from(
      Map.groupBy(meetings, ({ body }) => body),
      ([Navn, own]) => ({ Id: Navn, Navn, Moeder: own.map((each) => ({ ...headerOf(each), Id: each.id })) }),
    );
    if (pathname === '/api/agenda/udvalgsliste') return { body: { Udvalg: { 'Politiske udvalg': bodies } } };
    const meeting = meetings.find((each) => each.id === id);
    if (meeting && pathname.startsWith('/pdf/GetDagsorden/')) return { body: await printed(meeting) };
    return meeting && pathname.startsWith('/api/agenda/dagsorden/') ? { body: replyOf(meeting) } : { status: 404 };
  });
  /** The ids of the meetings that were asked for since the last call. */
  const asked = () =>
    [
      ...new Set(
        requests.splice(0).flatMap(({ url }) => /(?:api.agenda.|Get)dagsorden\/(\w+)/i.exec(url.pathname)?.[1] ?? []),
      ),
    ].sort();
  return { url: `${url}/`, asked, replies, requests };
}

/** A PDF in ASCII, with one line of text for each given one. */
export function plainPdf(lines: readonly string[]): string {
  const text = `BT /F1 11 Tf 60 740 Td 24 TL ${lines.map((line) => `(${line}) Tj T*`).join(' ')} ET`;
  const objects = [
    '<</Type/Catalog/Pages 2 0 R>>',
    '<</Type/Pages/Kids[3 0 R]/Count 1>>',
    '<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents 4 0 R/Resources<</Font<</F1 5 0 R>>>>>>',
    `<</Length ${text.length}>>\nstream\n${text}\nendstream`,
    '<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>',
  ];
  let [pdf, table] = ['%PDF-1.4\n', ''];
  for (const [at, object] of objects.entries()) {
    table += `${String(pdf.length).padStart(10, '0')} 00000 n \n`;
    pdf += `${at + 1} 0 obj\n${object}\nendobj\n`;
  }
  return `${pdf}xref\n0 6\n0000000000 65535 f \n${table}trailer<</Size 6/Root 1 0 R>>\nstartxref\n${pdf.length}\n%%EOF\n`;
}
