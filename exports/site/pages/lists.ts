// The pages for browsing: the home page, that of each organization, and the meetings and matters of each body and year.
import type { FollowedSearch } from '#catalogue/news/schema.ts';
import { decisionList } from '../decisions/list.ts';
import { type Body, isMain, isOfMeeting, type Meeting } from '../documents/archive.ts';
import type { SiteFile } from '../folder/site-folder.ts';
import { paths, undated } from '../paths.ts';
import { keyOf } from '../version.ts';
import { type Html, html, joined, type Part } from './html.ts';
import {
  bodyLabel,
  feedOf,
  kindLabel,
  langOf,
  listPages,
  organizationFeed,
  organizationLabel,
  page,
  rootOf,
  sourceLabel,
} from './layout.ts';
import type { Matter } from './matter.ts';
import type { Papers } from './papers.ts';
import type { Organization, Site } from './site.ts';

/** Meetings on the home page and on the page of a body. */
const latestCount = 8;
/** Decisions of each meeting on the home page. */
const firstDecisions = 4;

export async function addListPages(
  site: Site,
  matters: ReadonlyMap<Body, Matter[]>,
  papers: Papers,
  searches: readonly FollowedSearch[],
): Promise<void> {
  const { folder, text } = site;
  const keyFor = (path: string, meetings: readonly Meeting[]): string =>
    keyOf(path, site.key, ...meetings.map(({ pageDigest, bodies }) => [pageDigest, bodies]));
  const yearTitle = (year: string): string => (year === undated ? text.undated : text.meetingsIn(year));
  const held = site.archive.meetings.filter(isMain);
  const others = site.archive.meetings.filter((each) => !isOfMeeting(each));
  folder.add('home', [homePage(site, held, searches)]);
  if (site.organizations.length > 0)
    folder.add('organizations', [
      page(site, { path: paths.organizations, title: text.organizations }, organizationList(site)),
      ...site.organizations.map((each) => organizationPage(site, each)),
    ]);
  if (others.length > 0)
    await folder.update(keyOf(keyFor(paths.documents, others), others.map(papers.titleOf)), () =>
      listPages(site, { path: paths.documents, title: text.otherDocuments }, others, (some) =>
        documentList(site, some, papers),
      ),
    );
  for (const [year, meetings] of Map.groupBy(held, ({ year }) => year)) {
    const head = { path: paths.year(year), title: yearTitle(year) };
    await folder.update(keyFor(head.path, meetings), () =>
      listPages(site, head, meetings, (some) => meetingList(site, '../', some)),
    );
  }
  for (const [body, meetings] of site.bodies) {
    const [latest] = meetings;
    if (latest === undefined) continue;
    const label = bodyLabel(site, latest, body);
    const headOf = (name: string, title: string) => ({
      path: paths.body(body.key, name),
      title: `${site.bodyName(body)}: ${title}`,
      heading: html`<p class="kicker">${label}</p><h1>${title}</h1>`,
      parents: [...parentsOf(site, body), [paths.body(body.key), label] as const],
    });
    for (const [year, ofYear] of Map.groupBy(meetings, ({ year }) => year)) {
      const head = headOf(year, yearTitle(year));
      await folder.update(keyFor(head.path, ofYear), () =>
        listPages(site, head, ofYear, (some) => agendaList(site, some)),
      );
    }
    const own =
      matters.get(body)?.sort((one, other) => (other.meeting.date ?? '').localeCompare(one.meeting.date ?? '')) ?? [];
    const matterPages =
      own.length === 0 ? [] : listPages(site, headOf('matters', text.matters), own, (some) => matterList(site, some));
    folder.add(keyOf('matters', body.key), matterPages);
    folder.add(keyOf('body', body.key), [bodyPage(site, body, latest, meetings, own.length > 0)]);
  }
}

