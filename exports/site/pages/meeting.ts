// The page and the JSON file of each meeting.

import { textOrNull } from '../../../catalogue/links/values.ts';
import { isCertainAttendance } from '../../../catalogue/tables/views.ts';
import { transcribedBy } from '../../../pipeline/formats/transcriptions/machine-label.ts';
import type { Item, MinutesRecord } from '../../../schemas/record.ts';
import { bodyNamesOf, hasPage, isOfMeeting, type Meeting } from '../documents/archive.ts';
import type { Content } from '../documents/selection.ts';
import type { SiteFile } from '../folder/site-folder.ts';
import { itemAnchors, paths } from '../paths.ts';
import { shortTitle, withoutGuesses } from '../statements.ts';
import { keyOf } from '../version.ts';
import { type Html, html, joined, type Part } from './html.ts';
import { attachmentList, itemSection } from './item.ts';
import { bodyLabel, langOf, page, paragraphs } from './layout.ts';
import { matterPath } from './matter.ts';
import { type MeetingLink, meetingLinks, type PaperLink, type Papers, paperList } from './papers.ts';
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
  readonly papers: readonly PaperLink[];
  /** Those that a paper belongs to, and its title. */
  readonly meetings: readonly MeetingLink[];
  readonly title: string | null;
}

export async function addMeetingPages(site: Site, targets: Targets, advance: () => void): Promise<void> {
  const { archive, folder } = site;
  const cases = archive.db.prepare(
    'SELECT id, case_id FROM items WHERE meeting = ? AND case_id NOT NULL ORDER BY position',
  );
  const people = archive.db.prepare(
    `SELECT id, person FROM attendance a WHERE meeting = ? AND ${isCertainAttendance} ORDER BY position`,
  );
  for (const meeting of archive.meetings) {
    const { id, digest, bodies } = meeting;
    const entries = [
      ...cases.all(id).map((row) => [row.id, matterPath(site, String(row.case_id))]),
      ...(site.hasPeople ? people.all(id) : []).map((row) => [row.id, targets.people.get(String(row.person)) ?? null]),
    ];
    const links: Links = {
      pdfPages: targets.pdfPages.get(id),
      paths: Object.fromEntries(entries.map(([entry, path]) => [String(entry).slice(id.length + 1), textOrNull(path)])),
      papers: targets.papers.papersOf(meeting),
      meetings: targets.papers.meetingsOf(meeting),
      title: isOfMeeting(meeting) ? null : targets.papers.titleOf(meeting),
    };
    await folder.update(keyOf('meeting', site.key, digest, bodies, links), () => {
      const content = archive.contentOf(meeting);
      return [
        [paths.meeting(id, 'json'), `${JSON.stringify(content.record)}\n`],
        meetingPage(site, meeting, content, links),
      ];
    });
    advance();
  }
}

/** The address of a superseded draft leads to the version that replaced it, and shows nothing of its own. */
export function addForwardingPages(site: Site): void {
  const rows = site.archive.db
    .prepare(`SELECT id, superseded_by FROM meetings m WHERE NOT ${hasPage} ORDER BY id`)
    .all();
  const pages = rows.map(({ id, superseded_by }) => {
    const head = {
      path: paths.meeting(String(id)),
      title: site.text.replaced,
      head: html`<meta name="robots" content="noindex">`,
    };
    return page(
      site,
      head,
      html`<p><a href="../${paths.meeting(String(superseded_by))}">${site.text.currentVersion}</a></p>`,
    );
  });
  site.folder.add('forwarding', pages);
}

/** A paper is shown as text. Its heading, such as "Appendix A", may have been read as an attachment of its own. */
function asPaper(record: MinutesRecord): MinutesRecord {
  const items = record.items.map((item) => ({ ...item, decisions: [], votes: [] }));
  return { ...record, items, attendance: [], attachments: items.length > 0 ? record.attachments : [] };
}

