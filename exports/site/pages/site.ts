// What all pages of a site share: its title, its language, and the ways to name things.
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { textOrNull } from '#catalogue/links/values.ts';
import { memoised } from '#catalogue/memoised.ts';
import { isDay } from '#exports/akoma-ntoso/moments.ts';
import type { FeedHistory } from '../addresses/feed-history.ts';
import { readMatters, type ShownMatter } from '../decisions/matters.ts';
import { type Archive, type Body, isMain, type Meeting } from '../documents/archive.ts';
import type { SiteFolder } from '../folder/site-folder.ts';
import type { SiteLocale, SiteOptions } from '../options.ts';
import type { OwnerLink } from '../owner-links.ts';
import { itemAnchors, type NumberedItem, organizationKey, paths, undated } from '../paths.ts';
import { shortTitle } from '../statements.ts';
import { keyOf, siteVersion } from '../version.ts';
import { danish } from './danish.ts';
import { english, type SiteText } from './english.ts';

export interface ListedItem {
  /** As in the catalogue. */
  readonly id: string;
  readonly number: string | null;
  readonly title: string;
  readonly level: number;
  /** From the root of the site, with its anchor. */
  readonly link: string;
  readonly caseId: string | null;
}

/** The decisions `x` of the items `i` that lists and feeds have. */
export const listedDecisions = "decisions x JOIN items i ON i.id = x.item AND x.kind = 'business'";

export interface Organization {
  readonly key: string;
  readonly name: string;
  readonly bodies: readonly Body[];
  /** Those that were held, the latest first. */
  readonly meetings: readonly Meeting[];
}

export interface Site {
  readonly archive: Archive;
  readonly folder: SiteFolder;
  readonly title: string;
  /** With a final slash. */
  readonly baseUrl: string | null;
  readonly locale: SiteLocale;
  readonly text: SiteText;
  readonly hasLogo: boolean;
  readonly hasPeople: boolean;
  readonly ownerLinks: readonly OwnerLink[];
  /** Changes with anything that is on every page. */
  readonly key: string;
  /** By organization and name. */
  readonly bodies: ReadonlyMap<Body, readonly Meeting[]>;
  /** By name. Empty unless the site has several. */
  readonly organizations: readonly Organization[];
  /** The latest first, with the documents that are not minutes. */
  readonly years: ReadonlyMap<string, readonly Meeting[]>;
  /** Null unless the site has several. */
  organizationOf(body: Body): string | null;
  /** With that organization. */
  bodyName(body: Body): string;
  date(date: string | null): string;
  year(year: string): string;
  /** By the ids of the given items of a document. They are unique on its page. */
  anchorsOf(document: string, items: readonly NumberedItem[], style?: typeof itemAnchors): Map<string, string>;
  itemsOf(document: string): ListedItem[];
  /** The listed ones. A later meeting can turn one into a step, so the document's digest does not cover this. */
  decisionsIn(document: string): readonly { readonly id: string; readonly outcome: string }[];
  /** By the id of each decision that was not the last word. The digest does not cover these either. */
  mattersIn(document: string): Readonly<Record<string, ShownMatter>>;
  /** The same for all versions of a meeting. */
  lastingIdOf(meeting: Meeting): string;
  readonly feeds: FeedHistory;
}

