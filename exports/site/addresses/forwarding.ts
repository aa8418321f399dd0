// Leads the addresses that a site has had to where their content is now. One whose content is withdrawn leads nowhere.
import { mostFrequent } from '#catalogue/links/frequency.ts';
import { hasPage, type Meeting } from '../documents/archive.ts';
import type { SiteFile } from '../folder/site-folder.ts';
import { type Html, html } from '../pages/html.ts';
import { page, rootOf } from '../pages/layout.ts';
import { isUnmasked } from '../pages/people.ts';
import type { Site } from '../pages/site.ts';
import { paths, shortId, undated } from '../paths.ts';
import { type CurrentAddress, kindOf, nameAnchor, placeAnchor } from './anchors.ts';
import { type NameTest, namesInKey } from './disclosure.ts';
import { type Address, documentOf, type History, partOf } from './history.ts';

interface Inputs {
  readonly addresses: History['addresses'];
  readonly current: ReadonlyMap<string, CurrentAddress>;
  /** By the short id of each published document and of its earlier versions. */
  readonly published: ReadonlyMap<string, Meeting>;
  readonly mayShow: NameTest;
}

const forwardingHead = (root: string): Html =>
  html`<meta name="robots" content="noindex"><script src="${root}${paths.forwardScript}" defer></script>`;

/** The address of a superseded draft leads to the version that replaced it, and that of an extract to its item. */
export function addVersionPages(site: Site, { published }: Inputs): void {
  const { text, archive } = site;
  const rows = archive.db
    .prepare(
      `SELECT id, coalesce(superseded_by, id) AS target, extract, extract_of, preferred FROM meetings m
        WHERE NOT ${hasPage} OR part > 1 ORDER BY id`,
    )
    .all();
  // A file that was replaced, withdrawn or removed is not in the site's catalogue.
  const known = new Set(
    archive.db
      .prepare('SELECT id FROM meetings')
      .all()
      .map(({ id }) => shortId(String(id))),
  );
  for (const [id, { id: target }] of published) if (!known.has(id)) rows.push({ id, target });
  const pages = rows.map(({ id, target, extract, extract_of: repeated, preferred }) => {
    const isPart = extract === 1 || preferred === 1;
    const items = isPart ? site.itemsOf(String(target)) : [];
    const item = items.find((each) => each.id === repeated) ?? items[0];
    const link = item?.link ?? paths.meeting(archive.byId.get(String(target))?.page ?? String(target));
    const head = {
      path: paths.meeting(String(id)),
      title: isPart ? text.inMeeting : text.replaced,
      head: forwardingHead('../'),
    };
    return page(site, head, html`<p><a href="../${link}">${isPart ? text.openMeeting : text.currentVersion}</a></p>`);
  });
  site.folder.add('forwarding', pages);
}

/** A web server cannot be told to forward a PDF or JSON file, so that of an earlier version is a copy of the current one. */
export function addFormerFiles({ archive, folder }: Site, { addresses, published }: Inputs): void {
  const rows = archive.db.prepare('SELECT id FROM meetings WHERE extract').all();
  const extracts = new Set(rows.map(({ id }) => shortId(String(id))));
  const files = new Set(folder.paths());
  for (const [former, { id, isExtract }] of published) {
    // Minutes can have dozens of extracts that were never published by themselves.
    if (extracts.has(former) && !isExtract && !addresses[paths.meeting(former, 'json')]) continue;
    for (const extension of ['pdf', 'json'] as const) {
      const [from, to] = [paths.meeting(id, extension), paths.meeting(former, extension)];
      if (files.has(from) && !files.has(to)) folder.copy(from, to);
    }
  }
}

/** For organizations, bodies, years, members and matters. */
export async function addMovedPages(site: Site, inputs: Inputs): Promise<void> {
  const { addresses, current } = inputs;
  const targetOf = targetFinder(site, inputs);
  const meetingOf = meetingFinder(site, inputs);
  const files = new Set(site.folder.paths());
  const pages: SiteFile[] = [];
  for (const [file, address] of Object.entries(addresses)) {
    const now = current.get(file);
    const [first, last] = [now ? (now.pages ?? 1) + 1 : 1, address.pages ?? 1];
    if (first > last || kindOf(file) === 'record') continue;
    const target = now ? file : (targetOf(file, address) ?? (kindOf(file) === 'people' ? meetingOf(address) : null));
    if (target === null || !(now || (await mayKeep(file, address, inputs)))) continue;
    // A member's former address lasts as long as any meeting that lists her under that name.
    if (kindOf(file) === 'people' && !now) {
      const names = new Set(address.anchors.map(partOf));
      const later = current.get(target)?.aliases?.filter((alias) => names.has(partOf(alias))) ?? [];
      addresses[file] = { ...address, anchors: [...new Set([...address.anchors, ...later])] };
    }
    // A feed reader follows no forwarding page, so the former feed of a body or an organization is a copy.
    const [from, to] = [target, file].map(feedBeside);
    if (from && to && !now) site.folder.copy(from, to);
    for (let number = first; number <= last; number++)
      pages.push(movedPage(site, number === 1 ? file : file.replace(/\.html$/, `-${number}.html`), target));
  }
  site.folder.add(
    'moved',
    pages.filter(([file]) => !files.has(file)),
  );
}

