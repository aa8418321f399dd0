// Builds the Pagefind index in shards, so that its memory is bounded and a changed meeting affects only one of them.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { promisify } from 'node:util';
import { gunzipSync, gzipSync } from 'node:zlib';
import { stemmerModule } from '#catalogue/search/stems.ts';
import { indexedWords } from '#catalogue/search/variants.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Meeting } from './documents/archive.ts';
import type { SiteFile } from './folder/site-folder.ts';
import { html } from './pages/html.ts';
import type { Site } from './pages/site.ts';
import { paths } from './paths.ts';
import type { Run } from './run.ts';
import { type Entry, entriesOf } from './search-entries.ts';
import { extraTermFinder } from './search-terms.ts';
import { keyOf, siteVersion } from './version.ts';

/** Characters of a shard. Pagefind's memory grows with them, and every shard costs a reader requests. */
const shardSize = { min: 500_000, max: 1_500_000 };
/** Between these sizes, a shard has at most this share of the text, so that a rerun indexes little. */
const maxShare = 1 / 12;
/** Entries are bundled beyond this many files in a shard, because web hosts limit the number of files. */
const maxFragments = 256;

const run = promisify(execFile);

/** The path of the Pagefind program. Rejects with `bad_args` if it does not run. */
export async function findPagefind(): Promise<string> {
  const [platform, extension] = process.platform === 'win32' ? ['windows', '.exe'] : [process.platform, ''];
  const name = `@pagefind/${platform}-${process.arch}`;
  try {
    const resolve = createRequire(import.meta.resolve('pagefind')).resolve;
    const program = process.env.PAGEFIND_BINARY_PATH || resolve(`${name}/bin/pagefind_extended${extension}`);
    await run(program, ['--version']);
    return program;
  } catch (cause) {
    throw new MinutebookError(
      'bad_args',
      `Pagefind, which builds the search index, is missing or does not run. Install minutebook again with its optional dependencies (${name}), or set PAGEFIND_BINARY_PATH to the program.`,
      { cause },
    );
  }
}

/** `pdfs` has the ids of the meetings that are published with a PDF. */
export async function addSearchIndex(
  site: Site,
  { signal, startStep }: Run,
  pagefind: string,
  pdfs: ReadonlyMap<string, unknown>,
): Promise<void> {
  const { folder, archive } = site;
  const maxSize = Math.min(shardSize.max, Math.max(shardSize.min, sizeOf(archive.meetings) * maxShare));
  const byLanguage = Map.groupBy(archive.meetings, ({ language }) => /^[a-z]{2,3}/.exec(language)?.[0] ?? 'und');
  const shards = [...byLanguage].flatMap(([language, all]) =>
    split(all, maxSize, 0).map((meetings) => {
      const key = keyOf(
        siteVersion,
        site.locale,
        ...meetings.map(({ id, pageDigest, bodies }) => [id, pageDigest, bodies, pdfs.has(id), site.decisionsIn(id)]),
      );
      return { language, meetings, name: `${language}-${key}` };
    }),
  );
  const list = Object.groupBy(shards.map(({ name }) => name).sort(), (name) => name.split('-')[0] ?? '');
  folder.add('shards', [[paths.shardList, JSON.stringify(list)], ...[...byLanguage.keys()].map(stemmerFile)]);
  const scriptKey = keyOf('pagefind', siteVersion);
  let hasScript = shards.length === 0 || folder.keep(scriptKey) !== null;
  const missing = shards.filter(({ name }, index) => (index === 0 && !hasScript) || folder.keep(name) === null);
  const advance = startStep('search', missing.flatMap(({ meetings }) => meetings).length);
  for (const { language, meetings, name } of missing) {
    const work = path.join(folder.staging, name);
    const [input, output] = [path.join(work, 'in'), path.join(work, 'out')];
    fs.mkdirSync(input, { recursive: true });
    const entries = meetings.flatMap((meeting) => {
      advance();
      return entriesOf(site, meeting, pdfs.has(meeting.id));
    });
    writeTerms(input, entries, language);
    // Pagefind stems no words of an unknown language.
    const options = ['--force-language', 'und', '--max-fragments', String(maxFragments), '--silent'];
    // It reads settings from its working folder and environment, so both are empty.
    await run(pagefind, ['--site', 'in', '--output-path', 'out', ...options], { cwd: work, env: {}, signal }).catch(
      failed,
    );
    folder.add(name, indexFiles(output, name, entries));
    if (!hasScript) folder.add(scriptKey, [['search/pagefind.js', fs.readFileSync(path.join(output, 'pagefind.js'))]]);
    hasScript = true;
    fs.rmSync(work, { recursive: true });
  }
}