export function siteOf(
  archive: Archive,
  folder: SiteFolder,
  options: SiteOptions,
  { ownerLinks, ...given }: Pick<Site, 'ownerLinks' | 'baseUrl' | 'lastingIdOf' | 'feeds'>,
): Site {
  const { meetings, db } = archive;
  const isDanish = 2 * meetings.filter(({ language }) => language === 'da').length > meetings.length;
  const locale = options.locale ?? (isDanish ? 'da' : 'en');
  const text = locale === 'da' ? danish : english;
  const organizations = [...new Set(meetings.flatMap(({ body }) => body.organization ?? []))];
  const hasSeveral = organizations.length > 1;
  const title = options.title?.trim() || (!hasSeveral && organizations[0]) || text.defaultTitle;
  const dates = new Intl.DateTimeFormat(text.dateLocale, { dateStyle: 'long', timeZone: 'UTC' });
  const formatDate = memoised((date) => (isDay(date) ? dates.format(new Date(date)) : date));
  const { compare } = new Intl.Collator(locale);
  const held = meetings.filter(isMain).flatMap((meeting) => meeting.bodies.map((body) => ({ body, meeting })));
  const bodies = [...Map.groupBy(held, ({ body }) => body)].sort(
    ([one], [other]) =>
      Number(one.organization === null) - Number(other.organization === null) ||
      Number(one.id === null) - Number(other.id === null) ||
      compare(`${one.organization}\t${one.name}`, `${other.organization}\t${other.name}`),
  );
  const items = db.prepare('SELECT id, number, title, level, case_id FROM items WHERE meeting = ? ORDER BY position');
  const organizationOf = ({ name, organization }: Body): string | null =>
    hasSeveral && organization !== name ? organization : null;
  const anchorsOf: Site['anchorsOf'] = (document, own, style = itemAnchors) => {
    const meeting = archive.byId.get(document);
    const parts = meeting ? archive.partsOf(meeting) : [];
    const earlier = parts.slice(0, meeting && parts.indexOf(meeting)).flatMap(({ id }) => items.all(id));
    return style([
      ...earlier.map((row) => ({ id: String(row.id), number: textOrNull(row.number), level: Number(row.level) })),
      ...own,
    ]);
  };
  const decisions = Map.groupBy(
    rowsOf<{ meeting: string; id: string; outcome: string }>(
      db,
      `SELECT i.meeting, substr(x.id, length(i.meeting) + 2) AS id, x.outcome FROM ${listedDecisions} ORDER BY x.id`,
    ),
    ({ meeting }) => meeting,
  );
  const itemsOf: Site['itemsOf'] = (document) => {
    const rows = items.all(document).map((row) => ({
      id: String(row.id),
      number: textOrNull(row.number),
      title: shortTitle(String(row.title)),
      level: Number(row.level),
      caseId: textOrNull(row.case_id),
    }));
    const [anchors, page] = [anchorsOf(document, rows), archive.byId.get(document)?.page ?? document];
    return rows.map((item) => ({ ...item, link: `${paths.meeting(page)}#${anchors.get(item.id)}` }));
  };
  const matters = readMatters(archive, itemsOf);
  const listed = organizationsOf(
    bodies.map(([body]) => body),
    meetings.filter(isMain),
  );
  const shared = { title, locale, hasLogo: options.logo !== undefined, hasPeople: options.people === true, ownerLinks };
  return {
    ...shared,
    ...given,
    archive,
    folder,
    text,
    key: keyOf(
      siteVersion,
      shared,
      hasSeveral,
      listed.map(({ name }) => name),
    ),
    bodies: new Map(bodies.map(([body, own]) => [body, own.map(({ meeting }) => meeting)])),
    organizations: listed,
    years: Map.groupBy(meetings, ({ year }) => year),
    organizationOf,
    bodyName: (body) => [body.name ?? text.otherMeetings, organizationOf(body)].filter(Boolean).join(', '),
    date: (date) => (date === null ? text.undated : formatDate(date)),
    year: (year) => (year === undated ? text.undated : year),
    anchorsOf,
    decisionsIn: (document) => decisions.get(document) ?? [],
    mattersIn: (document) => matters.get(document) ?? {},
    itemsOf,
  };
}

function organizationsOf(bodies: readonly Body[], held: readonly Meeting[]): Organization[] {
  const named = Map.groupBy(bodies, ({ organization }) => organization && organizationKey(organization));
  const all = [...named].flatMap(([key, own]) => {
    if (!key) return [];
    const meetings = held.filter((meeting) => meeting.bodies.some((body) => own.includes(body)));
    return { key, name: own[0]?.organization ?? '', bodies: own, meetings };
  });
  return all.length > 1 ? all : [];
}
