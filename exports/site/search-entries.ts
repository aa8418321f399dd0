// What the site's search finds of a meeting: each item, and the meeting itself with its attendance.
import { standingDecisions } from '../../extractors/parse/decisions/main-motions.ts';
import { decisionText } from '../decision-text.ts';
import type { Meeting } from './documents/archive.ts';
import { printable } from './pages/html.ts';
import type { Site } from './pages/site.ts';
import { itemAnchors, shortId } from './paths.ts';
import { isParagraph, repeatsTitle, shortTitle, withoutGuesses } from './statements.ts';

export interface Entry {
  /** The meeting's short id and the item's anchor. */
  readonly file: string;
  readonly title: string;
  readonly text: string;
  readonly filters: readonly (readonly string[])[];
  readonly meta: { readonly date: string | null; readonly reviewed: boolean };
}

const spaced = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** Appendices are on no page of the site, so they are indexed only if the meeting has a PDF. */
export function entriesOf(site: Site, meeting: Meeting, hasPdf: boolean): Entry[] {
  const { id, body, year, date, reviewed, kind } = meeting;
  const { record, text, header, appendices } = site.archive.contentOf(meeting);
  /** `others` are added unless the printed text has them. */
  const entry = (
    anchor: string,
    title: string,
    printed: string[],
    others: (string | null)[],
    filters: string[][],
  ): Entry => {
    const all = spaced(printed.join(' '));
    const texts = [...printed, ...new Set(others.filter((other) => other !== null && !all.includes(spaced(other))))];
    return {
      file: `${shortId(id)}${anchor}.html`,
      title: printable(title),
      text: printable(texts.filter(Boolean).join('\n')),
      filters: [['body', body.key], ['year', year], ...filters],
      meta: { date, reviewed },
    };
  };
  // A search by filters alone lists the items, and the meetings that have none.
  const listed = ['listed', '1'];
  const anchors = itemAnchors(record.items);
  const items = withoutGuesses(record).items.map(({ id, title, caseNumber, sections, decisions, attachments }) =>
    entry(
      anchors.get(id) ?? '',
      shortTitle(title),
      [isParagraph(title) ? title : '', ...sections.flatMap(({ heading, text }) => [heading ?? '', text])].filter(
        (part) => part !== caseNumber,
      ),
      [
        ...decisions.flatMap((one) => decisionText(one).split('\n')).filter((line) => !repeatsTitle(line, title)),
        ...attachments.map(({ name }) => name),
        caseNumber,
      ],
      [
        listed,
        ...[...new Set(standingDecisions(decisions, record.language).map(({ outcome }) => outcome))].map((outcome) => [
          'outcome',
          outcome,
        ]),
      ],
    ),
  );
  const { organization, title, location } = record.meeting;
  const whole = entry(
    '',
    `${body.name ?? title ?? site.text.kinds[kind]}, ${site.date(date)}`,
    [...text, ...header, ...(hasPdf ? appendices : [])],
    [...[...record.attendance, ...record.attachments].map(({ name }) => name), organization, location],
    items.length === 0 ? [listed] : [],
  );
  return [whole, ...items];
}