function homePage(site: Site, meetings: readonly Meeting[], searches: readonly FollowedSearch[]): SiteFile {
  const { text, archive } = site;
  const followed = searches.map(({ id, name }) => html`<li><a href="${paths.followed(id)}">${name}</a></li>`);
  const content = html`<p class="lead">${text.homeLead}</p>
<form class="query" action="${paths.search}" role="search"><label for="q">${text.searchLabel}</label><input id="q" name="q" type="search"><button class="button">${text.search}</button></form>
<div class="columns"><section><h2>${text.latest}</h2>${latestList(site, '', meetings)}
<p class="actions"><a href="${paths.decisions}">${text.allDecisions}</a> <a href="${paths.feed}">${text.feed}</a></p></section>
<section>${followed.length > 0 && html`<h2>${text.followed}</h2><ul class="rows">${followed}</ul>`}<h2>${text.bodies}</h2>${site.organizations.length > 0 ? organizationList(site) : bodyList(site)}
<h2>${text.years}</h2>${yearLinks(site, [...new Set(meetings.map(({ year }) => year))], paths.year)}</section></div>`;
  return page(
    site,
    { path: paths.home, title: text.homeTitle },
    archive.meetings.length > 0 ? content : html`<p>${text.empty}</p>`,
  );
}

function latestList(site: Site, root: string, meetings: readonly Meeting[]): Html {
  return meetingList(site, root, meetings.slice(0, latestCount), (meeting) => {
    const list = decisionList(site, meeting, root, firstDecisions);
    return list && [list, sourceLabel(site, meeting)];
  });
}

/** How many meetings there are, and from which years. */
function extentOf({ text }: Site, meetings: readonly Meeting[]): string[] {
  const years = meetings.map(({ year }) => year).filter((year) => year !== undated);
  return [text.meetingCount(meetings.length), [...new Set([years.at(-1), years[0]])].join('–')];
}

function bodyEntry(site: Site, root: string, body: Body): Html {
  const meetings = site.bodies.get(body) ?? [];
  const label = meetings.slice(0, 1).map((latest) => bodyLabel(site, latest, body));
  return html`<li><a href="${root}${paths.body(body.key)}">${label}</a> <small>${joined([organizationLabel(site, root, site.organizationOf(body)), ...extentOf(site, meetings)])}</small></li>\n`;
}

/** For a page at the root. `first` stands before the bodies. */
export function bodyList(site: Site, bodies: readonly Body[] = [...site.bodies.keys()], first: Part = null): Html {
  const others = html`<li><a href="${paths.documents}">${site.text.otherDocuments}</a></li>`;
  return html`<ul class="rows">${first}${bodies.map((body) => bodyEntry(site, '', body))}${!site.archive.meetings.every(isOfMeeting) && others}</ul>`;
}

/** The bodies of no known organization follow. */
function organizationList(site: Site): Html {
  const entries = site.organizations.map(
    ({ key, name, meetings }) =>
      html`<li><a href="${paths.organization(key)}">${name}</a> <small>${joined(extentOf(site, meetings))}</small></li>\n`,
  );
  const others = [...site.bodies.keys()].filter(({ organization }) => !organization);
  return bodyList(site, others, entries);
}

function organizationPage(site: Site, organization: Organization): SiteFile {
  const { text } = site;
  const { key, name, bodies, meetings } = organization;
  const [path, feed] = [paths.organization(key), organizationFeed(site, organization)];
  const root = rootOf(path);
  const content = html`<p class="lead">${joined(extentOf(site, meetings))}</p>
<form class="query" action="${root}${paths.search}" role="search"><label for="q">${text.searchLabel}</label><input id="q" name="q" type="search"><input type="hidden" name="organization" value="${key}"><button class="button">${text.search}</button></form>
<div class="columns"><section><h2>${text.latest}</h2>${latestList(site, root, meetings)}
<p class="actions"><a href="${root}${paths.decisions}?organization=${key}">${text.allDecisions}</a></p></section>
<section><h2>${text.bodies}</h2><ul class="rows">${bodies.map((body) => bodyEntry(site, root, body))}</ul></section></div>`;
  return page(site, { path, title: name, feed }, content);
}

/** The page of its organization, if the site has one. */
const parentsOf = ({ organizations }: Site, body: Body): (readonly [string, Part])[] =>
  organizations.filter(({ bodies }) => bodies.includes(body)).map(({ key, name }) => [paths.organization(key), name]);

