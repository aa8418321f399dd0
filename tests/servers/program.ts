// Finds a server program, starts it on a free loopback port and stops it.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** The conda prefix that `.ci/servers` installs into. */
const toolFolder = process.env.MINUTEBOOK_TOOLS ?? path.join(os.homedir(), '.cache', 'minutebook-tools');

const installCommands = {
  'redis-server': 'apt-get install redis-server',
  minio: 'micromamba install -c conda-forge minio-server=2025.01',
  weed: 'micromamba install -c conda-forge seaweedfs=4.18',
  opensearch: 'micromamba install -c conda-forge opensearch=3.5.0',
};

export interface Server {
  readonly port: number;
  readonly process: ChildProcess;
  /** Stops it with SIGKILL. */
  kill(): Promise<void>;
  /** Starts it again on the same port and folder. */
  restart(): Promise<void>;
}

/** The path of a program in the tools folder or on PATH. Throws with installation advice if it is missing. */
export function requireProgram(name: keyof typeof installCommands): string {
  const folders = [path.join(toolFolder, 'bin'), ...(process.env.PATH ?? '').split(path.delimiter)];
  const found = folders.map((folder) => path.join(folder, name)).find((file) => fs.existsSync(file));
  if (found !== undefined) return found;
  throw new Error(
    `${name} is not installed. Run .ci/servers, or install it with "${installCommands[name]}" and put it on PATH.`,
  );
}

export async function freePort(): Promise<number> {
  const server = net.createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  return typeof address === 'object' && address !== null ? address.port : 0;
}

export interface Program {
  readonly file: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly port: number;
}

/** Starts a server and waits until it takes connections. */
export async function startServer({ file, args, env, port }: Program): Promise<Server> {
  const begin = (): ChildProcess =>
    spawn(file, args, { stdio: 'ignore', env: { PATH: process.env.PATH, HOME: os.tmpdir(), ...env } });
  let running = begin();
  const killed = async (): Promise<void> => {
    if (running.exitCode !== null || running.signalCode !== null) return;
    running.kill('SIGKILL');
    await once(running, 'exit');
  };
  process.once('exit', () => running.kill('SIGKILL'));
  await answers(port);
  return {
    port,
    get process() {
      return running;
    },
    kill: killed,
    async restart() {
      await killed();
      running = begin();
      await answers(port);
    },
  };
}

async function answers(port: number): Promise<void> {
  const until = Date.now() + 30_000;
  while (!(await connects(port))) {
    if (Date.now() > until) throw new Error(`Nothing answers on port ${port}.`);
    await sleep(50);
  }
}

function connects(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = net.connect(port, '127.0.0.1');
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', () => resolve(false));
  });
}
