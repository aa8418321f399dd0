// Gathers the files of an archive into a folder, from their public repositories or from a mirror.
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ListedFile } from './archives.ts';

export const publicHost = 'https://github.com';

export interface Source {
  /** An address with the repositories below it as OWNER/NAME, or a folder that has them so or has the plain files. */
  readonly mirror: string;
  /** The folder for the partial clones. */
  readonly clones: string;
  /** Seconds before each further try, while the host limits the rate. */
  readonly waits?: readonly number[];
}

export interface Missing {
  readonly file: string;
  readonly reason: string;
}

/** Only ends a transfer that hangs. The largest archive has 13 MB. */
const gitTimeoutMilliseconds = 600_000;

/** GitHub advises at least a minute, and longer after each failure. */
const defaultWaits = [60, 120, 240];

export const isAddress = (mirror: string): boolean => /^[a-z][a-z+]{1,20}:\/\//u.test(mirror);

/** Afterwards `folder` holds exactly the listed files, apart from those that are returned. */
export function gather(
  files: readonly ListedFile[],
  folder: string,
  { mirror, clones, waits = defaultWaits }: Source,
): Missing[] {
  const isFolder = !isAddress(mirror);
  if (isFolder && !fs.statSync(mirror, { throwIfNoEntry: false })?.isDirectory())
    throw new MinutebookError('bad_args', `${mirror} is no folder. Give --mirror a folder or the URL of a Git host.`);
  const keep = (listed: ListedFile, content: Buffer | null): boolean => {
    const isRight = content !== null && hash('sha256', content) === listed.sha256;
    if (isRight) fs.writeFileSync(path.join(folder, listed.file), content);
    return isRight;
  };
  let wanted = lackingIn(folder, files);
  if (isFolder && wanted.length > 0) {
    const bySize = filesBySize(mirror);
    wanted = wanted.filter((listed) => !bySize.get(listed.bytes)?.some((file) => keep(listed, fs.readFileSync(file))));
  }
  const host = isFolder ? pathToFileURL(mirror).href : mirror.replace(/\/$/u, '');
  return Array.from(
    Map.groupBy(wanted, ({ repository }) => repository),
    ([repository, own]): Missing[] => {
      const [url, clone] = [`${host}/${repository}`, path.join(clones, hash('sha256', host).slice(0, 8), repository)];
      const failure = fetchBlobs(url, clone, own, waits);
      if (failure) return own.map(({ file }) => ({ file, reason: failure }));
      return own.flatMap((listed) => {
        const { output, message } = git(['--git-dir', clone, 'cat-file', 'blob', listed.blob], waits);
        const reason = output ? `the file in ${url} has another SHA-256` : `${url} did not give the file (${message})`;
        return keep(listed, output) ? [] : [{ file: listed.file, reason }];
      });
    },
  ).flat();
}

/** Deletes whatever else the folder holds, because all of it would be imported. */
function lackingIn(folder: string, files: readonly ListedFile[]): ListedFile[] {
  fs.mkdirSync(folder, { recursive: true });
  const lacking = new Map(files.map((listed) => [listed.file.normalize(), listed]));
  for (const entry of fs.readdirSync(folder, { withFileTypes: true })) {
    const [name, file] = [entry.name.normalize(), path.join(folder, entry.name)];
    if (entry.isFile() && hash('sha256', fs.readFileSync(file)) === lacking.get(name)?.sha256) lacking.delete(name);
    else fs.rmSync(file, { recursive: true });
  }
  return [...lacking.values()];
}

function filesBySize(folder: string): Map<number | undefined, string[]> {
  const entries = fs.readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const files = entries.map(({ parentPath, name }) => path.join(parentPath, name));
  return Map.groupBy(files, (file) => fs.statSync(file, { throwIfNoEntry: false })?.size);
}

/** Clones the newest commit without its files, and asks for the blobs by id, wherever they are now. Returns why it cannot. */
function fetchBlobs(url: string, clone: string, files: readonly ListedFile[], waits: readonly number[]): string | null {
  if (!fs.existsSync(clone)) {
    console.error(`Downloading from ${url}`);
    const partial = `${clone}.partial`;
    fs.rmSync(partial, { recursive: true, force: true });
    const { output, message } = git(
      ['clone', '--quiet', '--bare', '--depth=1', '--filter=blob:none', url, partial],
      waits,
    );
    if (!output) return `${url} could not be cloned (${message})`;
    fs.renameSync(partial, clone);
  }
  // This one request fails if any blob has vanished. `cat-file` then fetches the others one by one.
  const options = ['--quiet', '--no-tags', '--no-write-fetch-head', '--filter=blob:none'];
  const blobs = files.map(({ blob }) => blob);
  const fetched = git(
    ['--git-dir', clone, '-c', 'fetch.negotiationAlgorithm=noop', 'fetch', ...options, 'origin', ...blobs],
    waits,
  );
  return isRateLimited(fetched) ? `${url} still limits the rate (${fetched.message})` : null;
}

interface GitResult {
  /** Null if it fails. */
  readonly output: Buffer | null;
  /** What Git printed on standard error. */
  readonly message: string;
}

/** Waits and tries again while the host answers "429 Too Many Requests". Git does not pass on how long the host asks for. */
function git(args: readonly string[], waits: readonly number[]): GitResult {
  let result = gitOnce(args);
  for (const seconds of waits) {
    if (!isRateLimited(result)) break;
    console.error(`The host limits the rate of downloads. Waiting ${seconds} seconds.`);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000 * seconds);
    result = gitOnce(args);
  }
  return result;
}

const isRateLimited = ({ output, message }: GitResult): boolean => !output && /(?:error:|HTTP) 429\b/u.test(message);

function gitOnce(args: readonly string[]): GitResult {
  // GitHub asks for a password if a repository has been deleted. An empty GIT_ASKPASS also overrules core.askPass and SSH_ASKPASS.
  const env = { ...process.env, GIT_TERMINAL_PROMPT: '0', GIT_ASKPASS: '', SSH_ASKPASS_REQUIRE: 'never', LC_ALL: 'C' };
  const { status, stdout, stderr, error } = spawnSync(
    'git',
    ['-c', 'credential.helper=', '-c', 'core.askPass=', ...args],
    {
      env,
      timeout: gitTimeoutMilliseconds,
      maxBuffer: Number.POSITIVE_INFINITY,
    },
  );
  if (error && 'code' in error && error.code === 'ENOENT')
    throw new MinutebookError(
      'bad_args',
      'Git is not installed. Install it, or give --mirror a folder with the files.',
    );
  const lines = String(stderr ?? '').split(/[\r\n]/u);
  const message = error?.message ?? lines.filter((line) => line.trim() && !line.startsWith('warning:')).join(' ');
  return { output: status === 0 ? stdout : null, message: message.trim() };
}
