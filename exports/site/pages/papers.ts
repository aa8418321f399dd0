// Links a meeting and its items to their papers, and each paper back.
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { bodyNamesOf, type Meeting } from '../documents/archive.ts';
import { headingOf } from '../documents/paper-titles.ts';
import { paths } from '../paths.ts';
import { shortTitle } from '../statements.ts';
import { type Html, html, joined, type Part } from './html.ts';
import type { Site } from './site.ts';

export interface PaperLink {
  /** From the root of the site. */
  readonly path: string;
  readonly title: string;
  readonly language: string;
  readonly kind: string;
  /** The ids in the record of the minutes. */
  readonly item: string | null;
  readonly attachment: string | null;
}

export interface MeetingLink {
  readonly path: string;
  readonly meeting: string;
  readonly item: string | null;
  readonly language: string;
}

export interface Papers {
  papersOf(meeting: Meeting): PaperLink[];
  meetingsOf(paper: Meeting): MeetingLink[];
  /** The name under which it is listed, or else its heading or its file name. */
  titleOf(paper: Meeting): string | null;
}

type Row = Record<'paper' | 'meeting', string> & Record<'item' | 'attachment' | 'name', string | null>;

export function readPapers(site: Site): Papers {
  const { db, byId, contentOf } = site.archive;
  const rows = rowsOf<Row>(
    db,
    `SELECT l.paper, l.meeting, l.item, l.attachment, a.name
      FROM paper_links l JOIN meetings m ON m.id = l.meeting JOIN documents d ON d.id = l.paper
        LEFT JOIN attachments a ON a.id = l.attachment ORDER BY m.date, d.kind, l.id`,
  ).filter(({ paper, meeting }) => byId.has(paper) && byId.has(meeting));
  const [ofMeetings, ofPapers] = [Map.groupBy(rows, ({ meeting }) => meeting), Map.groupBy(rows, ({ paper }) => paper)];
  const others = site.archive.meetings.filter(({ kind }) => kind === 'other');
  const sharing = Map.groupBy(others, (paper) => headingOf(contentOf(paper), paper.body.organization));
  const titleOf: Papers['titleOf'] = (paper) => {
    const listed = ofPapers.get(paper.id)?.find(({ name }) => name !== null)?.name;
    if (listed) return shortTitle(listed);
    const content = contentOf(paper);
    const heading = headingOf(content, paper.body.organization);
    if (heading === null) return content.name;
    // A heading that several papers have may be a letterhead.
    const isShared = sharing.get(heading)?.some(({ file }) => file !== paper.file);
    return isShared && content.name && !heading.toLowerCase().includes(content.name.toLowerCase())
      ? `${heading} (${content.name})`
      : heading;
  };
  return {
    titleOf,
    papersOf: ({ id }) =>
      (ofMeetings.get(id) ?? []).flatMap((row) => {
        const paper = byId.get(row.paper);
        if (paper === undefined) return [];
        const [item = null, attachment = null] = [row.item, row.attachment].map((each) => each?.slice(id.length + 1));
        const kind = site.text.kinds[paper.kind];
        return {
          path: paths.meeting(paper.id),
          title: titleOf(paper) ?? kind,
          language: paper.language,
          kind,
          item,
          attachment,
        };
      }),
    meetingsOf: ({ id }) =>
      (ofPapers.get(id) ?? []).flatMap((row) => {
        const meeting = byId.get(row.meeting);
        if (meeting === undefined) return [];
        const item = site.itemsOf(meeting.id).find((each) => each.id === row.item);
        return {
          path: item?.link ?? paths.meeting(meeting.page),
          meeting: `${bodyNamesOf(meeting) ?? site.text.kinds[meeting.kind]}, ${site.date(meeting.date)}`,
          item: item ? `${item.number ?? ''} ${item.title}`.trim() : null,
          language: meeting.language,
        };
      }),
  };
}

const inLanguage = (language: string): Part => language !== 'und' && html`lang="${language}"`;

export function paperList(papers: readonly PaperLink[]): Html {
  const entries = papers.map(
    ({ path, title, language, kind }) =>
      html`<li><a href="../${path}" ${inLanguage(language)}>${title}</a>${title !== kind && html` <small>${kind}</small>`}</li>`,
  );
  return html`<ul class="attachments">${entries}</ul>\n`;
}

export function meetingLinks({ text }: Site, links: readonly MeetingLink[]): Part {
  const entries = links.map(
    ({ path, meeting, item, language }) =>
      html`<dd><a href="../${path}">${joined([meeting, item && html`<span ${inLanguage(language)}>${item}</span>`])}</a></dd>`,
  );
  return links.length > 0 && html`<dl class="facts"><div><dt>${text.belongsTo}</dt>${entries}</div></dl>`;
}
