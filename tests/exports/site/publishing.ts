// Synthetic stores to publish, and readers for what a site holds.
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { PublishReport, SiteOptions } from '#exports/site/options.ts';
import { publishSite } from '#exports/site/publish.ts';
import type { Run } from '#exports/site/run.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import type { Item, MinutesRecord, Review } from '#schemas/record.ts';
import { answerByWording, withAnswers } from '#tests/answers.ts';
import { hashesBelow } from '#tests/apps/command.ts';
import { decision, inventedRecord, item, person, type Said, section } from '#tests/catalogue/invented.ts';
import { withBoundary } from '#tests/protected.ts';
import { emptyFolder } from '../exporting.ts';

export const review = (more: Partial<Review> = {}): Review => ({
  status: 'corrected',
  unanchored: [],
  openedItems: [],
  closedText: [],
  closedNames: [],
  clearance: 'cleared',
  ...more,
});

export const decided = (number: number, title: string, more: Partial<Item> = {}): Item =>
  item(number, title, {
    number: String(number),
    sections: [section(`Om ${title}.\nGodkendt.`)],
    decisions: [decision(number, 'Godkendt.', { outcome: 'adopted' })],
    ...more,
  });

/** Cleared for publication, with one item that is named after it. */
export const meeting = (name: string, said: Partial<Said> = {}): MinutesRecord =>
  inventedRecord({
    name,
    attendance: [person(1, 'Anna Holm', { party: 'A', role: 'member', status: 'present' })],
    items: [decided(1, name)],
    ...said,
    more: { closures: [], review: review(), ...said.more },
  });

/** Replaces the document's record. */
export function put(store: Store, record: MinutesRecord): void {
  const file = path.join(store.place, keys.record(record.id, buildWith(defaultConfiguration).version));
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, JSON.stringify(record));
  withAnswers(store.place, [record.file.sha256]);
}

export async function storeWith(...records: readonly MinutesRecord[]): Promise<Store> {
  const store = await openFolderStore(path.join(emptyFolder(), 'store'), { create: true });
  // They pass for copies of one store, so that their sites can be compared.
  await store.putIfAbsent('addresses/store.json', Buffer.from('{"id": "test"}'));
  for (const record of records) put(store, record);
  return store;
}

export async function publish(
  store: Store,
  out: string,
  options: SiteOptions = {},
  more: Partial<Run> = {},
): Promise<PublishReport> {
  const run = {
    store,
    jobs: 1,
    signal: new AbortController().signal,
    startStep: () => () => undefined,
  };
  const checked = await withBoundary(store).protect();
  for (const { file } of Object.values(checked.checked)) await answerByWording(store, file);
  return publishSite({ ...run, ...more, store: checked }, out, { pdf: false, ...options });
}

/** The files of a first run in a new folder. */
export async function freshSite(store: Store, options: SiteOptions = {}): Promise<Record<string, string>> {
  const out = emptyFolder();
  await publish(store, out, options);
  return hashesBelow(out);
}

export const filesOf = (out: string, pattern = '**/*.html'): string[] => fs.globSync(pattern, { cwd: out }).sort();

export const read = (out: string, file: string): string => fs.readFileSync(path.join(out, file), 'utf8');

/** Every path and the content of every file, decompressed, except PDFs and Pagefind's own program. */
export function everyText(out: string): string {
  const texts = fs.readdirSync(out, { recursive: true, withFileTypes: true }).map((entry) => {
    const file = path.join(entry.parentPath, entry.name);
    if (!entry.isFile() || /\.pdf$|\.pagefind$|pagefind\.js$/.test(file)) return path.relative(out, file);
    const bytes = fs.readFileSync(file);
    return `${path.relative(out, file)}\n${file.includes('.pf_') ? gunzipSync(bytes) : bytes}`;
  });
  return texts.join('\n');
}

/** Follows all links from the home page, and the list of search shards. */
export function brokenLinks(out: string): string[] {
  const shards = Object.values<string[]>(JSON.parse(read(out, 'search/shards.json'))).flat();
  const reached = new Set(['index.html', ...shards.map((shard) => `search/${shard}/pagefind-entry.json`)]);
  const broken: string[] = [];
  for (const link of reached) {
    const [file = '', anchor] = link.split('#');
    const content = fs.existsSync(path.join(out, file)) ? read(out, file) : null;
    if (content === null || (anchor && file.endsWith('.html') && !content.includes(`id="${anchor}"`)))
      broken.push(link);
    else if (file.endsWith('.html'))
      for (const [, to = ''] of content.matchAll(/ (?:href|src|action)="(?!https?:|data:)([^"?]+)["?]/g))
        reached.add(to.startsWith('#') ? file + to : path.posix.join(path.posix.dirname(file), to));
  }
  return broken;
}
