// Finds a server program, starts it on a free loopback port and stops it.
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

export const isRoot = process.getuid?.() === 0;

/** The conda prefix that `.ci/servers` installs into. */
export const toolFolder =
  process.env.MINUTEBOOK_TOOLS ?? path.join(isRoot ? '/opt' : path.join(os.homedir(), '.cache'), 'minutebook-servers');

/** Allows for a Java server on a busy machine. */
const startTimeoutMs = 180_000;

/** Characters of a server's latest output that are quoted when it does not start. */
const outputTail = 2000;

const installCommands = {
  'redis-server': 'apt-get install redis-server',
  'valkey-server': 'micromamba install -c conda-forge valkey-server=9.1.0',
  meilisearch: 'micromamba install -c conda-forge meilisearch=1.5.1',
  minio: 'micromamba install -c conda-forge minio-server=2025.01',
  weed: 'micromamba install -c conda-forge seaweedfs=4.18',
  versitygw: 'go install github.com/versity/versitygw/cmd/versitygw@v1.12.0',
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
  // The Valkey package installs itself as redis-server too.
  const tools = name === 'redis-server' ? [] : [path.join(toolFolder, 'bin')];
  const folders = [...tools, ...(process.env.PATH ?? '').split(path.delimiter)];
  const found = folders.map((folder) => path.join(folder, name)).find((file) => fs.existsSync(file));
  if (found !== undefined) return found;
  throw new Error(
    `${name} is not installed. Run .ci/servers, or install it with "${installCommands[name]}" and put it on PATH.`,
  );
}

/** A server may need several ports before it binds any, so none is given out twice. */
const usedPorts = new Set<number>();

export async function freePort(): Promise<number> {
  const server = net.createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  if (typeof address !== 'object' || address === null || usedPorts.has(address.port)) return freePort();
  usedPorts.add(address.port);
  return address.port;
}

export interface Program {
  readonly file: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly port: number;
  readonly spawnOptions?: Pick<SpawnOptions, 'cwd' | 'uid' | 'gid'>;
}

/** Starts a server and waits until it accepts connections. */
export async function startServer({ file, args, env, port, spawnOptions }: Program): Promise<Server> {
  const begin = (): ChildProcess => {
    const child = spawn(file, args, {
      ...spawnOptions,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { PATH: process.env.PATH, HOME: os.tmpdir(), ...env },
    });
    const kill = (): boolean => child.kill('SIGKILL');
    process.once('exit', kill);
    return child.once('exit', () => process.off('exit', kill));
  };
  let running = begin();
  const killed = async (): Promise<void> => {
    if (running.exitCode !== null || running.signalCode !== null) return;
    running.kill('SIGKILL');
    await once(running, 'exit');
  };
  await waitForPort(running, port);
  return {
    port,
    get process() {
      return running;
    },
    kill: killed,
    async restart() {
      await killed();
      running = begin();
      await waitForPort(running, port);
    },
  };
}

async function waitForPort(server: ChildProcess, port: number): Promise<void> {
  let output = '';
  for (const stream of [server.stdout, server.stderr])
    stream?.on('data', (chunk: Buffer) => {
      output = `${output}${chunk}`.slice(-outputTail);
    });
  const deadline = Date.now() + startTimeoutMs;
  while (!(await connects(port))) {
    if (server.exitCode !== null || Date.now() > deadline)
      throw new Error(`${server.spawnfile} did not start on port ${port}:\n${output}`);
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
