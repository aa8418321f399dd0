import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { end, start } from './command.ts';

it('has a transcribed minute book in the demo', async () => {
  const running = start(['review', '--demo', '--no-open', '--quiet', '--port', '0', '--jobs', '1']);
  const ended = end(running);
  onTestFinished(async () => {
    running.kill();
    await ended;
  });
  const [link] = await once(createInterface({ input: running.stdout }), 'line');
  const { origin, hash } = new URL(link);
  const get = async (route: string) => {
    const response = await fetch(origin + route, { headers: { authorization: `Bearer ${hash.replace('#key=', '')}` } });
    return response.text();
  };
  const listed = async () => {
    const documents: { id: string }[] = JSON.parse(await get('/v1/documents')).documents ?? [];
    return documents.filter((document) => JSON.stringify(document).includes('"1923-0'));
  };
  await expect.poll(listed, { timeout: 240_000, interval: 500 }).toHaveLength(3);
  const records = await Promise.all(
    (await listed()).map(async ({ id }) => JSON.parse(await get(`/v1/documents/${id}/record`))),
  );
  expect(records.map(({ meeting }) => meeting.date).sort()).toEqual(['1923-01-09', '1923-02-13', '1923-03-20']);
  for (const { items, extraction } of records) {
    expect(items.length).toBeGreaterThan(2);
    expect(extraction.pages[0]).toMatchObject({ textSource: 'text-layer', transcription: { format: 'page' } });
  }
}, 300_000);
