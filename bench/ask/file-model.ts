// An endpoint on loopback that answers from files, for a model that can only be reached by hand or in batches.
import { once } from 'node:events';
import fs from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { json } from 'node:stream/consumers';
import { readIfThere, write } from './questions.ts';

export interface FileModel extends Disposable {
  readonly url: string;
  /** Aborts at the first request without a reply. Its reason is the file that has what is new in that request. */
  readonly waiting: AbortSignal;
}

/**
 * Request N of a question is `N.request.txt` in its folder, and its reply `N.reply.txt`. `N.new.txt` has what the
 * request adds to the one before it. The first adds to `instructions.txt`, which all questions share.
 */
export async function openFileModel(folder: string): Promise<FileModel> {
  const waiting = new AbortController();
  let [count, previous] = [0, ''];
  const server = createServer(async (request, response) => {
    const { messages } = (await json(request)) as { messages: { content: string }[] };
    const text = messages.map(({ content }) => content).join('\n\n');
    const named = (kind: string): string => path.join(folder, `${count}.${kind}.txt`);
    count += 1;
    if (count === 1) {
      previous = messages[0]?.content ?? '';
      write(path.join(folder, '..', 'instructions.txt'), previous);
    }
    // A reply to another request, as after a change to the tools, is not used.
    if (readIfThere(named('request')) !== text && fs.existsSync(named('reply')))
      fs.renameSync(named('reply'), named('outdated'));
    write(named('request'), text);
    write(named('new'), text.startsWith(previous) ? text.slice(previous.length) : text);
    previous = text;
    const content = readIfThere(named('reply'));
    if (content === null) waiting.abort(named('new'));
    else response.end(JSON.stringify({ choices: [{ finish_reason: 'stop', message: { content } }] }));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`,
    waiting: waiting.signal,
    [Symbol.dispose]: () => void server.close().closeAllConnections(),
  };
}
