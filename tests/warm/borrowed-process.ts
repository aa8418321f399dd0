// Stands in for a worker, and passes its messages to a host. If either of the two dies, so does the other.
import { spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { workerLimits } from '../../../pipeline/config/worker-limits.ts';
import type { Reply } from '../../../pipeline/processes/protocol.ts';
import { stopSignals } from '../../../pipeline/stop-signals.ts';
import { type Borrow, hostsFolder, receive, send, workerProgram } from '../hosts.ts';

/** A process reads these once, so only a host with the same values will do. */
const fixed = ['PATH', 'LANG', 'LC_ALL', 'TZ', 'NODE_OPTIONS', 'NODE_EXTRA_CA_CERTS'].map((name) => process.env[name]);
const kind = hash('sha256', JSON.stringify([process.execArgv, fixed])).slice(0, 8);
const claimed = path.join(hostsFolder, `r${process.pid}`);

async function connect(): Promise<net.Socket> {
  const socket = net.connect(claimed);
  await once(socket, 'connect').finally(() => fs.rmSync(claimed));
  return socket;
}

async function borrowHost(): Promise<net.Socket> {
  for (const name of fs.globSync(`${kind}-*`, { cwd: hostsFolder }).sort()) {
    try {
      fs.renameSync(path.join(hostsFolder, name), claimed);
      return await connect();
    } catch {
      // Another relay was first, or the host has died.
    }
  }
  const args = [...process.execArgv, path.join(import.meta.dirname, 'host.ts'), kind, claimed];
  const host = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'ignore'] });
  await once(host.stdout, 'readable');
  return connect();
}

async function relay(): Promise<void> {
  for (const signal of stopSignals) process.on(signal, () => undefined);
  const socket = await borrowHost();
  let forwarded: Promise<unknown> = Promise.resolve();
  receive<Reply>(socket, (reply) => {
    forwarded = new Promise((resolve) => process.send?.(reply, resolve));
  });
  socket.on('close', async () => {
    await forwarded;
    // The parent shows this only if a document was unfinished.
    fs.writeSync(2, 'The shared worker ended. Set MINUTEBOOK_TEST_HOSTS to an empty value to see why.');
    process.exit();
  });
  send(socket, { kind: 'borrow', cwd: process.cwd(), env: { ...process.env } } satisfies Borrow);
  const close = (): void => send(socket, { kind: 'close' });
  if (process.connected) process.on('message', (request) => send(socket, request)).on('disconnect', close);
  else close();
}

// A test of the heap limit needs to see how the worker itself exits.
if (process.execArgv.includes(`--max-old-space-size=${workerLimits.heapMegabytes}`)) await relay();
else await import(workerProgram);
