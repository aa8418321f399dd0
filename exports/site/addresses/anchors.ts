// Says what each page of a site is about, so that it can be found again under another address.
import { slug } from '#catalogue/links/names.ts';
import type { Body, Meeting } from '../documents/archive.ts';
import type { Matter } from '../pages/matter.ts';
import type { Site } from '../pages/site.ts';
import { paths, shortId } from '../paths.ts';
import { digestOf } from '../version.ts';
import type { Address } from './history.ts';

const pageNumber = /-(\d{1,6})\.html$/;

export const firstPageOf = (file: string): string => file.replace(pageNumber, '.html');

/** An address forwards only to one of its kind. A year never leads to the undated meetings, whose date may be masked. */
export function kindOf(file: string): string | null {
  const [folder = '', ...rest] = firstPageOf(file).split('/');
  if (folder === 'meetings') return file.endsWith('.json') ? 'record' : null;
  if (folder === 'bodies' || folder === 'years') return `${folder}/${rest.at(-1)?.replace(/^\d{4}\./, 'year.')}`;
  if (folder === 'organizations') return file.endsWith('.html') ? folder : null;
  return rest.length > 0 && (folder === 'people' || folder === 'matters') ? folder : null;
}

/** It holds a digest, so that the history has no name of a person. */
export const nameAnchor = (id: string, name: string): string => `${shortId(id)}#n${digestOf(slug(name)).slice(0, 8)}`;

/** A place in an attendance list outlasts a correction of the name. It means nothing in another version. */
export const placeAnchor = (id: string, start: unknown): string => `${shortId(id)}#p${id.slice(0, 6)}-${start}`;

/** A page of this build. */
export interface CurrentAddress extends Address {
  /** Further anchors by which an earlier address finds it. */
  readonly aliases?: readonly string[];
}

export interface Subjects {
  /** The path of each member's page, by the ids in the catalogue. */
  readonly people: ReadonlyMap<string, string>;
  readonly matters: ReadonlyMap<Body, readonly Matter[]>;
}

export function currentAddresses(site: Site, { people, matters }: Subjects): Map<string, CurrentAddress> {
  const found = new Map<string, CurrentAddress>([...memberAddresses(site, people), ...matterAddresses(site, matters)]);
  const add = (file: string, meetings: readonly Meeting[]): void =>
    void found.set(file, { anchors: meetings.map(({ id }) => shortId(id)) });
  for (const [body, meetings] of site.bodies) {
    for (const page of ['index', 'matters']) add(paths.body(body.key, page), meetings);
    for (const [year, own] of Map.groupBy(meetings, ({ year }) => year)) add(paths.body(body.key, year), own);
  }
  for (const { key, meetings } of site.organizations) add(paths.organization(key), meetings);
  for (const [year, meetings] of site.years) add(paths.year(year), meetings);
  for (const meeting of site.archive.meetings) add(paths.meeting(meeting.id, 'json'), [meeting]);
  const files = new Set(site.folder.paths());
  for (const file of files) {
    const [number, first] = [pageNumber.exec(file)?.[1], found.get(firstPageOf(file))];
    if (number && first) first.pages = Math.max(Number(number), first.pages ?? 0);
  }
  return new Map([...found].filter(([file]) => files.has(file)));
}

function memberAddresses({ archive }: Site, people: Subjects['people']): [string, CurrentAddress][] {
  if (people.size === 0) return [];
  const rows = archive.db
    .prepare(
      `SELECT a.person, a.meeting, a.text_start, p.name, p.names FROM attendance a JOIN people p ON p.id = a.person
        ORDER BY p.id, a.meeting, a.position`,
    )
    .all()
    .filter(({ person, meeting }) => people.has(String(person)) && archive.byId.has(String(meeting)));
  return Array.from(
    Map.groupBy(rows, ({ person }) => people.get(String(person)) ?? ''),
    ([file, own]) => {
      const names = new Set(own.flatMap(({ name, names }): string[] => [String(name), ...JSON.parse(String(names))]));
      const anchors = own.flatMap(({ meeting, text_start: start }) => [
        nameAnchor(String(meeting), String(own[0]?.name)),
        ...(start === null ? [] : [placeAnchor(String(meeting), start)]),
      ]);
      const aliases = own.flatMap(({ meeting }) => Array.from(names, (name) => nameAnchor(String(meeting), name)));
      return [file, { anchors, body: archive.byId.get(String(own[0]?.meeting))?.body.key, aliases }];
    },
  );
}

/** The path of a matter is a digest of its number, so an item whose number is masked leads no address to it. */
function matterAddresses(site: Site, matters: Subjects['matters']): [string, CurrentAddress][] {
  const masked = site.archive.db.prepare("SELECT id FROM items WHERE instr(case_number, '█')").all();
  const links = new Map(
    site.archive.meetings.flatMap(({ id }) => site.itemsOf(id).map((item) => [item.id, item.link])),
  );
  for (const { id } of masked) links.delete(String(id));
  return [...matters.values()].flat().map(({ path, items, meeting }) => {
    const anchors = items.flatMap((id) => links.get(id)?.replace(/^meetings\/|\.html/g, '') ?? []);
    return [path, { anchors, body: meeting.body.key }];
  });
}
