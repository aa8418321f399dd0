// What the scripts of the portable ZIP file run: the app, the demo, a terminal or one command, on the user's archive.
import { type ChildProcess, spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { stopSignals } from '#pipeline/system/stop-signals.ts';
import { archiveFolder } from './portable-folder.ts';
import { isSynced } from './portable-sync.ts';

const isWindows = process.platform === 'win32';
/** This file is compiled to program/dist/. */
const cli = path.join(import.meta.dirname, '..', 'bin', 'minutebook.mjs');
/** How long a second launcher stays connected, if the first does not hang up. */
const answerMilliseconds = 3000;
const [mode] = process.argv.splice(2, 1);
const folder = archiveFolder();
process.env.MINUTEBOOK_STORE ||= path.join(folder, 'minutes-store');
const store = process.env.MINUTEBOOK_STORE;

/** Whether `server` now listens. If not, another launcher does, and the attempt has told it to show its app. */
async function isFirstLauncher(server: net.Server, subject: string): Promise<boolean> {
  const name = `minutebook-${hash('sha256', `${os.homedir()} ${subject}`).slice(0, 16)}`;
  const address = path.join(isWindows ? '\\\\.\\pipe' : process.env.XDG_RUNTIME_DIR || os.tmpdir(), name);
  const succeeds = (event: Promise<unknown>): Promise<boolean> => event.then(Boolean, () => false);
  const isAnswered = (): Promise<boolean> => {
    const socket = net.connect(address).resume();
    socket.setTimeout(answerMilliseconds, () => socket.destroy()).on('error', () => undefined);
    return succeeds(once(socket, 'connect'));
  };
  if (await isAnswered()) return false;
  if (await succeeds(once(server.listen(address), 'listening'))) return true;
  // Two launchers may have started at the same moment.
  if (await isAnswered()) return false;
  // A launcher that was killed has left its socket behind.
  if (!isWindows) fs.rmSync(address, { force: true });
  return once(server.listen(address), 'listening').then(Boolean);
}

async function startApp(isDemo: boolean): Promise<void> {
  const link = Promise.withResolvers<string>();
  const show = async (): Promise<void> => {
    const { default: open } = await import('open');
    await open(await link.promise).catch(() => console.log('No browser could be started.'));
  };
  const server = net.createServer((socket) => socket.destroy()).unref();
  server.on('connection', show);
  if (!(await isFirstLauncher(server, isDemo ? 'demo' : store)))
    return console.log('minutebook is already running in another window. It will show the app in your browser.');
  console.log(isDemo ? 'Starting the demo. Your changes are deleted when it stops.' : describeArchive());
  const args = ['review', '--quiet', '--no-open', ...(isDemo ? ['--demo'] : []), ...process.argv.slice(2)];
  const app = spawn(process.execPath, [cli, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
  createInterface(app.stdout).on('line', (line) => (line.startsWith('http:') ? link.resolve(line) : console.log(line)));
  void link.promise.then((url) => {
    console.log(`\nminutebook is running. If your browser does not show it, copy this private link into it:\n${url}`);
    console.log('\nKeep this window open while you work. To stop minutebook, close this window.');
    return show();
  });
  // The terminal sends its signal to the app too, and the same signal twice would end the app at once.
  await finish(app, () => isWindows || app.kill('SIGTERM'));
  server.close();
}

function describeArchive(): string {
  const state = fs.existsSync(store) ? 'Your archive is' : 'A new archive is created';
  return `Starting minutebook. ${state} in\n${store}${syncWarning()}`;
}

function syncWarning(): string {
  if (store.startsWith('s3://') || !isSynced(store)) return '';
  return '\nYour archive is copied to the cloud, closed business included. "Read me" says how to avoid that.';
}

async function startTerminal(): Promise<void> {
  fs.mkdirSync(folder, { recursive: true });
  process.env.PATH = [path.join(import.meta.dirname, '..', '..'), process.env.PATH].join(path.delimiter);
  console.log(`You are in ${folder}${syncWarning()}\nType a command and press Enter, for example: minutebook status\n`);
  // cmd cannot start in a folder on a server, but pushd can go there.
  const shell = isWindows
    ? spawn(process.env.ComSpec ?? 'cmd.exe', [`/k pushd "${folder}"`], {
        stdio: 'inherit',
        windowsVerbatimArguments: true,
      })
    : spawn(process.env.SHELL || '/bin/sh', { stdio: 'inherit', cwd: folder });
  await finish(shell, () => undefined);
  process.exitCode = 0;
}

async function finish(child: ChildProcess, onStopSignal: () => void): Promise<void> {
  for (const signal of stopSignals) process.on(signal, onStopSignal);
  await once(child, 'exit');
  process.exitCode = child.exitCode ?? 1;
}

if (mode === 'command') await import(pathToFileURL(cli).href);
else
  await (mode === 'terminal' ? startTerminal() : startApp(mode === 'demo')).catch((error) => {
    console.error(Object(error).message);
    process.exitCode = 1;
  });
