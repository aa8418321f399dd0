// Builds the Pagefind index in shards, so that its memory is bounded and a changed meeting affects only one of them.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { promisify } from 'node:util';
import { MinutebookError } from '../../pipeline/errors.ts';
import type { Meeting } from './documents/archive.ts';
import type { Content } from './documents/selection.ts';
import type { Run } from './documents/sources.ts';
import type { SiteFile } from './folder/site-folder.ts';
import { html } from './pages/html.ts';
import type { Site } from './pages/site.ts';
import { itemAnchors, paths, shortId } from './paths.ts';
import { keyOf, siteVersion } from './version.ts';

/** Characters of a shard. Pagefind needs about 90 bytes of memory for each, and every shard costs a reader requests. */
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

export async function addSearchIndex(site: Site, { signal, startStep }: Run, pagefind: string): Promise<void> {
  const { folder, archive } = site;
  const maxSize = Math.min(shardSize.max, Math.max(shardSize.min, sizeOf(archive.meetings) * maxShare));
  // Pagefind stems one language per index.
  const byLanguage = Map.groupBy(archive.meetings, ({ language }) => /^[a-z]{2,3}/.exec(language)?.[0] ?? 'und');
  const shards = [...byLanguage].flatMap(([language, all]) =>
    split(all, maxSize, 0).map((meetings) => {
      const key = keyOf(siteVersion, ...meetings.map(({ digest, body }) => [digest, body.key]));
      return { language, meetings, name: `${language}-${key}` };
    }),
  );
  const list = Object.groupBy(shards.map(({ name }) => name).sort(), (name) => name.split('-')[0] ?? '');
  folder.add('shards', [[paths.shardList, JSON.stringify(list)]]);
  const scriptKey = keyOf('pagefind', siteVersion);
  let hasScript = shards.length === 0 || folder.keep(scriptKey) !== null;
  const missing = shards.filter(({ name }, index) => (index === 0 && !hasScript) || folder.keep(name) === null);
  const advance = startStep('search', missing.flatMap(({ meetings }) => meetings).length);
  for (const { language, meetings, name } of missing) {
    const work = path.join(folder.staging, name);
    const [input, output] = [path.join(work, 'in'), path.join(work, 'out')];
    fs.mkdirSync(input, { recursive: true });
    for (const meeting of meetings) {
      for (const [file, entry] of entriesOf(meeting, archive.contentOf(meeting)))
        fs.writeFileSync(path.join(input, file), entry);
      advance();
    }
    const options = ['--force-language', language, '--max-fragments', String(maxFragments), '--silent'];
    // It reads settings from its working folder and environment, so both are empty.
    await run(pagefind, ['--site', 'in', '--output-path', 'out', ...options], { cwd: work, env: {}, signal }).catch(
      failed,
    );
    folder.add(name, indexFiles(output, name));
    if (!hasScript) folder.add(scriptKey, [['search/pagefind.js', fs.readFileSync(path.join(output, 'pagefind.js'))]]);
    hasScript = true;
    fs.rmSync(work, { recursive: true });
  }
}

const sizeOf = (meetings: readonly Meeting[]): number => meetings.reduce((sum, { size }) => sum + size, 0);

/** Halves by the bits of the id, so that a meeting stays in its shard when others come and go. */
function split(meetings: readonly Meeting[], maxSize: number, bit: number): (readonly Meeting[])[] {
  if (meetings.length === 1 || sizeOf(meetings) <= maxSize) return [meetings];
  const halves = Map.groupBy(meetings, ({ id }) => (BigInt(`0x${id}`) >> BigInt(bit)) & 1n);
  return [...halves.values()].flatMap((half) => split(half, maxSize, bit + 1));
}

/** One entry for each item. The file name is the meeting's short id and the item's anchor. */
function entriesOf({ id, body, year, date, reviewed }: Meeting, { record, text }: Content): [string, string][] {
  const anchors = itemAnchors(record.items);
  const entry = (anchor: string, title: string, texts: (string | null)[], outcomes: string[]): [string, string] => {
    const filters = [['body', body.key], ['year', year], ...outcomes.map((outcome) => ['outcome', outcome])];
    const meta = Object.entries({ date: date ?? '', reviewed: reviewed ? '1' : '' }).filter(([, value]) => value);
    const page = html`<html><body><h1>${title}</h1>${texts.map((part) => part && html`<p>${part}</p>`)}
${filters.map(([name, value]) => html`<i data-pagefind-filter="${name}:${value}"></i>`)}
${meta.map(([name, value]) => html`<i data-pagefind-meta="${name}:${value}"></i>`)}</body></html>`;
    return [`${shortId(id)}${anchor}.html`, page.html];
  };
  const { organization, body: printed, title } = record.meeting;
  if (record.items.length === 0) return [entry('', title ?? printed ?? organization ?? shortId(id), [...text], [])];
  return record.items.map(({ id, title, caseNumber, sections, decisions, attachments }) => {
    const printed = sections.map((section) => section.text).filter((part) => part !== caseNumber);
    const all = printed.join(' ').replaceAll(/\s+/g, ' ');
    const others = [...decisions.map((decision) => decision.text), ...attachments.map(({ name }) => name), caseNumber];
    const texts = [...printed, ...others.filter((other) => !all.includes(other?.replaceAll(/\s+/g, ' ') ?? ''))];
    return entry(anchors.get(id) ?? '', title, texts, [...new Set(decisions.map(({ outcome }) => outcome))]);
  });
}

/** Leaves out Pagefind's scripts and styles, which every shard would repeat. */
function* indexFiles(folder: string, shard: string): Iterable<SiteFile> {
  for (const file of fs.globSync('**/*.{json,pagefind,pf_*}', { cwd: folder }).sort())
    yield [`search/${shard}/${file.split(path.sep).join('/')}`, fs.readFileSync(path.join(folder, file))];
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
