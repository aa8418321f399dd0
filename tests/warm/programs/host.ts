// Runs the compiled worker for one relay after another, with a socket as its IPC channel.
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { setFlagsFromString } from 'node:v8';
import type { Reply, Request } from '../../../pipeline/processes/protocol.ts';
import { setEnvironment } from '../../environment.ts';
import { type Borrow, hostsFolder, receive, send, workerProgram } from '../hosts.ts';
import '../recorded-ocr.ts';

const [kind, firstClaim = ''] = process.argv.slice(2);
const address = path.join(hostsFolder, `h${process.pid}`);
const idleMilliseconds = 5 * 60_000;

const replyHandlers = new Map<number, (reply: Reply) => void>();
let idleSince = Date.now();

Object.assign(process, {
  connected: true,
  send(reply: Reply, onSent: () => void) {
    replyHandlers.get(reply.id)?.(reply);
    if (reply.kind !== 'event') replyHandlers.delete(reply.id);
    onSent();
  },
});
await import(workerProgram);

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

function inherit({ cwd, env }: Borrow): void {
  process.chdir(cwd);
  setEnvironment(env);
  // A volume changes this option.
  for (const flag of process.execArgv) if (flag.startsWith('--heap-growing')) setFlagsFromString(flag);
}

function serve(socket: net.Socket): void {
  const calls: Promise<Reply>[] = [];
  const exit = (): never => process.exit();
  let released: Promise<void> | undefined;
  const release = async (): Promise<void> => {
    for (const id of replyHandlers.keys()) deliver({ kind: 'cancel', id });
    await Promise.all(calls);
    if ((await call({ kind: 'call', id: 0, method: 'reset', input: null })).kind === 'error') exit();
    process.chdir(hostsFolder);
    idleSince = Date.now();
    fs.symlinkSync(address, `${kind}-${process.pid}`);
    socket.off('close', exit).end();
  };
  idleSince = Infinity;
  receive<Borrow | Request>(socket.on('close', exit), (message) => {
    if (released) return;
    if (message.kind === 'borrow') inherit(message);
    else if (message.kind === 'call') calls.push(call(message, (reply) => send(socket, reply)));
    else if (message.kind === 'close') released = release();
    else deliver(message);
  });
}

net.createServer(serve).listen(address, () => {
  fs.symlinkSync(address, firstClaim);
  fs.writeSync(1, 'ready');
});

// The test run removes the folder, unless it is killed. A host withdraws its offer before it leaves for being idle.
setInterval(() => {
  if (Date.now() - idleSince > idleMilliseconds) {
    idleSince = Infinity;
    fs.unlink(path.join(hostsFolder, `${kind}-${process.pid}`), (claimed) => claimed || process.exit());
  }
  if (!fs.existsSync(address)) process.exit();
}, 1_000);