function stemmerFile(language: string): SiteFile {
  const url = stemmerModule(language);
  const source =
    url && `// From @orama/stemmers (Apache-2.0), made with Snowball (BSD-3-Clause).\n${fs.readFileSync(url)}`;
  return [paths.stemmer(language), source ?? 'export const stemmer = (word) => word;\n'];
}

const sizeOf = (meetings: readonly Meeting[]): number => meetings.reduce((sum, { size }) => sum + size, 0);

/** Halves by the bits of the id, so that a meeting stays in its shard when others come and go. */
function split(meetings: readonly Meeting[], maxSize: number, bit: number): (readonly Meeting[])[] {
  if (meetings.length === 1 || sizeOf(meetings) <= maxSize) return [meetings];
  const halves = Map.groupBy(meetings, ({ id }) => (BigInt(`0x${id}`) >> BigInt(bit)) & 1n);
  return [...halves.values()].flatMap((half) => split(half, maxSize, bit + 1));
}

/** Writes one page of terms for each entry. */
function writeTerms(folder: string, entries: readonly Entry[], language: string): void {
  const words = entries.map(
    ({ title, text }) => [indexedWords(title, language), indexedWords(text, language)] as const,
  );
  const extraTermsOf = extraTermFinder(new Set(words.flat(2)), language);
  for (const [index, { file, filters }] of entries.entries()) {
    const [title = [], text = []] = words[index] ?? [];
    const page = html`<html><body><h1>${title.join(' ')}</h1><p>${text.join(' ')}</p><p>${extraTermsOf([...title, ...text]).join(' ')}</p>
${filters.map(([name, value]) => html`<i data-pagefind-filter="${name}:${value}"></i>`)}</body></html>`;
    fs.writeFileSync(path.join(folder, file), page.html);
  }
}

/** Leaves out Pagefind's scripts and styles, which every shard would repeat. */
function* indexFiles(folder: string, shard: string, entries: readonly Entry[]): Iterable<SiteFile> {
  const byUrl = new Map(entries.map((entry) => [`/${entry.file}`, entry]));
  for (const file of fs.globSync('**/*.{json,pagefind,pf_*}', { cwd: folder }).sort()) {
    const bytes = fs.readFileSync(path.join(folder, file));
    const content = file.endsWith('.pf_fragment') ? withPrintedText(bytes, byUrl) : bytes;
    yield [`search/${shard}/${file.split(path.sep).join('/')}`, content];
  }
}

/** What precedes the JSON in a fragment file, which holds one entry or several by their hash. */
const signature = 'pagefind_dcd';

/** Pagefind keeps the terms for showing a result. They are replaced with the text as printed. */
function withPrintedText(bytes: Uint8Array, entries: ReadonlyMap<string, Entry>): Uint8Array {
  const json = JSON.parse(gunzipSync(bytes).toString().slice(signature.length));
  for (const fragment of 'url' in json ? [json] : Object.values(json)) {
    const { title, text, meta } = entries.get(fragment.url) ?? {};
    Object.assign(fragment, { content: text, meta: { ...meta, title } });
  }
  const zipped = gzipSync(signature + JSON.stringify(json));
  // This byte of the header names the operating system, and the site must be the same on all.
  return zipped.fill(0xff, 9, 10);
}

/** Each system's error numbers for a full disk and an exhausted quota. */
const noSpace: Readonly<Record<string, readonly number[]>> = {
  linux: [28, 122],
  darwin: [28, 69],
  win32: [39, 112, 1295],
};

/** Pagefind reports the errors of the operating system only as text. */
export function reportsFullDisk(stderr: string, platform: string = process.platform): boolean {
  const numbers = Array.from(stderr.matchAll(/(?:os error|code:) (\d{1,5})\b/g), ([, number]) => Number(number));
  return numbers.some((number) => noSpace[platform]?.includes(number));
}

function failed(cause: Error & { stderr?: string }): never {
  if (reportsFullDisk(cause.stderr ?? ''))
    throw new MinutebookError('disk_full', 'Writing the search index failed: no space left.', { cause });
  throw new MinutebookError('internal', `Pagefind failed: ${cause.stderr?.trim() || cause.message}`, { cause });
}
