// Stands in for a ChildProcess, and passes its messages to a host. If the host dies, the child has died.
import { type ForkOptions, spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import type { Reply, Request } from '#pipeline/system/processes/protocol.ts';
import { type Borrow, hostsFolder, receive, send } from './hosts.ts';

interface Host {
  readonly socket: net.Socket;
  readonly pid: number;
}

/** A process reads these once, so only a host with the same values will do. */
const fixedVariables = ['PATH', 'LANG', 'LC_ALL', 'TZ', 'NODE_OPTIONS', 'NODE_EXTRA_CA_CERTS'];

async function connect(pid: number): Promise<Host> {
  const socket = net.connect(path.join(hostsFolder, `h${pid}`));
  await once(socket, 'connect');
  return { socket, pid };
}

/** An idle host offers itself with a file. Whoever deletes that file has borrowed it. */
async function borrowHost(program: string, execArgv: readonly string[], env: NodeJS.ProcessEnv): Promise<Host> {
  const kind = hash('sha256', JSON.stringify([program, execArgv, fixedVariables.map((name) => env[name])])).slice(0, 8);
  for (const offer of fs.globSync(`${kind}-*`, { cwd: hostsFolder }).sort()) {
    try {
      fs.unlinkSync(path.join(hostsFolder, offer));
      return await connect(Number(offer.split('-')[1]));
    } catch {
      // Another process was first, or the host has died.
    }
  }
  const args = [...execArgv, path.join(import.meta.dirname, 'programs', 'host.ts'), program, kind];
  // It outlives this process, and a signal to this process group must not reach a later borrower's host.
  const host = spawn(process.execPath, args, { env, detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
  host.unref();
  await once(host.stdout, 'readable');
  host.stdout.destroy();
  return connect(host.pid ?? 0);
}

export class BorrowedProcess extends EventEmitter {
  readonly stderr = new PassThrough();
  connected = true;
  exitCode: number | null = null;
  readonly #host: Promise<Host>;
  readonly #unanswered = new Set<number>();
  readonly #asSent: <Message>(message: Message) => Message;
  #isClosing = false;

  constructor(program: string, { execArgv = [], env = process.env, serialization }: ForkOptions) {
    super();
    this.#asSent = (message) => (serialization === 'advanced' ? message : JSON.parse(JSON.stringify(message)));
    // The parent shows this only if a document was unfinished.
    this.stderr.end('The shared worker ended. Set MINUTEBOOK_TEST_HOSTS to an empty value to see why.');
    const borrow: Borrow = { kind: 'borrow', cwd: process.cwd(), env: { ...env } };
    this.#host = borrowHost(program, execArgv, borrow.env);
    this.#host.then(
      ({ socket }) => {
        socket.on('close', () => this.#end());
        receive<Reply>(socket, (reply) => this.#receive(reply));
        send(socket, borrow);
      },
      (error) => this.emit('error', error),
    );
  }

  send(request: Request): void {
    if (this.#isClosing) return;
    this.#isClosing = request.kind === 'close';
    if (request.kind === 'call') this.#unanswered.add(request.id);
    const sent = structuredClone(this.#asSent(request));
    this.#use(({ socket }) => send(socket, sent));
  }

  /** Only a host that is at work needs to die. */
  kill(): void {
    if (this.#unanswered.size === 0) this.send({ kind: 'close' });
    else this.#use(({ pid }) => this.connected && process.kill(pid, 'SIGKILL'));
  }

  ref(): void {
    this.#use(({ socket }) => socket.ref());
  }

  unref(): void {
    this.#use(({ socket }) => socket.unref());
  }

  /** As with a real child, nothing fails because the host has gone. */
  #use(action: (host: Host) => unknown): void {
    this.#host.then(action).catch(() => undefined);
  }

  #receive(reply: Reply): void {
    if (reply.kind !== 'event') this.#unanswered.delete(reply.id);
    this.emit('message', this.#asSent(reply));
  }

  #end(): void {
    [this.connected, this.exitCode] = [false, 0];
    for (const event of ['disconnect', 'exit', 'close']) this.emit(event);
  }
}
