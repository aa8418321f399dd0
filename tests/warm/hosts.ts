// Lets tests share document workers, as a new one spends seconds on loading the tagger and compiling the rules.
//
// The product starts programs/relay.ts in place of a worker. It lends the product an idle programs/host.ts, which runs the
// compiled worker. No result is cached: the store, the settings and the sandboxed processes are new for each borrower.
import type { Socket } from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { deserialize, serialize } from 'node:v8';
import { packageRoot } from '../../pipeline/config/installation.ts';

/** Holds the socket of each idle host. Empty if workers are not shared. */
export const hostsFolder = process.env.MINUTEBOOK_TEST_HOSTS ?? '';

export const workerProgram = path.join(packageRoot, 'dist', 'worker.js');
export const relayProgram = path.join(import.meta.dirname, 'programs', 'relay.ts');

/** A relay's first message: what a new worker would inherit. */
export interface Borrow {
  readonly kind: 'borrow';
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

export function send(socket: Socket, message: unknown): void {
  socket.write(`${serialize(message).toString('base64')}\n`);
}

export function receive<Message>(socket: Socket, onMessage: (message: Message) => void): void {
  // Both sides handle `close`, which follows an error.
  socket.on('error', () => undefined);
  createInterface({ input: socket })
    .on('error', () => undefined)
    .on('line', (line) => onMessage(deserialize(Buffer.from(line, 'base64'))));
}
