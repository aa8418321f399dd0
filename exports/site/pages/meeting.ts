// The page and the JSON file of each meeting.

import { keyOfOffice } from '#catalogue/links/people/office-keys.ts';
import { textOrNull } from '#catalogue/links/values.ts';
import { isCertainAttendance } from '#catalogue/tables/views.ts';
import { transcribedBy } from '#pipeline/readers/formats/transcriptions/machine-label.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { bodyNamesOf, isOfMeeting, type Meeting } from '../documents/archive.ts';
import type { Content } from '../documents/content.ts';
import type { SiteFile } from '../folder/site-folder.ts';
import { ownAnchors, paths } from '../paths.ts';
import { shortTitle, withoutGuesses } from '../statements.ts';
import { keyOf } from '../version.ts';
import { type Html, html, joined, type Part } from './html.ts';
import { attachmentList, itemSection } from './item.ts';
import { bodyLabel, langOf, organizationLabel, page } from './layout.ts';
import { matterPath } from './matter.ts';
import { type MeetingLink, meetingLinks, type PaperLink, type Papers, paperList } from './papers.ts';
import { paragraphs } from './paragraphs.ts';
import type { Site } from './site.ts';

interface Targets {
  readonly pdfPages: ReadonlyMap<string, readonly number[]>;
  /** Paths of the pages of people, by their id in the catalogue. */
  readonly people: ReadonlyMap<string, string>;
  readonly papers: Papers;
}

interface Links {
  readonly pdfPages: readonly number[] | undefined;
  /** Paths of matters and people, by the id of the item or the attendance entry in the record. */
  readonly paths: Readonly<Record<string, string | null>>;
  readonly isExtract: boolean;
  /** The id of the extract of an item, by the item's id in the record. */
  readonly extracts: Readonly<Record<string, string>>;
  readonly papers: readonly PaperLink[];
  /** Those that a paper belongs to, and its title. */
  readonly meetings: readonly MeetingLink[];
  readonly title: string | null;
}

/** One of the documents on a page. */
interface Shown {
  readonly meeting: Meeting;
  readonly content: Content;
  readonly links: Links;
}

export async function addMeetingPages(site: Site, targets: Targets, advance: () => void): Promise<void> {
  const { archive, folder } = site;
  const linksOf = linkReader(site, targets);
  for (const main of archive.meetings.filter(({ id, page }) => id === page)) {
    const parts = archive.partsOf(main).map((meeting) => ({ meeting, links: linksOf(meeting) }));
    const key = keyOf(
      'meeting',
      site.key,
      main.pageDigest,
      main.bodies,
      parts.map(({ meeting, links }) => [links, site.mattersIn(meeting.id)]),
    );
    await folder.update(key, () => {
      const shown = parts.map((part) => ({ ...part, content: archive.contentOf(part.meeting) }));
      return [
        ...shown.map(
          ({ meeting, content }): SiteFile => [
            paths.meeting(meeting.id, 'json'),
            `${JSON.stringify(content.record)}\n`,
          ],
        ),
        ...shown.slice(0, 1).map((first) => meetingPage(site, first, shown)),
      ];
    });
    for (const _ of parts) advance();
  }
}

function linkReader(site: Site, targets: Targets): (meeting: Meeting) => Links {
  const { db, extracts } = site.archive;
  const cases = db.prepare('SELECT id, case_id FROM items WHERE meeting = ? AND case_id NOT NULL ORDER BY position');
  const people = db.prepare(
    `SELECT id, person FROM attendance a WHERE meeting = ? AND ${isCertainAttendance} ORDER BY position`,
  );
  const withPdf = extracts.filter(({ id }) => targets.pdfPages.has(id));
  const extractsOf = Map.groupBy(withPdf, ({ extractOf }) => extractOf?.split('.')[0]);
  return (meeting) => {
    const { id } = meeting;
    const entries = [
      ...cases.all(id).map((row) => [row.id, matterPath(site, String(row.case_id))]),
      ...(site.hasPeople ? people.all(id) : []).map((row) => [row.id, targets.people.get(String(row.person)) ?? null]),
    ];
    const inRecord = (entry: unknown): string => String(entry).slice(id.length + 1);
    return {
      pdfPages: targets.pdfPages.get(id),
      paths: Object.fromEntries(entries.map(([entry, path]) => [inRecord(entry), textOrNull(path)])),
      isExtract: meeting.isExtract,
      extracts: Object.fromEntries((extractsOf.get(id) ?? []).map((each) => [inRecord(each.extractOf), each.id])),
      papers: targets.papers.papersOf(meeting),
      meetings: targets.papers.meetingsOf(meeting),
      title: isOfMeeting(meeting) ? null : targets.papers.titleOf(meeting),
    };
  };
}

/** A paper is shown as text. Its heading, such as "Appendix A", may have been read as an attachment of its own. */
function asPaper(record: MinutesRecord): MinutesRecord {
  const items = record.items.map((item) => ({ ...item, decisions: [], votes: [] }));
  return { ...record, items, attendance: [], attachments: items.length > 0 ? record.attachments : [] };
}

