// The tests of passages against a real search engine, which engines.integration.test.ts starts.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { Engine } from '#exports/push/engines.ts';
import { makePdf, minutebook } from '#tests/apps/command.ts';
import { sha256 } from '#tests/pipeline/samples.ts';
import { until } from '#tests/servers/cluster.ts';
import { byId, callEngine, indexContent, postExport, searchEnvironment } from '#tests/servers/search.ts';
import { emptyFolder } from '../exporting.ts';

const lines = [
  'Eldermoor Parish Council',
  'Minutes of the meeting held on 6 February 2024',
  'Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes',
  'The Chair welcomed Tabitha Wrenfield, who had come by tricycle.',
  '1. Footpaths',
  'A letter from Tabitha Wrenfield about the stile was read.',
  'RESOLVED: that the stile be fixed before the summer.',
  '2. Staffing',
  ...Array.from({ length: 30 }, (_, day) => `The lengthsman came ${day + 2} minutes late, and gave no reason for it.`),
  'RESOLVED: that he be given a written reprimand.',
];
const pdf = await makePdf([{ lines }]);
const id = sha256(pdf);

async function imported() {
  const folder = emptyFolder();
  const attempt = (...args: string[]) => minutebook(args, folder, searchEnvironment);
  const run = async (...args: string[]) => {
    const { code, stdout, stderr } = await attempt(...args);
    expect(code, stderr).toBe(0);
    return stdout;
  };
  fs.writeFileSync(path.join(folder, 'minutes.pdf'), pdf);
  await run('import', 'minutes.pdf', '--jobs', '1');
  const correct = (command: string, ...values: string[]) =>
    run('corrections', command, id, ...values, '--author', 'Zelda');
  return { folder, attempt, run, correct };
}

export function passageTests(engine: Engine, address: () => string): void {
  const isOpenSearch = engine === 'opensearch';
  const call = (method: string, route: string, body?: object) =>
    callEngine(method, `${address()}/${route}`, body ? JSON.stringify(body) : null);
  const finish = ({ taskUid }: { taskUid: number }) =>
    until(async () => (await call('GET', `tasks/${taskUid}`)).status === 'succeeded');

  it('keeps passages in step with masks, closed items and removals, by push and by files', async () => {
    const { folder, run, correct } = await imported();
    const url = address();
    const found = async (word: string): Promise<number> =>
      isOpenSearch
        ? (await call('GET', `pushed-passages/_search?q=${word}`)).hits.hits.length
        : (await call('GET', `indexes/pushed-passages/search?q=${word}`)).hits.length;
    let cursor = '0';
    const push = async () => {
      const common = ['--to', engine, '--passages', '--json'];
      const summary = JSON.parse(await run('push', ...common, '--index', 'pushed-passages', '--url', url));
      cursor = JSON.parse(await run('export', ...common, '--since', cursor, '--out', 'feed')).cursor;
      await postExport(engine, url, path.join(folder, 'feed'), 'minutebook-passages');
      await run('export', '--to', 'ndjson', '--passages', '--public', '--out', 'whole');
      const whole = fs.readFileSync(path.join(folder, 'whole', 'passages.ndjson'), 'utf8');
      const passages = Array.from(whole.matchAll(/.+/g), ([line]) => JSON.parse(line));
      for (const index of ['pushed-passages', 'minutebook-passages']) {
        const content: { id: string; stemmed?: object; stems?: string }[] = Object.values(
          await indexContent(engine, url, index),
        );
        expect(byId(content.map(({ stemmed: _, stems: __, ...passage }) => passage))).toEqual(byId(passages));
      }
      return { ...summary, ids: passages.map((passage) => passage.id.slice(id.length)), first: passages[0] };
    };
    const ids = ['_p1', '_i1_p1', '_i2_p1', '_i2_p2'];
    const first = { item: null, pageStart: 1, box: { length: 4 } };
    expect(await push()).toMatchObject({ passages: true, upserted: 4, deleted: 0, ids, first });
    expect([await found('Wrenfield'), await found('tricycle'), await found('lengthsman')]).toEqual([2, 1, 2]);

    await correct('mask', 'Tabitha Wrenfield', '--everywhere');
    expect(await push()).toMatchObject({ deleted: 0, ids });
    expect([await found('Wrenfield'), await found('Tabitha'), await found('tricycle')]).toEqual([0, 0, 1]);

    await correct('close', 'i2');
    expect(await push()).toMatchObject({ deleted: 3, ids: ['_i1_p1'] });
    expect([await found('lengthsman'), await found('stile')]).toEqual([0, 1]);

    await run('remove', id, '--yes');
    expect(await push()).toMatchObject({ deleted: 1, ids: [] });
  });

  it('changes between items and passages only with --reset, and keeps what a team has added', async () => {
    const { attempt, run, correct } = await imported();
    const push = ['push', '--to', engine, '--index', 'own', '--url', address()];
    await run(...push);
    expect((await attempt(...push, '--passages')).stderr).toMatch(/holds items, not passages.*--reset/s);
    // These builds of the engines have no vectors, so an ordinary field and a synonym stand in for them.
    const synonyms = { gate: ['stile'] };
    if (isOpenSearch) {
      await call('PUT', '_ingest/pipeline/embed', { processors: [{ set: { field: 'embedding', value: [0.5, 1] } }] });
      await call('PUT', 'own/_mapping', { properties: { embedding: { type: 'float' } } });
      await call('PUT', 'own/_settings', { default_pipeline: 'embed' });
    } else await finish(await call('PATCH', 'indexes/own/settings', { synonyms }));
    await run(...push, '--passages', '--reset');
    await correct('mask', 'Tabitha Wrenfield', '--everywhere');
    expect(await run(...push, '--passages')).toContain('4 passages sent');
    const passage = { revision: expect.any(String), ...(isOpenSearch && { embedding: [0.5, 1] }) };
    expect(Object.values(await indexContent(engine, address(), 'own'))).toMatchObject(Array(4).fill(passage));
    if (!isOpenSearch) expect(await call('GET', 'indexes/own/settings/synonyms')).toEqual(synonyms);
    expect((await attempt(...push)).stderr).toContain('holds passages');
    await run(...push, '--reset');
    expect(Object.keys(await indexContent(engine, address(), 'own')).sort()).toEqual([`${id}_i1`, `${id}_i2`]);
  });
}
