// Runs a compiled program for one borrower after another, with a socket as its IPC channel.
import fs from 'node:fs';
import { flushCompileCache } from 'node:module';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import type { Reply, Request } from '#pipeline/system/processes/protocol.ts';
import { setEnvironment } from '#tests/environment.ts';
import { noModels } from '#tests/pipeline/ocr/paddle/test-models.ts';
import { type Borrow, compiled, hostsFolder, receive, send } from '../hosts.ts';
import './preload.ts';

const [program = '', kind] = process.argv.slice(2);
const isWorker = program === compiled('worker');
const address = path.join(hostsFolder, `h${process.pid}`);
const offer = path.join(hostsFolder, `${kind}-${process.pid}`);
const idleMilliseconds = 5 * 60_000;
const graceMilliseconds = 2_000;

const replyHandlers = new Map<number, (reply: Reply) => void>();
let idleSince = Date.now();
let loads = 0;

Object.assign(process, {
  connected: true,
  send(reply: Reply, onSent: () => void) {
    replyHandlers.get(reply.id)?.(reply);
    if (reply.kind !== 'event') replyHandlers.delete(reply.id);
    onSent();
  },
});

/** Runs the entry module anew, as it holds the state of the program. Its imports stay loaded. */
async function load(): Promise<void> {
  for (const event of ['message', 'disconnect']) process.removeAllListeners(event);
  await import(`${pathToFileURL(program)}?${loads++}`);
}

const deliver = (request: Request): unknown => process.emit('message', request, undefined);

function call(request: Request & { kind: 'call' }, onReply?: (reply: Reply) => void): Promise<Reply> {
  return new Promise((resolve) => {
    replyHandlers.set(request.id, (reply) => {
      onReply?.(reply);
      if (reply.kind !== 'event') resolve(reply);
    });
    deliver(request);
  });
}

async function callWorker(method: 'reset' | 'closePools'): Promise<void> {
  if ((await call({ kind: 'call', id: 0, method, input: null })).kind === 'error') process.exit();
}

/** The library closes its archive and its workers when it is told to end, and then exits. */
async function closeLibrary(): Promise<void> {
  const { exit } = process;
  await new Promise((resolve) => {
    Object.assign(process, { exit: resolve });
    deliver({ kind: 'close' });
  });
  Object.assign(process, { exit });
}

/** A worker's sandboxed processes keep the temporary folder, the recordings and the models that they started with. */
async function closeUnusualPools(): Promise<void> {
  const { MINUTEBOOK_TEST_OCR, MINUTEBOOK_OCR_MODELS } = process.env;
  const isUsual =
    MINUTEBOOK_TEST_OCR && MINUTEBOOK_OCR_MODELS === noModels && os.tmpdir() === path.dirname(hostsFolder);
  if (isWorker && !isUsual) await callWorker('closePools');
}

async function inherit({ cwd, env }: Borrow): Promise<void> {
  process.chdir(cwd);
  setEnvironment(env);
  // A volume changes this option.
  for (const flag of process.execArgv) if (flag.startsWith('--heap-growing')) setFlagsFromString(flag);
  await closeUnusualPools();
}

function serve(socket: net.Socket): void {
  const calls: Promise<unknown>[] = [];
  let released: Promise<void> | undefined;
  const release = async (): Promise<void> => {
    for (const id of replyHandlers.keys()) deliver({ kind: 'cancel', id });
    await Promise.all(calls);
    await closeUnusualPools();
    if (program === compiled('library-host')) await closeLibrary();
    await (isWorker ? callWorker('reset') : load());
    process.chdir(hostsFolder);
    idleSince = Date.now();
    fs.writeFileSync(offer, '');
    socket.end();
    // Node would write it only when the host exits, which is too late for the other hosts.
    flushCompileCache();
  };
  idleSince = Infinity;
  // Like the program itself, it does not go on for long once its parent has gone.
  socket.on('close', async () => {
    if (!isWorker && !released && replyHandlers.size > 0) process.exit();
    using _limit = setTimeout(() => process.exit(), graceMilliseconds);
    released ??= release();
    await released;
  });
  receive<Borrow | Request>(socket, (message) => {
    if (released) return;
    if (message.kind === 'borrow') calls.push(inherit(message));
    else if (message.kind === 'call') calls.push(call(message, (reply) => send(socket, reply)));
    else if (message.kind === 'close') released = release();
    else deliver(message);
  });
}

process.setMaxListeners(0);
await load();
net.createServer(serve).listen(address, () => fs.writeSync(1, 'ready'));

// The test run removes the folder, unless it is killed. A host withdraws its offer before it leaves for being idle.
setInterval(() => {
  if (Date.now() - idleSince > idleMilliseconds) {
    idleSince = Infinity;
    fs.unlink(offer, (claimed) => claimed || process.exit());
  }
  if (!fs.existsSync(address)) process.exit();
}, 1_000);
