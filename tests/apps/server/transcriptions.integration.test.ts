// Uploads of transcribed minutes, to a server that works alone and to a cluster.
import { zipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { uploadResponse } from '#apps/server/schemas.ts';
import { bookOf, meetingPage } from '#fixtures/transcribed/book.ts';
import { exportOf, type Files } from '#fixtures/transcribed/formats.ts';
import { type RedisServer, startRedis } from '#tests/servers/redis.ts';
import { end, type Running, start } from '../command.ts';
import { form, openSite, type Site } from './site.ts';

const files = exportOf((await bookOf([meetingPage(5), meetingPage(19)])).pages);
const corrected = String(files['page/1.xml']).replace('duckweed', 'rushes');
const bytesOf = (some: Files) =>
  Object.fromEntries(Object.entries(some).map(([name, content]) => [name, new Uint8Array(Buffer.from(content))]));

describe.each(['alone', 'cluster'])('%s', (mode) => {
  let redis: RedisServer | null = null;
  let worker: Running | undefined;
  let site: Site;
  beforeAll(async () => {
    redis = mode === 'cluster' ? await startRedis() : null;
    site = await openSite({ redis });
    const work = ['work', '--store', site.store, '--ocr', 'never', '--jobs', '1'];
    if (redis) worker = start(work, undefined, redis.environment);
  });
  afterAll(async () => {
    if (worker?.kill()) await end(worker);
    await site.close();
    await redis?.kill();
  });

  const upload = async (some: Files) => {
    const body = form(bytesOf(some));
    return uploadResponse.parse(
      (await site.ask('/v1/documents', { key: site.key('write'), method: 'POST', body })).json(),
    );
  };
  const untilRecordHas = (id: string, text: string) =>
    vi.waitUntil(
      async () => (await site.ask(`/v1/documents/${id}/record`, { key: site.key('read') })).bytes.includes(text),
      { timeout: 500_000, interval: 1_000 },
    );
  const idOf = ({ documents: [first] }: Awaited<ReturnType<typeof upload>>) =>
    first?.result === 'taken' ? first.id : '';

  it('takes an export as a ZIP file, and then its correction', async () => {
    const answer = await upload({ 'book.zip': zipSync(bytesOf({ ...files, 'page/9.xml': '<PcGts>' })) });
    expect(answer.documents).toMatchObject([{ result: 'taken' }, { result: 'refused', name: '9.xml' }]);
    await untilRecordHas(idOf(answer), 'duckweed');
    expect(idOf(await upload({ 'book.zip': zipSync(bytesOf({ ...files, 'page/1.xml': corrected })) }))).toBe(
      idOf(answer),
    );
    await untilRecordHas(idOf(answer), 'rushes');
  });

  it('takes the good images of a ZIP file with a damaged image and a million empty pages', async () => {
    const empty = `<alto><Layout>${'<Page/>'.repeat(1e6)}</Layout></alto>`;
    const image = Buffer.concat([Buffer.from(files['2.jpg'] ?? ''), Buffer.alloc(1)]);
    const own = { '1.jpg': image, '1.xml': files['page/2.xml'] ?? '', '2.jpg': 'cut off', '2.xml': empty };
    const { documents } = await upload({ 'other.zip': zipSync(bytesOf(own)) });
    expect(documents).toMatchObject([
      { result: 'taken', name: '1.jpg' },
      { result: 'refused', name: '2.jpg' },
      { result: 'refused', name: '2.xml', problem: { code: 'limit' } },
    ]);
  });

  it('takes a transcription beside its image in one request', async () => {
    const answer = await upload({ '1.xml': corrected, '1.jpg': files['1.jpg'] ?? '', 'other.hocr': '' });
    const taken = { result: 'taken', id: idOf(answer) };
    expect(answer.documents).toMatchObject([taken, taken, { result: 'refused', name: 'other.hocr' }]);
    await untilRecordHas(idOf(answer), 'rushes');
  });
});
