// The Atom feeds of a site (RFC 4287). An entry is dated by the first build that had its files.
import { isDay } from '../akoma-ntoso/moments.ts';
import { element, xmlDocument } from '../xml/markup.ts';
import { decisionList } from './decisions/list.ts';
import { bodyNamesOf, isMain, type Meeting } from './documents/archive.ts';
import type { SiteFile } from './folder/site-folder.ts';
import { type Html, html, joined, printable } from './pages/html.ts';
import { type Feed, feedOf, kindLabel, organizationFeed, rootOf, sourceLabel } from './pages/layout.ts';
import type { Site } from './pages/site.ts';
import { paths } from './paths.ts';
import { keyOf, urnOf } from './version.ts';

/** Entries of a feed. */
const feedLength = 100;

interface FeedEntry {
  readonly meeting: Meeting;
  /** `root` leads to the root of the site. */
  content(root: string): Html;
}

/** It never changes (RFC 4287, 4.2.6), so the address or title counts only at the first build. */
export const feedId = (site: Site, path: string): string =>
  site.feeds.idOf(path, urnOf(site.baseUrl ?? site.title, path));

/** Noon is the same day nearly everywhere. */
const timeOf = (date: string | null | undefined): string =>
  `${date?.length === 10 && isDay(date) ? date : '1970-01-01'}T12:00:00Z`;

/** When the last of the files on its page became public. If that is unknown, the meeting's date stands in. */
export function updatedAt(site: Site, meeting: Meeting): string {
  const times = site.archive.partsOf(meeting).map(site.feeds.publicSince);
  return times.sort().at(-1) || timeOf(meeting.date);
}

/** Those of one build keep their order. */
function lastUpdated(site: Site, entries: readonly FeedEntry[]): (FeedEntry & { updated: string })[] {
  return entries
    .map((entry) => ({ ...entry, updated: updatedAt(site, entry.meeting) }))
    .sort((one, other) => Date.parse(other.updated) - Date.parse(one.updated))
    .slice(0, feedLength);
}

/**
 * `page` is the page that the feed follows, and the latest meeting of `entries` comes first. Without the site's
 * address, links are relative to the feed. The entries for one meeting share their id in all feeds of one `topic`.
 */
export function feedFile(
  site: Site,
  { path, title }: Feed,
  page: string,
  entries: readonly FeedEntry[],
  topic = 'meeting',
): SiteFile {
  const root = site.baseUrl ?? rootOf(path);
  const link = (rel: string, type: string, to: string) => element('link', { rel, type, href: root + to });
  const shown = lastUpdated(site, entries);
  const list = shown.map(({ meeting, content, updated }) => {
    const name = [bodyNamesOf(meeting) ?? site.text.kinds[meeting.kind], site.organizationOf(meeting.body)];
    const labels = joined([kindLabel(site, meeting), sourceLabel(site, meeting)]);
    return element(
      'entry',
      {},
      element('id', {}, urnOf(topic, site.lastingIdOf(meeting))),
      element('title', {}, printable([...name, site.date(meeting.date)].filter(Boolean).join(', '))),
      link('alternate', 'text/html', paths.meeting(meeting.page)),
      element('updated', {}, updated),
      element('content', { type: 'html' }, html`${content(root)}<p>${labels}</p>`.html),
    ).xml;
  });
  const feed = element(
    'feed',
    { xmlns: 'http://www.w3.org/2005/Atom', 'xml:lang': site.locale },
    element('id', {}, feedId(site, path)),
    element('title', {}, printable(title)),
    link('alternate', 'text/html', page),
    link('self', 'application/atom+xml', path),
    element('updated', {}, shown[0]?.updated ?? timeOf(null)),
    element('author', {}, element('name', {}, printable(site.title))),
    { xml: list.map((entry) => `\n${entry}`).join('') },
  );
  return [path, xmlDocument(feed)];
}

/** That of the whole site, and one for each organization and body. */
export async function addFeeds(site: Site): Promise<void> {
  const add = (feed: Feed, page: string, meetings: readonly Meeting[]): Promise<void> => {
    const entries = meetings.map((meeting) => ({
      meeting,
      content: (root: string) => decisionList(site, meeting, root) ?? agenda(site, meeting, root),
    }));
    const key = keyOf(feed, feedId(site, feed.path), site.key, site.baseUrl, lastUpdated(site, entries).map(inputsOf));
    return site.folder.update(key, () => [feedFile(site, feed, page, entries)]);
  };
  const inputsOf = ({ meeting }: FeedEntry): unknown => [
    updatedAt(site, meeting),
    meeting.pageDigest,
    meeting.bodies,
    site.lastingIdOf(meeting),
    site.archive.partsOf(meeting).map(({ id }) => site.decisionsIn(id)),
  ];
  await add({ path: paths.feed, title: site.title }, paths.home, site.archive.meetings.filter(isMain));
  for (const each of site.organizations)
    await add(organizationFeed(site, each), paths.organization(each.key), each.meetings);
  for (const [body, meetings] of site.bodies) await add(feedOf(site, body), paths.body(body.key), meetings);
}

/** For a meeting in which no decision was found. */
function agenda(site: Site, meeting: Meeting, root: string): Html {
  const items = site.archive.partsOf(meeting).flatMap(({ id }) => site.itemsOf(id).filter(({ level }) => level === 1));
  return html`<ul>${items.map(({ link, title }) => html`<li><a href="${root}${link}">${title}</a></li>`)}</ul>`;
}