function documentList(site: Site, documents: readonly Meeting[], papers: Papers): Html {
  const entries = documents.map((document) => {
    const title = papers.titleOf(document);
    return html`<li><a href="${paths.meeting(document.id)}" ${title !== null && langOf(document)}>${title ?? site.text.kinds[document.kind]}</a> <small>${joined([...(document.kind === 'agenda' ? [site.text.kinds.agenda, document.body.name] : []), organizationLabel(site, '', site.organizationOf(document.body)), site.date(document.date)])}</small></li>\n`;
  });
  return html`<ul class="rows">${entries}</ul>`;
}

function yearLinks(site: Site, years: readonly string[], linkOf: (year: string) => string, more: Part = null): Html {
  return html`<ul class="links">${years.map((year) => html`<li><a href="${linkOf(year)}">${site.year(year)}</a></li>`)}${more}</ul>`;
}

function bodyPage(
  site: Site,
  body: Body,
  latest: Meeting,
  meetings: readonly Meeting[],
  hasMatters: boolean,
): SiteFile {
  const { text } = site;
  const { key, name, organization } = body;
  const lang = name !== null && langOf(latest);
  const heading = html`${organization !== null && html`<p class="kicker" ${lang}>${organizationLabel(site, '../../', organization)}</p>`}<h1 ${lang}>${name ?? text.otherMeetings}</h1>`;
  const years = [...new Set(meetings.map(({ year }) => year))];
  const more = [
    hasMatters && html`<li><a href="matters.html">${text.mattersOfBody}</a></li>`,
    html`<li><a href="../../${paths.decisions}?body=${key}">${text.allDecisions}</a></li>`,
  ];
  const content = html`<p class="lead">${text.meetingCount(meetings.length)}</p>
${yearLinks(site, years, (year) => `${year}.html`, more)}
<h2>${text.latest}</h2>${agendaList(site, meetings.slice(0, latestCount))}`;
  return page(
    site,
    {
      path: paths.body(key),
      title: site.bodyName(body),
      heading,
      parents: parentsOf(site, body),
      feed: feedOf(site, body),
    },
    content,
  );
}

function meetingList(site: Site, root: string, meetings: readonly Meeting[], more?: (meeting: Meeting) => Part): Html {
  const entries = meetings.map(
    (meeting) =>
      html`<li><a href="${root}${paths.meeting(meeting.id)}">${bodyLabel(site, meeting)}</a> <small>${joined([organizationLabel(site, root, site.organizationOf(meeting.body)), site.date(meeting.date)])}${kindLabel(site, meeting)}</small>${more?.(meeting)}</li>\n`,
  );
  return html`<ul class="rows">${entries}</ul>`;
}

/** With the titles of the items, so that a reader without JavaScript can find one in the page. */
function agendaList(site: Site, meetings: readonly Meeting[]): Html {
  const entries = meetings.map((meeting) => {
    const parts = site.archive.partsOf(meeting);
    const items = parts.flatMap(({ id }) => site.itemsOf(id)).filter(({ level }) => level === 1);
    const withheld = parts.reduce((sum, { withheldItems }) => sum + withheldItems, 0);
    const titles = items.map(
      ({ link, number, title }) =>
        html`<li><a href="../../${link}"><span class="number">${number}</span> <span>${title}</span></a></li>`,
    );
    return html`<li><p><a href="../../${paths.meeting(meeting.id)}">${site.date(meeting.date)}</a>${meeting.bodies.length > 1 && html` <small>${bodyLabel(site, meeting)}</small>`}${kindLabel(site, meeting)}</p>
${items.length > 0 && html`<ol class="agenda" ${langOf(meeting)}>${titles}</ol>`}${withheld > 0 && html`<p class="withheld">${site.text.withheldItems(withheld)}</p>`}</li>\n`;
  });
  return html`<ul class="rows dated">${entries}</ul>`;
}

function matterList(site: Site, matters: readonly Matter[]): Html {
  const { text } = site;
  const entries = matters.map(({ path, title, number, meeting, meetingCount }) => {
    const details = [
      number && `${text.caseNumber} ${number}`,
      text.meetingCount(meetingCount),
      site.date(meeting.date),
    ];
    return html`<li><a href="../../${path}" ${langOf(meeting)}>${title}</a> <small>${joined(details)}</small></li>\n`;
  });
  return html`<ul class="rows">${entries}</ul>`;
}