const recordOf = ({ meeting, content }: Shown): MinutesRecord =>
  isOfMeeting(meeting) ? withoutGuesses(content.record) : asPaper(content.record);

/** The line in the table of contents and the section of each item. */
function entriesOf(site: Site, shown: Shown): { line: Html; section: Html }[] {
  const { text } = site;
  const { meeting, content, links } = shown;
  const { id } = meeting;
  const { items } = recordOf(shown);
  const [anchors, own] = [site.anchorsOf(id, items), site.anchorsOf(id, items, ownAnchors)];
  const position = (entry: Item | string): number => Number((typeof entry === 'string' ? entry : entry.id).slice(1));
  const entries = [...items, ...content.withheldItems].sort((one, other) => position(one) - position(other));
  return entries.map((item) => {
    if (typeof item === 'string')
      return {
        line: html`<li class="withheld">${text.withheldItem}</li>`,
        section: html`<p class="item withheld">${text.withheldItem}</p>\n`,
      };
    const page = (links.pdfPages?.indexOf(item.pageStart) ?? -1) + 1;
    const [matter, extract] = [links.paths[item.id], links.extracts[item.id]];
    return {
      line: html`<li${item.level > 1 && html` class="sub"`}><a href="#${anchors.get(item.id)}" ${langOf(meeting)}><span class="number">${item.number}</span> <span>${shortTitle(item.title)}</span></a></li>`,
      section: itemSection(site, meeting, item, {
        anchor: anchors.get(item.id) ?? '',
        ownAnchor: own.get(item.id) ?? '',
        matter: matter ? `../${matter}` : null,
        pdf: page > 0 ? { href: `../${paths.meeting(id, 'pdf')}`, page } : null,
        papers: links.papers.filter((paper) => paper.item === item.id),
        files: [
          ...(extract ? [[text.extract, `../${paths.meeting(extract, 'pdf')}`] as const] : []),
          ...(links.isExtract && item.level === 1 ? [[text.json, `../${paths.meeting(id, 'json')}`] as const] : []),
        ],
      }),
    };
  });
}

/** `parts` begins with `main`. */
function meetingPage(site: Site, main: Shown, parts: readonly Shown[]): SiteFile {
  const { text } = site;
  const { meeting, content, links } = main;
  const record = recordOf(main);
  const { id, body, year } = meeting;
  const lang = langOf(meeting);
  const entries = parts.flatMap((part) => entriesOf(site, part));
  const [contents, items] = [entries.map(({ line }) => line), entries.map(({ section }) => section)];
  const listing = parts.find((part) => part.content.record.attendance.length > 0) ?? main;
  const attachments = parts.flatMap((part) => {
    const own = recordOf(part).attachments;
    return own.length > 0 ? attachmentList(part.meeting, own, part.links.papers) : [];
  });
  // A link to the file of the first extract would pass for one to the whole meeting.
  const files = parts
    .filter((part) => !part.links.isExtract)
    .map(
      ({
        meeting: { id: own },
        links: { pdfPages },
        content: {
          record: { supplied },
        },
      }) =>
        html`<p class="actions">${pdfPages && html`<a class="button" href="../${paths.meeting(own, 'pdf')}">${text.openPdf}</a> `}<a href="../${paths.meeting(own, 'json')}" download>${text.json}</a>${sourceLink(site, supplied?.sourceUrl)}</p>`,
    );
  const organization = body.organization ?? record.meeting.organization;
  const printedName = isOfMeeting(meeting) ? (bodyNamesOf(meeting) ?? record.meeting.title) : links.title;
  const name = printedName ?? text.kinds[meeting.kind];
  const papers = parts
    .flatMap((part) => part.links.papers)
    .filter(({ item, attachment }) => item === null && attachment === null);
  const date = isOfMeeting(meeting) || meeting.date !== null ? site.date(meeting.date) : null;
  // A report may begin with its author or a summary. The heading of an agenda has only the facts of its meeting.
  const opening = meeting.kind === 'other' ? content.header.flatMap((passage) => passage.split('\n')) : [];
  const heading = html`<header class="title">
<p class="kicker">${joined([text.kinds[meeting.kind], text.approvals[meeting.approval], organization && html`<span ${lang}>${organizationLabel(site, '../', organization)}</span>`])}</p>
<h1><span ${printedName !== null && lang}>${name}</span>${date && html` <span class="date">${date}</span>`}</h1>
${meetingLinks(site, links.meetings)}${meeting.kind !== 'other' && headerFacts(site, meeting, record)}
${files}
${notes(site, meeting, parts)}</header>`;
  const parents = isOfMeeting(meeting)
    ? ([
        [paths.body(body.key), bodyLabel(site, meeting, body)],
        [paths.body(body.key, year), site.year(year)],
      ] as const)
    : ([[paths.documents, text.otherDocuments]] as const);
  return page(
    site,
    { path: paths.meeting(id), title: date ? `${name}, ${date}` : name, heading, parents },
    html`<div class="minutes">
${contents.length > (isOfMeeting(meeting) ? 0 : 1) && html`<nav class="contents" aria-labelledby="contents"><h2 id="contents">${text.contents}</h2><ol>${contents}</ol></nav>`}
<div class="business">${opening.length > 0 && html`<div class="text" ${lang}>${paragraphs(opening, meeting)}</div>`}${attendanceSection(site, listing.meeting, recordOf(listing), listing.links)}${papers.length > 0 && html`<section class="item"><h2>${text.papers}</h2>${paperList(papers)}</section>`}${items}
${entries.length === 0 && html`${isOfMeeting(meeting) && html`<p class="withheld">${text.noItems}</p>`}<div class="text" ${lang}>${paragraphs(content.text, meeting)}</div>`}
${attachments.length > 0 && html`<section class="item"><h2>${text.attachments}</h2>${attachments}</section>`}
</div></div>`,
  );
}

