// What the store must do on every S3 server.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { probeConcurrentWrites } from '#pipeline/store/objects/probe.ts';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { openS3Store } from '#pipeline/store/objects/s3/s3.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { type S3Server, type S3Vendor, startS3 } from '#tests/servers/s3.ts';
import { storeConformance } from './conformance.ts';

const id = 'a'.repeat(64);
const record = `records/${id}/1.json`;
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

export function testVendor(vendor: S3Vendor): void {
  let server: S3Server;
  let opened = 0;
  const open = (): Promise<Store> => {
    opened += 1;
    return openS3Store(`s3://minutes/test-${opened}`, server.service, { create: true });
  };
  /** Puts other bytes in the place of an object, and leaves what is written beside it. */
  const damage = async (key: string): Promise<void> => {
    const { client } = openRequests(server.service);
    const objectName = `test-${opened}/${key}`;
    const { metaData } = await client.statObject('minutes', objectName);
    await client.putObject('minutes', objectName, Buffer.from('damaged'), 7, {
      'x-amz-meta-sha256': metaData.sha256,
    });
  };

  beforeAll(async () => {
    server = await startS3(vendor);
  });
  afterAll(async () => {
    await server.kill();
    fs.rmSync(server.folder, { recursive: true, force: true });
  });

  storeConformance(vendor, open);

  it('still opens a store through an endpoint whose path the server does not use', async () => {
    await (await open()).putIfAbsent(record, bytes('{}'));
    const service = { ...server.service, endpoint: new URL('/console', server.service.endpoint) };
    const store = await openS3Store(`s3://minutes/test-${opened}`, service, { create: false });
    expect(await store.stat(record)).toMatchObject({ size: 2 });
  });

  it('says store_corrupt when the bytes of a record are not those that were written', async () => {
    const store = await open();
    await store.putIfAbsent(record, bytes('{"motion":"carried"}'));
    await damage(record);
    await expect(store.get(record)).rejects.toMatchObject({ code: 'store_corrupt' });
  });

  it.each([
    ['its own object', false, 'written'],
    ["a rival's object with the same bytes", true, 'present'],
  ])('knows %s when it retries a write whose response was lost', async (_, hasRival, expected) => {
    const direct = await open();
    if (hasRival) await direct.putIfAbsent(record, bytes('undo'));
    let lost = 0;
    const proxy = http.createServer((request, response) => {
      const { method, url = '', headers } = request;
      // MinIO may close the connection after a refused write, so reusing it would cause further retries.
      const options = { method, headers, agent: false };
      const forwarded = http.request(new URL(url, server.service.endpoint), options, (answer) => {
        if (method === 'PUT' && url.endsWith(record) && lost++ === 0)
          answer.resume().on('end', () => response.destroy());
        else answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers));
      });
      request.pipe(forwarded.on('error', () => response.destroy()));
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => proxy.close().closeAllConnections());
    const endpoint = new URL(`http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
    const store = await openS3Store(direct.place, { ...server.service, endpoint }, { create: false });
    expect(await store.putIfAbsent(record, bytes('undo'))).toBe(expected);
    expect(lost).toBe(2);
  });

  it('reads an object that another program has copied there', async () => {
    const store = await open();
    const { client } = openRequests(server.service);
    await client.putObject('minutes', `test-${opened}/${record}`, Buffer.from('{}'));
    expect(Buffer.from((await store.get(record)) ?? []).toString()).toBe('{}');
  });

  it('stores objects with their content types', async () => {
    const store = await open();
    const { client } = openRequests(server.service);
    const types = await Array.fromAsync([record, `text/${id}/1.txt`, `originals/${id}.pdf`], async (key) => {
      await store.putIfAbsent(key, bytes('{}'));
      return (await client.statObject('minutes', `test-${opened}/${key}`)).metaData['content-type'];
    });
    expect(types).toEqual(['application/json', 'text/plain; charset=utf-8', 'application/pdf']);
  });

  it('keeps its identity when it is opened again', async () => {
    const [store, other] = [await open(), await open()];
    const identity = await store.identity?.();
    expect(await (await openS3Store(store.place, server.service, { create: true })).identity?.()).toBe(identity);
    expect(await other.identity?.()).not.toBe(identity);
  });

  // Its conditional writes could race up to version 1.7.
  if (vendor === 'versity')
    it('lets only one of several writers win, in every round', async () => {
      const store = await open();
      for (let round = 0; round < 20; round++) await expect(probeConcurrentWrites(store)).resolves.toBeUndefined();
    });

  // Version 1.8 could remove a folder with its last object while another was put there, and refuse or lose that one.
  if (vendor === 'versity')
    it('keeps an object that is written while its neighbour is deleted', async () => {
      await open();
      const { client } = openRequests(server.service);
      const lost: string[] = [];
      const race = async (folder: string): Promise<void> => {
        await client.putObject('minutes', `${folder}/0`, '{}');
        for (let round = 1; round <= 150; round++) {
          const key = `${folder}/${round}`;
          await Promise.all([
            client.putObject('minutes', key, '{}'),
            client.removeObject('minutes', `${folder}/${round - 1}`),
          ]);
          await client.statObject('minutes', key).catch(() => lost.push(key));
        }
      };
      await Promise.all(['a', 'b', 'c', 'd'].map((name) => race(`race-${name}/one/two`)));
      expect(lost).toEqual([]);
    });

  it('lists more than one page of objects, in order', async () => {
    const store = await open();
    const ids = Array.from({ length: 1_050 }, (_, number) => createHash('sha256').update(String(number)).digest('hex'));
    await Promise.all(ids.map((one) => store.putIfAbsent(`failures/${one}/1.json`, bytes('{}'))));
    const listed = await Array.fromAsync(store.list('failures/'), ({ key }) => key.split('/')[1]);
    expect(listed).toEqual(ids.toSorted());
  });

  it('goes on with the log of a run in a new object when the process that wrote it has ended', async () => {
    const log = 'runs/20250101T000000Z-abcdef.ndjson';
    const first = await open();
    await first.append(log, bytes('one\n'));
    const second = await openS3Store(`s3://minutes/test-${opened}`, server.service, { create: false });
    await second.append(log, bytes('two\n'));
    expect(Buffer.from((await first.get(log)) ?? []).toString()).toBe('one\ntwo\n');
  });

  it('keeps stores under two prefixes of one bucket apart', async () => {
    const one = await open();
    const other = await open();
    await one.putIfAbsent(record, bytes('{}'));
    expect(await other.get(record)).toBeNull();
    expect(await Array.fromAsync(other.list(''))).toEqual([]);
  });

  it('says bad_args for a bucket that is not there, and makes none', async () => {
    const missing = openS3Store('s3://nowhere', server.service, { create: false });
    await expect(missing).rejects.toMatchObject({ code: 'bad_args' });
    const again = openS3Store('s3://nowhere', server.service, { create: false });
    await expect(again).rejects.toMatchObject({ code: 'bad_args' });
  });

  it('says store_unavailable for a wrong key, without telling the key', async () => {
    const wrong = { ...server.service, secretKey: 'this-is-the-wrong-secret' };
    const refused = openS3Store('s3://minutes', wrong, { create: false });
    await expect(refused).rejects.toMatchObject({ code: 'store_unavailable' });
    await expect(refused).rejects.not.toThrow(/this-is-the-wrong-secret/);
  });

  it('says store_unavailable while the server is away, and works again when it is back', async () => {
    const store = await open();
    await store.putIfAbsent(record, bytes('{}'));
    await server.kill();
    const requests = [store.get(record), store.putIfAbsent(`text/${id}/1.txt`, bytes('text'))];
    expect(await Promise.allSettled(requests)).toMatchObject(Array(2).fill({ reason: { code: 'store_unavailable' } }));
    await server.restart();
    expect(Buffer.from((await store.get(record)) ?? []).toString()).toBe('{}');
    expect(await store.putIfAbsent(`text/${id}/1.txt`, bytes('text'))).toBe('written');
  });
}