function feedBeside(file: string): string | undefined {
  if (file === paths.home) return paths.feed;
  const [folder, key = '', name] = file.split('/');
  if (name !== 'index.html') return undefined;
  return folder === 'bodies' ? paths.bodyFeed(key) : paths.organization(key, 'xml');
}

/** Finds the page of the same kind that has most of the anchors. */
function targetFinder(
  { archive, organizations }: Site,
  { current, published }: Inputs,
): (file: string, address: Address) => string | null {
  let index: Map<string, { file: string }[]> | undefined;
  const pagesWith = (kind: string | null, anchor: string): string[] => {
    index ??= Map.groupBy(
      [...current].flatMap(([file, { anchors, aliases = [] }]) =>
        Array.from(new Set([...anchors, ...aliases]), (each) => ({ file, key: `${kindOf(file)} ${each}` })),
      ),
      ({ key }) => key,
    );
    const meeting = published.get(documentOf(anchor));
    const ids = new Set(meeting && [meeting.id, meeting.page].map(shortId));
    return [...ids].flatMap(
      (id) => index?.get(`${kind} ${anchor.replace(documentOf(anchor), id)}`)?.map(({ file }) => file) ?? [],
    );
  };
  const rows = archive.db.prepare("SELECT meeting, text_start FROM attendance WHERE instr(name, '█')").all();
  const masked = new Set(rows.map(({ meeting, text_start: start }) => placeAnchor(String(meeting), start)));
  return (file, { anchors }) => {
    // The home page is that of a site's only organization.
    if (kindOf(file) === 'organizations' && organizations.length === 0)
      return anchors.some((anchor) => published.get(anchor)?.body.organization) ? paths.home : null;
    // The path of a member is a digest of the name. Once that is masked, another spelling must not lead on from it.
    const usable = anchors.some((anchor) => masked.has(anchor))
      ? anchors.filter((anchor) => !anchor.includes('#p'))
      : anchors;
    // Undated meetings that have got a date are on the page of their year.
    const kind = kindOf(file)?.replace(`/${undated}.`, '/year.') ?? null;
    return (
      mostFrequent(
        usable.flatMap((anchor) => pagesWith(kind, anchor)),
        '',
      ) || null
    );
  };
}

/** Someone who no longer counts as a member is found in the latest meeting that lists the name, unless that may be masked. */
function meetingFinder({ archive, hasPeople }: Site, { published }: Inputs): (address: Address) => string | null {
  const listed = archive.db.prepare(
    `SELECT m.id, n.value AS name FROM meetings m JOIN attendance a ON a.meeting = m.id JOIN people p ON p.id = a.person,
      json_each(p.names) n WHERE m.id IN (SELECT value FROM json_each(?)) AND ${isUnmasked} ORDER BY m.date DESC, m.id`,
  );
  return ({ anchors }) => {
    const ids = hasPeople ? anchors.flatMap((anchor) => published.get(documentOf(anchor))?.id ?? []) : [];
    const names = new Set(anchors.map(partOf));
    const row = listed.all(JSON.stringify(ids)).find(({ name }) => names.has(partOf(nameAnchor('', String(name)))));
    const meeting = row && archive.byId.get(String(row.id));
    return meeting ? paths.meeting(meeting.page) : null;
  };
}

/** The path of an organization or a body has its names in plain words. Those of members and matters have them only within a digest. */
async function mayKeep(file: string, address: Address, inputs: Inputs): Promise<boolean> {
  const isNamed = /^(?:bodies|organizations)\//.test(file);
  const key = isNamed ? file.split('/')[1] : address.body;
  if (key === undefined || key === 'other') return true;
  const documents = (inputs.addresses[paths.body(key)] ?? address).anchors.map(documentOf);
  const meetings = documents.flatMap((id) => inputs.published.get(id) ?? []);
  if (meetings.some(({ body }) => body.key === key)) return true;
  const mayBeWithheld = isNamed && documents.some((id) => !inputs.published.get(id)?.id.startsWith(id));
  const verdicts = await Array.fromAsync(namesInKey(key), (name) =>
    inputs.mayShow({ ...name, meetings, mayBeWithheld }),
  );
  return verdicts.every(Boolean);
}

function movedPage(site: Site, path: string, target: string): SiteFile {
  const link = rootOf(path) + target;
  const head = html`${forwardingHead(rootOf(path))}<meta http-equiv="refresh" content="0; url=${link}">`;
  return page(site, { path, title: site.text.moved, head }, html`<p><a href="${link}">${site.text.newAddress}</a></p>`);
}
