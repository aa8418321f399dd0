// The frame of every page, and the small parts that several pages share.
import { isPaperKind } from '#schemas/papers.ts';
import type { Outcome } from '#schemas/record.ts';
import { type Body, bodyNamesOf, type Meeting } from '../documents/archive.ts';
import type { SiteFile } from '../folder/site-folder.ts';
import { organizationKey, paths } from '../paths.ts';
import { type Html, html, joined, type Part } from './html.ts';
import { paragraphs } from './paragraphs.ts';
import type { Organization, Site } from './site.ts';

/** Pagefind needs WebAssembly, and the logo is a data URL. */
const policy =
  "default-src 'none'; style-src 'self'; img-src 'self' data:; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; form-action 'self'; base-uri 'none'";

/** Entries on one page of a list. */
const pageLength = 300;

export interface Feed {
  readonly path: string;
  readonly title: string;
}

export const feedOf = (site: Site, body: Body): Feed => ({
  path: paths.bodyFeed(body.key),
  title: `${site.bodyName(body)} – ${site.title}`,
});

export const organizationFeed = (site: Site, { key, name }: Organization): Feed => ({
  path: paths.organization(key, 'xml'),
  title: `${name} – ${site.title}`,
});

export interface PageHead {
  readonly path: string;
  /** For the browser and search engines, and the heading unless there is another. */
  readonly title: string;
  readonly heading?: Html;
  /** The pages between the home page and this one: path and name. */
  readonly parents?: readonly (readonly [string, Part])[];
  readonly head?: Html;
  /** Its own, besides that of the site. */
  readonly feed?: Feed;
}

/** The way from a page to the root of the site. */
export const rootOf = (path: string): string => '../'.repeat(path.split('/').length - 1);

export function page(
  site: Site,
  { path, title, heading, parents = [], head, feed }: PageHead,
  content: Part,
): SiteFile {
  const { text } = site;
  const root = rootOf(path);
  const menu = [
    [paths.home, text.meetings],
    [paths.decisions, text.decisions],
    ...(site.organizations.length > 0 ? [[paths.organizations, text.organizations]] : []),
    ...(site.hasPeople ? [[paths.people, text.people]] : []),
    [paths.search, text.search],
    [paths.downloads, text.downloads],
  ].map(([to, name]) => html`<li><a href="${root}${to}"${to === path && html` aria-current="page"`}>${name}</a></li>`);
  const trail = [[paths.home, text.home] as const, ...parents].map(
    ([to, name]) => html`<li><a href="${root}${to}">${name}</a></li>`,
  );
  const ownerLinks = site.ownerLinks.map(({ kind, href }) => html`<a href="${href}">${text.ownerLinks[kind]}</a>`);
  const feeds = [feed, { path: paths.feed, title: site.title }].map(
    (each) =>
      each &&
      html`\n<link rel="alternate" type="application/atom+xml" title="${each.title}" href="${root}${each.path}">`,
  );
  const document = html`<!doctype html>
<html lang="${site.locale}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${{ html: policy }}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} – ${site.title}</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${root}${paths.style}">${feeds}${head}
</head>
<body>
<a class="skip" href="#content">${text.skip}</a>
<header class="masthead"><div>
<a class="brand" href="${root}${paths.home}">${site.hasLogo && html`<span class="logo" aria-hidden="true"></span>`}<span>${site.title}</span></a>
<nav aria-label="${text.mainMenu}"><ul>${menu}</ul></nav>
</div></header>
${root !== '' && html`<nav class="trail" aria-label="${text.breadcrumb}"><ol>${trail}</ol></nav>`}
<main id="content">
${heading ?? html`<h1>${title}</h1>`}
${feed && html`<p class="screen"><a href="${root}${feed.path}">${text.ownFeed}</a></p>\n`}${content}
</main>
<footer><p>${text.footer}</p><p>${joined([html`<a href="${root}${paths.feed}">${text.feed}</a>`, ...ownerLinks])}</p></footer>
</body>
</html>
`;
  return [path, document.html];
}

/** A list on as many pages as it needs: `2024.html`, `2024-2.html` and so on. */
export function* listPages<Entry>(
  site: Site,
  head: PageHead,
  entries: readonly Entry[],
  render: (entries: readonly Entry[]) => Part,
): Iterable<SiteFile> {
  const { text } = site;
  const count = Math.max(1, Math.ceil(entries.length / pageLength));
  const pathOf = (number: number): string =>
    number === 1 ? head.path : head.path.replace(/\.html$/, `-${number}.html`);
  for (let number = 1; number <= count; number++) {
    const link = (to: number, rel: string, name: string): Part =>
      to >= 1 && to <= count && html`<a rel="${rel}" href="${rootOf(head.path)}${pathOf(to)}">${name}</a>`;
    const pager = html`<nav class="pager" aria-label="${text.pagination}">${link(number - 1, 'prev', text.previous)}
<span>${text.pageOf(number, count)}</span> ${link(number + 1, 'next', text.next)}</nav>`;
    const content = render(entries.slice((number - 1) * pageLength, number * pageLength));
    yield page(site, { ...head, path: pathOf(number) }, [content, count > 1 && pager]);
  }
}

/** The attribute for text from the minutes. An empty value says that the language is unknown. */
export const langOf = ({ language }: Pick<Meeting, 'language'>): Html =>
  html`lang="${language === 'und' ? '' : language}"`;

/** Without `body`, all bodies of the meeting. */
export function bodyLabel({ text }: Site, meeting: Meeting, body?: Body): Part {
  const name = body ? body.name : bodyNamesOf(meeting);
  return name === null ? text.otherMeetings : html`<span ${langOf(meeting)}>${name}</span>`;
}

/** A link, if the site has a page for it. */
export function organizationLabel({ organizations }: Site, root: string, name: string | null): Part {
  const key = name && organizationKey(name);
  return key && organizations.some((each) => each.key === key)
    ? html`<a href="${root}${paths.organization(key)}">${name}</a>`
    : name;
}

/** Says so if a document is not the final minutes. */
export function kindLabel({ text }: Site, { kind, approval }: Meeting): Part {
  const labels = [
    isPaperKind(kind) && text.kinds[kind],
    ['draft', 'provisional'].includes(approval) && text.approvals[approval],
  ];
  return labels.map((label) => label && html` <span class="badge">${label}</span>`);
}

export const sourceLabel = ({ text }: Site, { reviewed }: Meeting): Html =>
  html`<span class="source">${reviewed ? text.reviewed : text.machineRead}</span>`;

export function outcomeBadges({ text }: Site, outcomes: readonly Outcome[]): Html {
  const known = [...new Set(outcomes)].filter((outcome) => text.outcomes[outcome]);
  return joined(
    known.map((outcome) => html`<span class="badge ${outcome}">${text.outcomes[outcome]}</span>`),
    ' ',
  );
}

/** The recommendation or motion that a decision only refers to. */
export function operativeText({ text }: Site, meeting: Meeting, points: readonly string[], badge: Part = null): Part {
  if (points.length === 0) return null;
  return html`<div class="operative"><p class="label"><strong>${text.operative}</strong> ${badge}</p>
<div class="text" ${langOf(meeting)}>${paragraphs(points, meeting)}</div></div>`;
}
