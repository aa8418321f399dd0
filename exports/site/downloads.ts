// The CSV and JSON downloads of each year, and the page that lists them.
import { kindOf } from '#schemas/decision.ts';
import type { BallotOption, MinutesRecord } from '#schemas/record.ts';
import { byteOrderMark, type Cell, csvLine } from '../csv/csv.ts';
import { decisionText } from '../decision-text.ts';
import { type Archive, isMain, type Meeting } from './documents/archive.ts';
import type { SiteFile } from './folder/site-folder.ts';
import { html } from './pages/html.ts';
import { page } from './pages/layout.ts';
import type { Site } from './pages/site.ts';
import { paths } from './paths.ts';
import { withoutGuesses } from './statements.ts';
import { keyOf, siteVersion } from './version.ts';

const meetingColumns = ['meeting', 'organization', 'body', 'date', 'reviewed', 'page'];

/** The columns of each table after `meetingColumns`, and its rows with the id of their item. */
const tables = {
  meetings: {
    columns: ['start_time', 'location', 'kind', 'approval', 'language', 'items', 'withheld_items'],
    rows: (
      { meeting, documentKind, approvalStatus, language, items }: MinutesRecord,
      own: Meeting,
      site: Site,
    ): [string, ...Cell[]][] => {
      if (!isMain(own)) return [];
      const parts = site.archive.partsOf(own);
      const itemCount = parts.slice(1).reduce((sum, { id }) => sum + site.itemsOf(id).length, items.length);
      const withheldItems = parts.reduce((sum, part) => sum + part.withheldItems, 0);
      const { startTime, location } = meeting;
      return [['', startTime, location, documentKind, approvalStatus, language, itemCount, withheldItems]];
    },
  },
  decisions: {
    columns: ['item_number', 'item_title', 'case_number', 'outcome', 'text', 'kind', 'topic'],
    rows: ({ items }: MinutesRecord): [string, ...Cell[]][] =>
      items.flatMap(({ id, number, title, caseNumber, decisions, sections }) =>
        decisions.map((one): [string, ...Cell[]] => [
          id,
          number,
          title,
          caseNumber,
          one.outcome,
          decisionText(one, { sections }),
          kindOf(one),
          one.topic ?? null,
        ]),
      ),
  },
  votes: {
    columns: [
      'item_number',
      'item_title',
      'motion',
      'result',
      'yes',
      'no',
      'abstain',
      'yes_names',
      'no_names',
      'abstain_names',
    ],
    rows: ({ items }: MinutesRecord): [string, ...Cell[]][] =>
      items.flatMap(({ id, number, title, votes }) =>
        votes.map(({ motion, result, counts, ballots }): [string, ...Cell[]] => {
          const names = (wanted: BallotOption): Cell =>
            ballots.flatMap(({ name, option }) => (option === wanted ? [name] : [])).join('; ') || null;
          const options = ['yes', 'no', 'abstain'] as const;
          return [id, number, title, motion, result, ...options.map((option) => counts[option]), ...options.map(names)];
        }),
      ),
  },
};
const tableNames = ['meetings', 'decisions', 'votes'] as const;

export async function addDownloads(site: Site): Promise<void> {
  const { folder, archive, text, years } = site;
  for (const [year, meetings] of years) {
    const key = keyOf('downloads', siteVersion, ...meetings.map(({ id, pageDigest, body }) => [id, pageDigest, body]));
    await folder.update(key, (): SiteFile[] => [
      [`downloads/${year}.json`, jsonPieces(archive, meetings)],
      ...csvTables(site, meetings).map(
        ({ name, pieces }): SiteFile => [`downloads/${year}-${name}.csv`, pieces.values()],
      ),
    ]);
  }
  const rows = [...years.keys()].map((year) => {
    const link = (file: string, format: string, name: string) =>
      html`<li><a href="downloads/${file}" download>${name} <small>${format}</small></a></li>`;
    const csv = tableNames.map((name) => link(`${year}-${name}.csv`, 'CSV', text[name]));
    return html`<li><h2>${site.year(year)}</h2><ul class="links">${csv}${link(`${year}.json`, 'JSON', text.allData)}</ul></li>`;
  });
  const content = html`<p class="lead">${text.downloadsLead}</p><ul class="rows dated">${rows}</ul>`;
  folder.add('downloads', [page(site, { path: paths.downloads, title: text.downloads }, content)]);
}

function* jsonPieces(archive: Archive, meetings: readonly Meeting[]): Iterable<string> {
  for (const [index, meeting] of meetings.entries())
    yield `${index === 0 ? '[' : ','}\n${JSON.stringify(archive.contentOf(meeting).record)}`;
  yield '\n]\n';
}

/** All tables at once, because loading a record takes longer than writing its rows. */
function csvTables(site: Site, meetings: readonly Meeting[]): { name: string; pieces: string[] }[] {
  const files = tableNames.map((name) => ({
    name,
    pieces: [byteOrderMark + csvLine([...meetingColumns, ...tables[name].columns])],
  }));
  for (const meeting of meetings) {
    const { id, page: main, body, date, reviewed } = meeting;
    const { record } = site.archive.contentOf(meeting);
    const anchors = site.anchorsOf(id, record.items);
    const shared = [main, body.organization ?? record.meeting.organization, body.name, date, Number(reviewed)];
    const link = (item: string): string => [paths.meeting(main), anchors.get(item)].filter(Boolean).join('#');
    const shown = withoutGuesses(record);
    for (const { name, pieces } of files) {
      const rows = tables[name].rows(shown, meeting, site);
      pieces.push(rows.map(([item, ...cells]) => csvLine([...shared, link(item), ...cells])).join(''));
    }
  }
  return files;
}
