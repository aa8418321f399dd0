// What the site's search finds of a meeting: each item, and the meeting itself with its attendance.
import { filtersFinding } from '#catalogue/outcomes.ts';
import { summaryReader } from '#catalogue/search/decision-summaries.ts';
import { standingDecisions } from '#extractors/parse/decisions/main-motions.ts';
import { decidingVote } from '#schemas/decision-summary.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { decisionText } from '../decision-text.ts';
import { resultLines } from '../result-lines.ts';
import { bodyFilters, bodyNamesOf, isOfMeeting, type Meeting } from './documents/archive.ts';
import { headingOf } from './documents/paper-titles.ts';
import { printable } from './pages/html.ts';
import type { Site } from './pages/site.ts';
import { shortId } from './paths.ts';
import { isParagraph, repeatsTitle, shortTitle, withoutGuesses } from './statements.ts';

export interface Entry {
  /** The meeting's short id and the item's anchor. */
  readonly file: string;
  readonly title: string;
  readonly text: string;
  readonly filters: readonly (readonly string[])[];
  readonly meta: { readonly date: string | null; readonly reviewed: boolean; readonly lines: string };
}

const spaced = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** A reader filters by `outcome`, and a result shows `badge`. */
const outcomeFilters = (outcomes: readonly string[]): string[][] => [
  ...Array.from(new Set(outcomes.flatMap(filtersFinding)), (value) => ['outcome', value]),
  ...Array.from(new Set(outcomes), (value) => ['badge', value]),
];

/** Appendices are on no page of the site, so they are indexed only if the meeting has a PDF. */
export function entriesOf(site: Site, meeting: Meeting, hasPdf: boolean): Entry[] {
  const { id, page, year, date, reviewed, kind } = meeting;
  const content = site.archive.contentOf(meeting);
  const { record, text, header, appendices } = content;
  /** `others` are added unless the printed text has them. */
  const entry = (
    anchor: string,
    title: string,
    printed: string[],
    others: (string | null)[],
    filters: string[][],
    lines = '[]',
  ): Entry => {
    const all = spaced(printed.join(' '));
    const texts = [...printed, ...new Set(others.filter((other) => other !== null && !all.includes(spaced(other))))];
    return {
      file: `${shortId(page)}${anchor}.html`,
      title: printable(title),
      text: printable(texts.filter(Boolean).join('\n')),
      filters: [...bodyFilters(meeting), ['year', year], ...filters],
      meta: { date, reviewed, lines },
    };
  };
  // A search by filters alone lists the items, and the meetings that have none.
  const listed = ['listed', '1'];
  const linesOf = lineReader(site, record);
  const anchors = site.anchorsOf(id, record.items);
  // The page of decisions searches the items that it lists.
  const decided = new Set(site.decisionsIn(id).map((decision) => decision.id.split('.')[0]));
  const items = withoutGuesses(record).items.map(({ id, title, caseNumber, sections, decisions, attachments }) =>
    entry(
      anchors.get(id) ?? '',
      shortTitle(title),
      [isParagraph(title) ? title : '', ...sections.flatMap(({ heading, text }) => [heading ?? '', text])].filter(
        (part) => part !== caseNumber,
      ),
      [
        ...decisions
          .flatMap((one) => decisionText(one, { sections }).split('\n'))
          .filter((line) => !repeatsTitle(line, title)),
        ...attachments.map(({ name }) => name),
        caseNumber,
      ],
      [
        listed,
        ...(decided.has(id) ? [['decided', '1']] : []),
        ...outcomeFilters(standingDecisions(decisions, record.language).map(({ outcome }) => outcome)),
      ],
      linesOf(id),
    ),
  );
  if (page !== id) return items;
  const { organization, title, location } = record.meeting;
  const whole = entry(
    '',
    `${(isOfMeeting(meeting) ? (bodyNamesOf(meeting) ?? title) : (headingOf(content, meeting.body.organization) ?? content.name)) ?? site.text.kinds[kind]}, ${site.date(date)}`,
    [...text, ...header, ...(hasPdf ? appendices : [])],
    [...[...record.attendance, ...record.attachments].map(({ name }) => name), organization, location],
    items.length === 0 ? [listed] : [],
  );
  return [whole, ...items];
}

/** The result lines of an item, as JSON. */
function lineReader({ archive, locale }: Site, { id: document, items }: MinutesRecord): (item: string) => string {
  const read = summaryReader(archive.db);
  // The site's tables omit doubtful outcomes and results, so only the record shows that a vote is on another motion.
  const voted = new Set(
    items.flatMap(({ decisions, votes }) =>
      decisions.flatMap(({ id, outcome, votes: linked }) => {
        const own = votes.filter((vote) => linked.includes(vote.id));
        return decidingVote(outcome, own) ? `${document}.${id}` : [];
      }),
    ),
  );
  return (item) => {
    const summary = read(`${document}.${item}`);
    const decisions = summary.decisions.map((each) => (voted.has(each.id) ? each : { ...each, vote: null }));
    return JSON.stringify(resultLines({ ...summary, decisions }, locale), (_, value) =>
      typeof value === 'string' ? printable(value) : value,
    );
  };
}