function meetingPage(site: Site, meeting: Meeting, content: Content, links: Links): SiteFile {
  const { text } = site;
  const record = isOfMeeting(meeting) ? withoutGuesses(content.record) : asPaper(content.record);
  const { id, body, year } = meeting;
  const lang = langOf(meeting);
  const anchors = itemAnchors(record.items);
  const position = (entry: Item | string): number => Number((typeof entry === 'string' ? entry : entry.id).slice(1));
  const entries = [...record.items, ...content.withheldItems].sort((one, other) => position(one) - position(other));
  const contents = entries.map((item) =>
    typeof item === 'string'
      ? html`<li class="withheld">${text.withheldItem}</li>`
      : html`<li${item.level > 1 && html` class="sub"`}><a href="#${anchors.get(item.id)}" ${lang}><span class="number">${item.number}</span> <span>${shortTitle(item.title)}</span></a></li>`,
  );
  const items = entries.map((item) => {
    if (typeof item === 'string') return html`<p class="item withheld">${text.withheldItem}</p>\n`;
    const page = (links.pdfPages?.indexOf(item.pageStart) ?? -1) + 1;
    const matter = links.paths[item.id];
    return itemSection(site, meeting, item, {
      anchor: anchors.get(item.id) ?? '',
      matter: matter ? `../${matter}` : null,
      pdf: page > 0 ? { href: `../${paths.meeting(id, 'pdf')}`, page } : null,
      papers: links.papers.filter((paper) => paper.item === item.id),
    });
  });
  const organization = body.organization ?? record.meeting.organization;
  const printedName = (isOfMeeting(meeting) ? bodyNamesOf(meeting) : links.title) ?? record.meeting.title;
  const name = printedName ?? text.kinds[meeting.kind];
  const papers = links.papers.filter(({ item, attachment }) => item === null && attachment === null);
  const date = isOfMeeting(meeting) || meeting.date !== null ? site.date(meeting.date) : null;
  // A report may begin with its author or a summary. The heading of an agenda has only the facts of its meeting.
  const opening = meeting.kind === 'other' ? content.header.flatMap((passage) => passage.split('\n')) : [];
  const heading = html`<header class="title">
<p class="kicker">${joined([text.kinds[meeting.kind], text.approvals[meeting.approval], organization && html`<span ${lang}>${organization}</span>`])}</p>
<h1><span ${printedName !== null && lang}>${name}</span>${date && html` <span class="date">${date}</span>`}</h1>
${meetingLinks(site, links.meetings)}${headerFacts(site, meeting, record)}
<p class="actions">${links.pdfPages && html`<a class="button" href="../${paths.meeting(id, 'pdf')}">${text.openPdf}</a> `}<a href="../${paths.meeting(id, 'json')}" download>${text.json}</a></p>
${notes(site, meeting, content, links)}</header>`;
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
<div class="business">${opening.length > 0 && html`<div class="text" ${lang}>${paragraphs(opening, meeting)}</div>`}${attendanceSection(site, meeting, record, links)}${papers.length > 0 && html`<section class="item"><h2>${text.papers}</h2>${paperList(papers)}</section>`}${items}
${entries.length === 0 && html`${isOfMeeting(meeting) && html`<p class="withheld">${text.noItems}</p>`}<div class="text" ${lang}>${paragraphs(content.text, meeting)}</div>`}
${record.attachments.length > 0 && html`<section class="item"><h2>${text.attachments}</h2>${attachmentList(meeting, record.attachments, links.papers)}</section>`}
</div></div>`,
  );
}

function headerFacts({ text, locale }: Site, meeting: Meeting, record: MinutesRecord): Part {
  const { startTime, endTime, location, number } = record.meeting;
  const times = [startTime, endTime].filter(Boolean).join('–');
  const facts = [
    [text.time, startTime && (locale === 'da' ? `kl. ${times.replaceAll(':', '.')}` : times)],
    [text.location, location && html`<span ${langOf(meeting)}>${location}</span>`],
    [text.meetingNumber, number],
  ].flatMap(([name, value]) => (value ? [html`<div><dt>${name}</dt><dd>${value}</dd></div>`] : []));
  return facts.length > 0 && html`<dl class="facts">${facts}</dl>`;
}

function notes({ text }: Site, meeting: Meeting, content: Content, { pdfPages }: Links): Html {
  const { record, withheldItems, withheldAttachments } = content;
  const source = meeting.reviewed
    ? html`<strong>${text.reviewed}.</strong> ${text.reviewedNote}`
    : html`<strong>${text.machineRead}.</strong> ${isOfMeeting(meeting) ? text.machineReadNote : text.paperNote} ${pdfPages && text.checkPdf}`;
  const gaps = [
    withheldItems.length > 0 && text.withheldItems(withheldItems.length),
    withheldAttachments > 0 && text.withheldAttachments(withheldAttachments),
    record.extraction.coverage.failedPages.length > 0 && text.unreadablePages,
  ].filter(Boolean);
  const models = transcribedBy(record);
  const transcribed = models && html`<p><strong>${text.transcribed}.</strong> ${text.transcribedNote(models)}</p>`;
  return html`<div class="note">${transcribed}<p>${source}</p>${gaps.length > 0 && html`<p>${joined(gaps, ' ')}</p>`}</div>`;
}

const statusOrder = ['present', 'remote', 'partial', 'excused', 'substituted', 'absent', 'unknown'] as const;

function attendanceSection({ text }: Site, meeting: Meeting, { attendance }: MinutesRecord, links: Links): Part {
  if (attendance.length === 0) return null;
  const lang = langOf(meeting);
  const groups = statusOrder.map((status) => {
    const people = attendance
      .filter((person) => person.status === status)
      .map(({ id, name, party, role, title, substituteFor }) => {
        const replaced = attendance.find((other) => other.id === substituteFor)?.name;
        const path = links.paths[id];
        const office = replaced
          ? `${text.substituteFor} ${replaced}`
          : title
            ? html`<span ${lang}>${title}</span>`
            : text.roles[role].toLowerCase();
        return html`<li><span ${lang}>${path ? html`<a href="../${path}">${name}</a>` : name}${party && ` (${party})`}</span>${office && html` <small>${office}</small>`}</li>`;
      });
    return people.length > 0 && html`<div><dt>${text.statuses[status]}</dt><dd><ul>${people}</ul></dd></div>\n`;
  });
  return html`<section class="attendance"><h2>${text.attendance}</h2><dl class="facts">${groups}</dl></section>\n`;
}
