// Lets tests share child processes, as a new one spends seconds on loading the tagger or the word lists, and on compiling.
//
// In place of a new worker, indexer, publisher or process of the library, programs/preload.ts lends the product an idle
// programs/host.ts, which runs that compiled program.
// No result is cached: the store and the settings are new for each borrower.
import type { Socket } from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { deserialize, serialize } from 'node:v8';
import { packageRoot } from '#pipeline/system/config/installation.ts';

/** Holds the socket of each idle host. Empty if processes are not shared. */
export const hostsFolder = process.env.MINUTEBOOK_TEST_HOSTS ?? '';

export const compiled = (name: string): string => path.join(packageRoot, 'dist', `${name}.js`);

/** A borrower's first message: what a new process would inherit. */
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
