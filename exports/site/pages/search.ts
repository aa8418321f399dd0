// The search page. It lists the bodies to browse until `assets/search.js` has loaded the index.
import type { SiteFile } from '../folder/site-folder.ts';
import { paths } from '../paths.ts';
import { searchRules } from '../search-terms.ts';
import { type Html, html } from './html.ts';
import { page } from './layout.ts';
import { bodyList } from './lists.ts';
import type { Site } from './site.ts';

export function searchPage(site: Site): SiteFile {
  const { text } = site;
  const { dateLocale, searching, noResults, oneResult, results, machineRead, reviewed, undated, searchFailed } = text;
  const forScript = {
    dateLocale,
    searching,
    noResults,
    oneResult,
    results,
    machineRead,
    reviewed,
    undated,
    searchFailed,
    noneComplete: text.noneComplete,
    lacks: text.lacks,
    lacksMinor: text.lacksMinor,
  };
  const content = html`<form id="search" role="search" data-text="${JSON.stringify(forScript)}" data-rules="${JSON.stringify(searchRules)}" hidden>
${queryField(site)}
${filterFields(site)}
<label class="choice"><input type="checkbox" name="decided" value="1"> ${text.onlyDecisions}</label></form>
<p id="status" role="status"></p>
<ol id="results" class="rows results"></ol>
<button id="more" class="button" hidden>${text.moreResults}</button>
<section id="nearest" hidden><h2>${text.nearest}</h2><ol id="partial" class="rows results"></ol></section>
<div id="fallback"><p class="lead">${text.searchFallback}</p>${bodyList(site)}</div>`;
  const head = html`\n<script src="${paths.script}" defer></script>`;
  return page(site, { path: paths.search, title: text.search, head }, content);
}

export const queryField = ({ text }: Site, label = text.searchLabel): Html =>
  html`<div class="query"><label for="q">${label}</label><input id="q" name="q" type="search"><button class="button">${text.search}</button></div>`;

export function filterFields(site: Site): Html {
  const { text } = site;
  const filter = (name: 'organization' | 'body' | 'year' | 'outcome', options: readonly (readonly string[])[]): Html =>
    html`<div><label for="${name}">${text[name]}</label><select id="${name}" name="${name}"><option value="">${text.all}</option>
${options.map(([value, label]) => html`<option value="${value}">${label}</option>`)}</select></div>\n`;
  return html`<div class="filters">${[
    site.organizations.length > 0 &&
      filter(
        'organization',
        site.organizations.map(({ key, name }) => [key, name]),
      ),
    filter(
      'body',
      [...site.bodies.keys()].map((body) => [body.key, site.bodyName(body)]),
    ),
    filter(
      'year',
      [...site.years.keys()].map((year) => [year, site.year(year)]),
    ),
    filter('outcome', Object.entries({ ...text.outcomes, unknown: text.unknownOutcome })),
  ]}</div>`;
}
