// The page of decisions. `assets/decisions.js` filters them, and loads only the years that it shows. Their files are
// scripts, because a page that is opened from a folder may not fetch.
import { filtersFinding } from '#catalogue/outcomes.ts';
import { bodyFilters, isOfMeeting, type Meeting } from '../documents/archive.ts';
import type { SiteFile } from '../folder/site-folder.ts';
import { type Html, html, joined, type Part } from '../pages/html.ts';
import { bodyLabel, kindLabel, organizationLabel, page, sourceLabel } from '../pages/layout.ts';
import { bodyList } from '../pages/lists.ts';
import { filterFields, queryField } from '../pages/search.ts';
import type { Site } from '../pages/site.ts';
import { paths } from '../paths.ts';
import { keyOf } from '../version.ts';
import { decisionLine, decisionsOf } from './list.ts';
import { matterLine, type ShownMatter } from './matters.ts';

/** Decisions that are shown at once. */
const pageLength = 50;

/** The values of the filters for organization, body and outcome that find a decision. */
const filtersOf = (meeting: Meeting, outcome: string): string =>
  [
    ...bodyFilters(meeting).map((pair) => pair.join('=')),
    ...filtersFinding(outcome).map((each) => `outcome=${each}`),
  ].join(' ');

export async function addDecisionPages(site: Site): Promise<void> {
  const meetings = site.archive.meetings.filter((each) => isOfMeeting(each) && site.decisionsIn(each.id).length > 0);
  const years: object[] = [];
  for (const [year, own] of Map.groupBy(meetings, ({ year }) => year)) {
    const key = keyOf(
      'decisions',
      site.key,
      own.map(({ id, pageDigest, bodies }) => [pageDigest, bodies, site.decisionsIn(id), site.mattersIn(id)]),
    );
    await site.folder.update(key, () => {
      const entries = own.flatMap((each) => entriesOf(site, each)).map(([filters, entry]) => [filters, entry.html]);
      return [[paths.decisionsOf(year), `document.currentScript.decisions = ${JSON.stringify(entries)};\n`]];
    });
    const filters = own.flatMap((each) => site.decisionsIn(each.id).map(({ outcome }) => filtersOf(each, outcome)));
    const counts = Array.from(Map.groupBy(filters, String), ([value, { length }]) => [value, length]);
    years.push({ year, file: `${paths.decisionsOf(year)}?${key}`, counts });
  }
  site.folder.add('decisions', [decisionsPage(site, meetings, years)]);
}

function entriesOf(site: Site, meeting: Meeting): [filters: string, entry: Html][] {
  const about = joined([
    bodyLabel(site, meeting),
    organizationLabel(site, '', site.organizationOf(meeting.body)),
    site.date(meeting.date),
  ]);
  const matters = site.mattersIn(meeting.id);
  const lineOf = (matter?: ShownMatter): Part => matter && matterLine(site, matter, '');
  return decisionsOf(site, meeting).map((decision) => [
    filtersOf(meeting, decision.outcome),
    html`<li>${decisionLine(site, meeting, decision, '')}${lineOf(matters[decision.id])}<small>${about}${kindLabel(site, meeting)} ${sourceLabel(site, meeting)}</small></li>`,
  ]);
}

function decisionsPage(site: Site, meetings: readonly Meeting[], years: readonly object[]): SiteFile {
  const { text } = site;
  const { dateLocale, oneResult, results, noDecisions, decisionsFailed } = text;
  const data = { years, pageLength, text: { dateLocale, oneResult, results, noDecisions, decisionsFailed } };
  const latest = meetings.values().flatMap((meeting) => entriesOf(site, meeting).map(([, entry]) => entry));
  const content = html`<p class="lead">${text.decisionsLead}</p>
<form id="filters" action="${paths.search}" aria-label="${text.filterDecisions}" data-decisions="${JSON.stringify(data)}" hidden>${queryField(site, text.searchDecisions)}${filterFields(site)}<input type="hidden" name="decided" value="1"></form>
<p id="status" role="status"></p>
<ol id="results" class="rows results">${[...latest.take(pageLength)]}</ol>
<button id="more" class="button" hidden>${text.moreResults}</button>
<div id="fallback"><p class="lead">${text.decisionsFallback}</p>${bodyList(site)}</div>`;
  const head = html`\n<script src="${paths.decisionsScript}" defer></script>`;
  return page(site, { path: paths.decisions, title: text.decisions, head }, content);
}
