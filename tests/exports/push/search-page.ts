// What a search team needs for its page. engines.integration.test.ts runs this for each engine.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Engine } from '#exports/push/engines.ts';
import type { SearchDocument } from '#exports/search/item-document.ts';
import { topic } from '#schemas/topic.ts';
import { callEngine, indexContent, searchEnvironment } from '#tests/servers/search.ts';
import { openArchive } from '../../../index.ts';
import { emptyFolder } from '../exporting.ts';

const minutes = `Eldermoor Parish Council
Minutes of the meeting held on 6 February 2024

Present: Nora Pell (Chair), Ivo Brandreth, Sunita Oakes

1. Fence

RESOLVED: that £1,450 be paid to Kestrel Fencing Ltd for the fence.

2. Pavilion

RESOLVED: that the visitors be heard first.

RESOLVED: that the pavilion be sold.

3. Hedge

RESOLVED: that £200 be paid to Hester Quill for cutting the hedge.
`;
const siteUrl = 'https://example.org/minutes/';

export function searchPageTests(engine: Engine, url: () => string): void {
  it('filters on payees, sums, topics and the outcome of one kind, and links to the website', async () => {
    const [store, folder, site] = [emptyFolder(), emptyFolder(), emptyFolder()];
    fs.writeFileSync(path.join(folder, 'minutes.txt'), minutes);
    vi.stubEnv('MINUTEBOOK_MEILISEARCH_KEY', searchEnvironment.MINUTEBOOK_MEILISEARCH_KEY);
    const archive = await openArchive(store).finally(vi.unstubAllEnvs);
    onTestFinished(archive.close);
    await archive.import(folder, { textFiles: true, jobs: 1, alreadyPublic: true });
    const id = String((await archive.query('SELECT id FROM documents'))[0]?.id);
    const paid = (value: number, payee: string) => [{ value, currency: 'GBP', kind: 'expenditure' as const, payee }];
    await archive.correct(id, [
      { op: 'set', fact: 'i1.d1', values: { topic: topic.options[0], amounts: paid(1450, 'Kestrel Fencing Ltd') } },
      { op: 'set', fact: 'i2.d1', values: { kind: 'procedure', outcome: 'adopted' } },
      { op: 'set', fact: 'i2.d2', values: { kind: 'business', outcome: 'rejected' } },
      { op: 'set', fact: 'i3.d1', values: { amounts: paid(200, 'Hester Quill') } },
    ]);
    const push = () => archive.push({ to: engine, url: url(), index: 'page', siteUrl: siteUrl.slice(0, -1) });
    const found = async (opensearch: string, meilisearch: string): Promise<string[]> => {
      const [at, query] = [url(), encodeURIComponent({ opensearch, meilisearch }[engine])];
      const hits: SearchDocument[] =
        engine === 'opensearch'
          ? (await callEngine('GET', `${at}/page/_search?q=${query}`)).hits.hits.map(
              (hit: { _source: object }) => hit._source,
            )
          : (await callEngine('GET', `${at}/indexes/page/search?filter=${query}`)).hits;
      return hits.map(({ item }) => item).sort();
    };
    await push();
    expect(await found('kindOutcomes:business.adopted', 'kindOutcomes = business.adopted')).toEqual(['i1', 'i3']);
    expect(await found('payees.raw:"Hester Quill"', 'payees = "Hester Quill"')).toEqual(['i3']);
    expect(await found('sums:>1000 AND expenditure:1450', 'sums > 1000 AND expenditure = 1450')).toEqual(['i1']);
    expect(await found('attendees:"Ivo Brandreth"', 'attendees = "Ivo Brandreth"')).toEqual(['i1', 'i2', 'i3']);
    const adopted = `${topic.options[0]}.adopted`;
    expect(await found(`topicOutcomes:"${adopted}"`, `topicOutcomes = "${adopted}"`)).toEqual(['i1']);

    await archive.publish(path.join(site, 'site'));
    const onSite = (link = '') =>
      fs.readFileSync(path.join(site, 'site', link.slice(siteUrl.length).split('#')[0] ?? ''), 'utf8');
    for (const { itemUrl, pageUrl, number } of Object.values(
      await indexContent(engine, url(), 'page'),
    ) as SearchDocument[]) {
      expect(itemUrl).toBe(`${siteUrl}meetings/${id.slice(0, 16)}.html#item-${number}`);
      expect(onSite(itemUrl)).toContain(`id="item-${number}"`);
      expect(onSite(itemUrl)).toContain(`href="../${pageUrl?.slice(siteUrl.length)}"`);
    }

    await archive.addMask('Hester Quill');
    await push();
    const content = JSON.stringify(await indexContent(engine, url(), 'page'));
    expect(content).toContain('"payees":["Kestrel Fencing Ltd"]');
    expect(content).not.toMatch(/hester|quill/i);
  });
}
