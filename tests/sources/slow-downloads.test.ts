// A download that drips is given up, and a slow one that keeps coming is not.
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { WebClient } from '#sources/web/client.ts';
import { save } from '#sources/web/responses.ts';
import { scratchFolder } from '../scratch.ts';
import { startCouncilSite } from '../servers/council-site.ts';

/** Fifteen pieces take longer than the client waits for any one. */
async function downloadInPiecesOf(bytes: number): Promise<string> {
  const site = await startCouncilSite();
  site.route('/file', (_, response) => {
    let left = 15;
    const timer = setInterval(() => (left-- > 0 ? response.write(Buffer.alloc(bytes)) : response.end()), 100);
    response.on('close', () => clearInterval(timer));
  });
  const client = new WebClient({
    allowPrivateAddresses: true,
    signal: new AbortController().signal,
    silenceSeconds: 1,
  });
  onTestFinished(() => client.close());
  const url = new URL('/file', site.origin);
  await client.startAt([url]);
  return save(await client.request(url), path.join(scratchFolder(), `pieces-${bytes}`), Infinity);
}

it('gives up a download that drips', () =>
  expect(downloadInPiecesOf(1)).rejects.toMatchObject({ code: 'unavailable' }));

it('finishes one that is only long', () => expect(downloadInPiecesOf(100_000)).resolves.toHaveLength(64));
