// Runs LibreOffice on one file: in a fresh profile, with limits, and without a network where the machine allows that.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import PQueue from 'p-queue';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { watchMemory } from '#pipeline/system/processes/sandbox/memory-watch.ts';
import { confinement, describeSandbox, type Sandbox } from '#pipeline/system/processes/sandbox/sandbox.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';
import { sourceLimits } from '../limits.ts';
import { findLibreOffice, NeedsLibreOffice } from './installed.ts';
import { profileSettings } from './profile.ts';

/** Without a named filter, LibreOffice would try all its others, and read a damaged file as plain text. */
const importFilters = { doc: 'MS Word 97', word95: 'MS Word 95', rtf: 'Rich Text Format', odt: 'writer8' } as const;
export type ImportFilter = keyof typeof importFilters;

export interface OfficeJob {
  readonly input: string;
  readonly filter: ImportFilter;
  /** Where the DOCX file is written. */
  readonly output: string;
  /** For tests: other limits, and fewer protections than the machine has. */
  readonly limits?: { readonly totalSeconds: number; readonly memoryBytes: number };
  readonly sandbox?: Sandbox;
}

/** LibreOffice asks to be started again after it has set up a profile (`EXITHELPER_NORMAL_RESTART`). */
const restartCode = 81;
const maxStarts = 3;

/** Uploads and `enqueue` open many files at once. */
const running = new PQueue({ concurrency: 2 });

/** Rejects with `not_pdf` if LibreOffice is missing or cannot open the file, and with `limit`. */
export function convertToDocx(job: OfficeJob): Promise<void> {
  return running.add(async () => {
    const program = findLibreOffice();
    if (program === null) throw new NeedsLibreOffice();
    const folder = await mkdtemp(temporaryPrefix('minutebook-office-'));
    try {
      await convertIn(folder, program, job);
    } finally {
      await rm(folder, { recursive: true, force: true, maxRetries: 3 }).catch(() => undefined);
    }
  });
}

/** The user's name for the file never reaches the command line. */
async function convertIn(folder: string, program: string, job: OfficeJob): Promise<void> {
  const profile = path.join(folder, 'profile');
  await mkdir(path.join(profile, 'user'), { recursive: true });
  await writeFile(path.join(profile, 'user', 'registrymodifications.xcu'), profileSettings);
  const input = path.join(folder, `source.${job.filter === 'word95' ? 'doc' : job.filter}`);
  await copyFile(job.input, input);
  const limits = job.limits ?? sourceLimits.libreOffice;
  const command = [
    ...confinement(job.sandbox ?? (await describeSandbox()), limits),
    program,
    // LibreOffice would expand `$NAME` in the address, and make a profile with its default settings there.
    `-env:UserInstallation=${pathToFileURL(profile).href.replaceAll('$', '%24')}`,
    ...['--headless', '--norestore', '--nolockcheck', `--infilter=${importFilters[job.filter]}`],
    ...['--convert-to', 'docx:MS Word 2007 XML', '--outdir', folder, input],
  ];
  let code: number | null = restartCode;
  for (let starts = 0; code === restartCode && starts < maxStarts; starts++) code = await run(command, folder, limits);
  const output = path.join(folder, 'source.docx');
  if (code === 0 && existsSync(output)) return copyFile(output, job.output);
  const advice = 'Open it in Word or LibreOffice, and save it as DOCX or PDF.';
  const cause =
    code === 0
      ? 'LibreOffice cannot open the file: it is damaged, or not a text document.'
      : 'LibreOffice failed on the file. `minutebook doctor` checks whether it works at all.';
  throw new MinutebookError('not_pdf', `${cause} ${advice}`, { advice, reason: 'word' });
}

/** Gives the exit code, or null after a crash. */
async function run(
  [program = '', ...parameters]: readonly string[],
  folder: string,
  { totalSeconds, memoryBytes }: NonNullable<OfficeJob['limits']>,
): Promise<number | null> {
  const isWindows = process.platform === 'win32';
  // No secrets are inherited, and neither the user's language nor the time zone changes the text.
  const folders = { HOME: folder, TMPDIR: folder, TEMP: folder, TMP: folder };
  const env = { PATH: process.env.PATH, LC_ALL: 'C.UTF-8', TZ: 'UTC', ...folders };
  const child = spawn(program, parameters, {
    cwd: folder,
    env,
    stdio: 'ignore',
    detached: !isWindows,
    windowsHide: true,
  });
  const kill = (): void => {
    try {
      // The whole group, because the program may be a script that starts LibreOffice.
      if (child.pid !== undefined) process.kill(isWindows ? child.pid : -child.pid, 'SIGKILL');
    } catch {
      // It has ended already.
    }
  };
  let exceeded: string | undefined;
  const stopAt = (limit: string) => (): void => {
    exceeded ??= limit;
    kill();
  };
  using _timer = setTimeout(stopAt(`${totalSeconds} seconds`), totalSeconds * 1000);
  using _memory = watchMemory(child.pid ?? 0, memoryBytes, stopAt(`${memoryBytes / 2 ** 20} MiB of memory`));
  process.once('exit', kill);
  const [code] = await once(child, 'exit')
    .catch((error: unknown) => {
      throw new MinutebookError('not_pdf', `LibreOffice cannot be started (${errnoOf(error)}). Install it again.`);
    })
    .finally(() => process.off('exit', kill));
  if (exceeded === undefined) return code;
  const advice = 'Split the file, or save it as DOCX or PDF.';
  throw new MinutebookError('limit', `LibreOffice needed more than ${exceeded} for the file. ${advice}`, {
    advice,
    reason: 'word',
  });
}
