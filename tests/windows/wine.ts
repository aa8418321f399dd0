// Puts the files of the portable ZIP file for Windows into a new Wine prefix, and runs programs there.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { portableFiles } from '#scripts/portable.ts';
import type { Ended } from '../apps/command.ts';
import { placeFiles } from '../package/place-files.ts';

export interface Wine {
  /** The Linux path of the working folder, which Windows calls `windowsFolder`. */
  readonly folder: string;
  /** Runs a Windows program. */
  run(program: string, ...args: string[]): Promise<Ended>;
  node(...args: string[]): Promise<Ended>;
  minutebook(...args: string[]): Promise<Ended>;
  close(): void;
}

const folderName = 'Byråd æøå';
export const windowsFolder = `C:\\${folderName}`;
/** As Windows names a second download. */
export const programFolder = 'minutebook (1)';
export const windowsCli = `${windowsFolder}\\${programFolder}\\program\\bin\\minutebook.mjs`;

export function openWine(): Wine {
  const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-wine-'));
  const prefix = path.join(scratch, 'prefix');
  const folder = path.join(prefix, 'drive_c', folderName);
  const env = {
    PATH: process.env.PATH,
    HOME: scratch,
    LC_ALL: 'C.UTF-8',
    WINEPREFIX: prefix,
    WINEDEBUG: '-all',
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
  };
  const run = (program: string, ...args: string[]): void => void execFileSync(program, args, { env, stdio: 'ignore' });
  const close = (): void => {
    for (const option of ['--kill', '--wait']) succeeds(() => run('wineserver', option));
    fs.rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
  };
  const installation = path.join(folder, programFolder);
  const nodeExe = path.join(installation, 'program', 'node.exe');
  try {
    if (!succeeds(() => run('wine', '--version'))) throw new Error('Wine is not installed. Run `.ci/servers wine`.');
    fs.mkdirSync(prefix);
    // Otherwise the server stops between commands, and a command can meet it while it does.
    run('wineserver', '--persistent=600');
    run('wine', 'winecfg', '-v', 'win10');
    placeFiles(portableFiles('windows-x64', scratch), installation);
    hideVirtualAlloc2(nodeExe);
    addProcessPrng(prefix, scratch);
  } catch (error) {
    close();
    throw error;
  }
  let runs = 0;
  const wine = async (...args: string[]): Promise<Ended> => {
    runs += 1;
    // Node.js for Windows cannot use Unix pipes as its standard streams.
    const files = ['in', 'out', 'err'].map((name) => path.join(scratch, `${runs}.${name}`));
    const stdio = files.map((file) => fs.openSync(file, 'w+'));
    const child = spawn('wine', args, { cwd: folder, env, stdio });
    await once(child, 'exit');
    for (const descriptor of stdio) fs.closeSync(descriptor);
    const [, stdout = '', stderr = ''] = files.map((file) => fs.readFileSync(file, 'utf8'));
    return { code: child.exitCode, signal: child.signalCode, stdout, stderr };
  };
  const node = (...args: string[]): Promise<Ended> => wine(nodeExe, ...args);
  return { folder, run: wine, node, minutebook: (...args) => node(windowsCli, ...args), close };
}

/** False if it throws. */
function succeeds(start: () => void): boolean {
  try {
    start();
    return true;
  } catch {
    return false;
  }
}

/** V8 crashes in that function of Wine 8, and does without it if it is not found. */
function hideVirtualAlloc2(nodeExe: string): void {
  const program = fs.readFileSync(nodeExe);
  for (let at = program.indexOf('VirtualAlloc2'); at >= 0; at = program.indexOf('VirtualAlloc2', at))
    program.write('X', at);
  fs.writeFileSync(nodeExe, program);
}

/** canvas and Pagefind import it from a library that Wine 8 lacks. */
function addProcessPrng(prefix: string, scratch: string): void {
  const library = path.join(prefix, 'drive_c', 'windows', 'system32', 'bcryptprimitives.dll');
  if (fs.existsSync(library)) return;
  const definition = path.join(scratch, 'bcryptprimitives.def');
  fs.writeFileSync(definition, 'LIBRARY bcryptprimitives.dll\nEXPORTS\nProcessPrng=advapi32.SystemFunction036\n');
  execFileSync('ld', ['-m', 'i386pep', '--shared', '-e', '0', definition, '-o', library]);
}