const sourceLink = ({ text }: Site, address: string | undefined): Part =>
  address && html` <a href="${address}" rel="nofollow noreferrer">${text.source(new URL(address).hostname)}</a>`;

function headerFacts(site: Site, meeting: Meeting, record: MinutesRecord): Part {
  const { text, locale } = site;
  const { date, startTime, endTime, location, number } = record.meeting;
  const times = [startTime, endTime].filter(Boolean).join('–');
  const facts = [
    [text.printedDate, date !== null && date !== meeting.date && site.date(date)],
    [text.time, startTime && (locale === 'da' ? `kl. ${times.replaceAll(':', '.')}` : times)],
    [text.location, location && html`<span ${langOf(meeting)}>${location}</span>`],
    [text.meetingNumber, number],
  ].flatMap(([name, value]) => (value ? [html`<div><dt>${name}</dt><dd>${value}</dd></div>`] : []));
  return facts.length > 0 && html`<dl class="facts">${facts}</dl>`;
}

function notes({ text }: Site, meeting: Meeting, parts: readonly Shown[]): Html {
  const contents = parts.map(({ content }) => content);
  const withheldItems = contents.flatMap((content) => content.withheldItems);
  const withheldAttachments = contents.reduce((sum, content) => sum + content.withheldAttachments, 0);
  const hasPdf = parts.some(({ links }) => links.pdfPages);
  const source = parts.every((part) => part.meeting.reviewed)
    ? html`<strong>${text.reviewed}.</strong> ${text.reviewedNote}`
    : html`<strong>${text.machineRead}.</strong> ${isOfMeeting(meeting) ? text.machineReadNote : text.paperNote} ${hasPdf && text.checkPdf}`;
  const gaps = [
    withheldItems.length > 0 && text.withheldItems(withheldItems.length),
    withheldAttachments > 0 && text.withheldAttachments(withheldAttachments),
    contents.some(({ record }) => record.extraction.coverage.failedPages.length > 0) && text.unreadablePages,
  ].filter(Boolean);
  const models = [...new Set(contents.flatMap(({ record }) => transcribedBy(record) || []))].join(', ');
  const transcribed = models && html`<p><strong>${text.transcribed}.</strong> ${text.transcribedNote(models)}</p>`;
  return html`<div class="note">${transcribed}<p>${source}</p>${gaps.length > 0 && html`<p>${joined(gaps, ' ')}</p>`}</div>`;
}

const statusOrder = ['present', 'remote', 'partial', 'excused', 'substituted', 'absent', 'unknown'] as const;

/** These roles are shown beside a title that does not tell them. */
const leading: readonly string[] = ['chair', 'vice-chair'];

function attendanceSection({ text }: Site, meeting: Meeting, { attendance }: MinutesRecord, links: Links): Part {
  if (attendance.length === 0) return null;
  const lang = langOf(meeting);
  const groups = statusOrder.map((status) => {
    const people = attendance
      .filter((person) => person.status === status)
      .map(({ id, name, party, role, title, substituteFor }) => {
        const replaced = attendance.find((other) => other.id === substituteFor)?.name;
        const path = links.paths[id];
        const label = text.roles[role].toLowerCase();
        const isUntold = title && leading.includes(role) && !leading.includes(keyOfOffice(title, []));
        const office = replaced
          ? `${text.substituteFor} ${replaced}`
          : title
            ? html`<span ${lang}>${title}</span>${isUntold && `, ${label}`}`
            : label;
        return html`<li><span ${lang}>${path ? html`<a href="../${path}">${name}</a>` : name}${party && ` (${party})`}</span>${office && html` <small>${office}</small>`}</li>`;
      });
    return people.length > 0 && html`<div><dt>${text.statuses[status]}</dt><dd><ul>${people}</ul></dd></div>\n`;
  });
  return html`<section class="attendance"><h2>${text.attendance}</h2><dl class="facts">${groups}</dl></section>\n`;
}
