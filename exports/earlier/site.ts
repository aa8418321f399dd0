// Adds to the history what only the pages of the site's folder still tell, as when an earlier release built it.
import fs from 'node:fs';
import path from 'node:path';
import { firstPageOf, kindOf, nameAnchor } from '../site/addresses/anchors.ts';
import type { Address, History, ShownName } from '../site/addresses/history.ts';
import { siteFiles } from '../site/folder/site-folder.ts';

const meetingLink = /href="[./]{1,9}meetings\/([0-9a-f]{16})\.html(#[^"]{1,200})?"/g;
const heading = /<h1[^>]{0,50}>([^<]{1,2000})<\/h1>/;
const kicker = /<p class="kicker"[^>]{0,50}>([^<]{1,2000})<\/p>/;

const textIn = (page: string, element: RegExp): string | undefined =>
  element.exec(page)?.[1]?.replaceAll(/&#(\d{1,3});/g, (_, code) => String.fromCharCode(Number(code)));

export function withEarlierSite(history: History, root: string): History {
  const read = (file: string): string =>
    fs.lstatSync(path.join(root, file), { throwIfNoEntry: false })?.isFile()
      ? fs.readFileSync(path.join(root, file), 'utf8')
      : '';
  const unknown = siteFiles(root).filter((file) => kindOf(file) !== null && !history.addresses[firstPageOf(file)]);
  const found = new Map<string, Address>();
  for (const [first, files] of Map.groupBy(unknown, firstPageOf))
    found.set(first, {
      anchors: files.flatMap((file) => anchorsIn(file, read)),
      ...(files.length > 1 && { pages: files.length }),
    });
  // The page of a body lists only its latest meetings.
  const bodyOf = new Map<string, string>();
  const ofBodies = [...found].filter(([file]) => file.startsWith('bodies/'));
  const names: ShownName[] = [];
  for (const [body, pages] of Map.groupBy(ofBodies, ([file]) => file.split('/')[1] ?? '')) {
    const documents = [...new Set(pages.flatMap(([, { anchors }]) => anchors))];
    for (const id of documents) bodyOf.set(id, body);
    for (const [file, address] of pages) if (/\/(?:index|matters)\.html$/.test(file)) address.anchors = documents;
    const page = body === 'other' ? '' : read(`bodies/${body}/index.html`);
    addName(names, 'name', textIn(page, heading), documents);
    addName(names, 'organization', textIn(page, kicker), documents);
  }
  for (const [file, address] of found)
    if (/^(?:people|matters)\//.test(file)) address.body = bodyOf.get(address.anchors[0]?.slice(0, 16) ?? '');
  return {
    ...history,
    addresses: {
      ...history.addresses,
      ...Object.fromEntries([...found].filter(([, { anchors }]) => anchors.length > 0)),
    },
    names: history.names.length > 0 ? history.names : names,
  };
}

function anchorsIn(file: string, read: (file: string) => string): string[] {
  const kind = kindOf(file);
  if (kind === 'record') return [path.basename(file, '.json')];
  const page = read(file);
  if (page.includes('name="robots"')) return [];
  const member = kind === 'people' && textIn(page, heading)?.replace(/ \([^()]{1,100}\)$/, '');
  const anchors = Array.from(page.matchAll(meetingLink), ([, id = '', item = '']) =>
    member ? nameAnchor(id, member) : kind === 'matters' ? id + item : id,
  );
  return [...new Set(anchors)];
}

function addName(
  names: ShownName[],
  field: ShownName['field'],
  name: string | undefined,
  documents: readonly string[],
): void {
  if (name === undefined) return;
  const headings = Object.fromEntries(documents.map((id) => [id, null]));
  const same = names.find((other) => field === 'organization' && other.field === field && other.name === name);
  if (same) Object.assign(same.headings, headings);
  else names.push({ field, name, headings, edits: null, isKept: false });
}
