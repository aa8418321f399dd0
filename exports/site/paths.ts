// The paths of a site. They are lowercase ASCII, and made of ids and public names only.
import { slug } from '#catalogue/links/names.ts';
import type { Item } from '#schemas/record.ts';
import { digestOf } from './version.ts';

const idDigits = 16;
const maxSlugLength = 100;

export const shortId = (id: string): string => id.slice(0, idDigits);

/** Stands for the year of meetings without a date. */
export const undated = 'undated';

export const paths = {
  home: 'index.html',
  search: 'search.html',
  decisions: 'decisions.html',
  decisionsOf: (year: string) => `decisions/${year}.js`,
  feed: 'feed.xml',
  bodyFeed: (key: string) => `feeds/${key}.xml`,
  followed: (id: string, extension: 'html' | 'xml' = 'html') => `searches/${id}.${extension}`,
  downloads: 'downloads.html',
  documents: 'documents.html',
  people: 'people.html',
  organizations: 'organizations.html',
  style: 'assets/site.css',
  script: 'assets/search.js',
  decisionsScript: 'assets/decisions.js',
  forwardScript: 'assets/forward.js',
  queryScript: 'assets/query.js',
  partialScript: 'assets/partial.js',
  stemmer: (language: string) => `search/stemmer-${language}.js`,
  shardList: 'search/shards.json',
  meeting: (id: string, extension: 'html' | 'pdf' | 'json' = 'html') => `meetings/${shortId(id)}.${extension}`,
  body: (key: string, page = 'index') => `bodies/${key}/${page}.html`,
  organization: (key: string, extension: 'html' | 'xml' = 'html') =>
    `organizations/${key}/${extension === 'html' ? 'index.html' : 'feed.xml'}`,
  year: (year: string) => `years/${year}.html`,
  matter: (id: string) => `matters/${shortId(digestOf(id))}.html`,
  person: (id: string) => `people/${shortId(digestOf(id))}.html`,
} as const;

const anyYear = String.raw`(?:\d{4}|${undated})`;
const page = String.raw`(?:-\d{1,6})?\.html`;
const anyId = `[0-9a-f]{${idDigits}}`;
const sitePath = new RegExp(
  `^(?:${[
    `(?:index|search|decisions|downloads|documents|people|organizations|years/${anyYear}|(?:matters|people|searches)/${anyId})${page}`,
    `bodies/[a-z0-9-]{1,120}/(?:index|matters|${anyYear})${page}`,
    String.raw`feed\.xml|feeds/[a-z0-9-]{1,120}\.xml|searches/${anyId}\.xml|decisions/${anyYear}\.js`,
    String.raw`organizations/[a-z0-9-]{1,120}/(?:index\.html|feed\.xml)`,
    String.raw`meetings/${anyId}\.(?:html|pdf|json)`,
    String.raw`downloads/${anyYear}(?:\.json|-(?:meetings|decisions|votes)\.csv)`,
    String.raw`sitemap(?:-\d{1,6})?\.xml|assets/(?:site\.css|(?:search|query|partial|decisions|forward)\.js)|search/(?:shards\.json|(?:pagefind|stemmer-[a-z]{2,3})\.js)`,
    String.raw`search/[a-z]{2,3}-[0-9a-f]{20}/(?:(?:index|fragment|filter)/)?\w[\w.-]{1,100}`,
  ].join('|')})$`,
);

/** True for the paths that a site can have. No other path is written or deleted, whatever the manifest says. */
export const isSitePath = (path: string): boolean => sitePath.test(path);

/** The folder of a body: `klithede-kommune--byraadet`. A digest keeps apart the ids that lose characters. */
export function bodyKey(id: string | null): string {
  if (id === null) return 'other';
  const key = id.replace('/', '--');
  const safe = key.replaceAll(/[^a-z0-9-]+/g, '-').slice(0, maxSlugLength);
  return safe === key ? key : `${safe}-${digestOf(id).slice(0, 8)}`;
}

/** The folder of an organization, and its value in a filter: `klithede-kommune`. */
export const organizationKey = (name: string): string => bodyKey(slug(name) || digestOf(name));

export type NumberedItem = Pick<Item, 'id' | 'number' | 'level'>;

/** Anchors by item id. That of a sub-item begins with its parent's: `item-7-a` for "a)" under "7.", as for "7.a". */
export function itemAnchors(items: readonly NumberedItem[]): Map<string, string> {
  const anchors = ownAnchors(items);
  const taken = new Set(anchors.values());
  const parents: NumberedItem[] = [];
  for (const item of items) {
    while ((parents.at(-1)?.level ?? 0) >= item.level) parents.pop();
    const [name, parent] = [nameOf(item), parents.at(-1)];
    parents.push(item);
    if (!parent || name === '' || nameOf(parent) === '' || continuesNumber(name, nameOf(parent))) continue;
    const full = `${anchors.get(parent.id)}-${name}`;
    if (!taken.has(full)) anchors.set(item.id, full);
    taken.add(full);
  }
  return anchors;
}

const nameOf = ({ number }: NumberedItem): string =>
  slug(number ?? '')
    .replaceAll(/[^a-z0-9-]/g, '')
    .slice(0, maxSlugLength);

/** "7-1" and "7a" continue "7". "71" does not, nor does "ii" continue "i". */
const continuesNumber = (name: string, parent: string): boolean =>
  name.startsWith(`${parent}-`) || name.replace(/(?<=\d)[a-z].*$/, '-') === `${parent}-`;

/** From the item's own printed number, which stays when a correction adds an item before it. A page has these too. */
export function ownAnchors(items: readonly NumberedItem[]): Map<string, string> {
  const uses = new Map<string, number>();
  return new Map(
    items.map((item) => {
      const name = nameOf(item);
      const use = (uses.get(name) ?? 0) + 1;
      uses.set(name, use);
      return [item.id, `item-${name}${use > 1 || name === '' ? `_${use}` : ''}`];
    }),
  );
}
