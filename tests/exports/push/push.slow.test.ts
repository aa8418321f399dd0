import * as fc from 'fast-check';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { appendEdit, digestOf, documentAnchor } from '#catalogue/links/edits/repository.ts';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { followChanges } from '#exports/push/follow.ts';
import { pushChanges } from '#exports/push/push.ts';
import type { SearchIndex } from '#exports/push/search-index.ts';
import type { SearchDocument } from '#exports/search/item-document.ts';
import { markApplied, putArchiveMask } from '#pipeline/store/edits/archive-masks.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { fileOf, importFile } from '#tests/pipeline/volumes/samples.ts';
import { withBoundary } from '#tests/protected.ts';
import { newCatalogue, removeFolders } from '../exporting.ts';
import { idOf, inventedRecord, item, keep, storeOf, version } from '../invented.ts';

afterAll(removeFolders);

/** A record whose items are open or closed. */
function recordOf(name: string, open: readonly boolean[], title = 'Roads') {
  const items = open.map((isOpen, index) => item(`i${index + 1}`, title, { public: isOpen }));
  return inventedRecord(name, { language: 'da', items, issues: [], attendanceChanges: [] });
}

/** An index in memory that fails after `writesLeft` writes. */
async function setUp(...records: ReturnType<typeof recordOf>[]) {
  const engine = { titles: new Map<string, string>(), state: {}, writesLeft: Number.POSITIVE_INFINITY };
  const write = () => {
    if (engine.writesLeft-- <= 0) throw new Error('killed');
  };
  const index: SearchIndex = {
    name: 'test',
    open: async () => ({ identity: 'one', state: engine.state }),
    count: async () => engine.titles.size,
    configure: async () => write(),
    drop: async () => engine.titles.clear(),
    encode: (document) => JSON.stringify(document),
    async send({ upserts, deletions }) {
      write();
      for (const { id, title } of upserts.map((line) => JSON.parse(line))) engine.titles.set(id, title);
      for (const id of deletions) engine.titles.delete(id);
      return async () => [];
    },
    async saveState(state) {
      write();
      engine.state = state;
    },
  };
  const store = await storeOf(records);
  return {
    engine,
    store,
    order: {
      ...withBoundary(store),
      catalogue: newCatalogue(),
      index,
      feed: openChangeFeed(store),
      onlyPublic: true,
      batchBytes: 1,
    },
  };
}

describe('push', () => {
  it('sends no decision of a document that the catalogue takes for a paper', async () => {
    const { store, order } = await setUp();
    const lines = ['!Board meeting on 12 March 2024', '!1. Roof', 'The Board approves spending £7,800 on a new roof.'];
    await importFile(store, fileOf('Roof report.pdf', [lines]));
    await importFile(store, fileOf('March.pdf', [lines.with(2, 'The Board approves spending £900 on the old roof.')]));
    const sent: SearchDocument[] = [];
    const encode = (document: SearchDocument) => JSON.stringify(sent[sent.push(document) - 1]);
    await pushChanges({ ...order, onlyPublic: false, index: { ...order.index, encode } });
    const kinds = sent.map((document) => [JSON.stringify(document).includes('7,800'), document.outcomes.length]);
    expect(kinds.toSorted()).toEqual([
      [false, 1],
      [true, 0],
    ]);
  });

  it('converges after any sequence of changes, erasures and interruptions', async () => {
    const step = fc.record({
      name: fc.constantFrom('a', 'b'),
      open: fc.option(fc.array(fc.boolean(), { maxLength: 4 })),
      writes: fc.nat(6),
    });
    const converges = fc.property(fc.array(step, { maxLength: 8 }), async (steps) => {
      const { engine, store, order } = await setUp();
      const expected = new Map<string, [string, string][]>();
      for (const [number, { name, open, writes }] of steps.entries()) {
        for await (const { key } of store.list(`records/${idOf(name)}/`)) await store.delete(key);
        if (open) await keep(store, recordOf(name, open, `v${number}`), `0.0.${number}-test`);
        expected.set(
          name,
          (open ?? []).flatMap((isOpen, at): [string, string][] =>
            isOpen ? [[`${idOf(name)}_i${at + 1}`, `v${number}`]] : [],
          ),
        );
        engine.writesLeft = writes;
        await pushChanges(order).catch((error) => expect(error.message).toBe('killed'));
      }
      engine.writesLeft = Number.POSITIVE_INFINITY;
      await pushChanges(order);
      expect(engine.titles).toEqual(new Map([...expected.values()].flat()));
    });
    await fc.assert(converges, { seed: 1, numRuns: 50 });
  });

  it('counts each document once in its progress', async () => {
    const { store, order } = await setUp(recordOf('a', [true]));
    await order.feed.head();
    await keep(store, recordOf('a', [true, true]), '0.0.1-later');
    const add = vi.fn();
    const startProgress = vi.fn(() => ({ add, end: () => undefined }));
    await pushChanges({ ...order, startProgress });
    expect([startProgress.mock.calls, add.mock.calls.length]).toEqual([[[1]], 1]);
  });

  it.each([0, 1, 2, 3])('repairs a rename that was undone after %i writes of its push', async (writes) => {
    const { engine, store, order } = await setUp(recordOf('a', [true]), recordOf('b', [true]));
    const encode = (one: SearchDocument) => JSON.stringify({ id: one.id, title: one.bodyName });
    const named = { ...order, onlyPublic: false, index: { ...order.index, encode } };
    await pushChanges(named);
    const before = new Map(engine.titles);
    const body = {
      id: digestOf('body'),
      documents: ['a', 'b'].map((name) => documentAnchor(idOf(name))),
      spellings: [],
    };
    await appendEdit(store, { subject: 'body', action: 'rename', targets: [body], name: 'Harbour Board' });
    engine.writesLeft = writes;
    await expect(pushChanges(named)).rejects.toThrow('killed');
    await appendEdit(store, { subject: 'body', action: 'undo', targets: [] });
    engine.writesLeft = 99;
    await pushChanges(named);
    expect(engine.titles).toEqual(before);
    await keep(store, recordOf('c', [true]));
    await pushChanges(named);
    expect(await Array.fromAsync(store.list('changes/indexes/'))).toHaveLength(1);
  });

  it('resumes after the last confirmed document', async () => {
    const { engine, order } = await setUp(...['a', 'b', 'c'].map((name) => recordOf(name, [true])));
    engine.writesLeft = 5;
    await expect(pushChanges(order)).rejects.toThrow('killed');
    engine.writesLeft = 99;
    expect((await pushChanges(order)).documents).toBe(2);
  });

  it('never sends an item that was closed later, and survives the loss of an identical older version', async () => {
    const { store, order } = await setUp(recordOf('a', [true, true]), recordOf('b', [true]));
    await order.feed.head();
    for (const record of [recordOf('a', [true, false]), recordOf('b', [true])])
      await keep(store, record, '0.0.1-later');
    await store.delete(keys.record(idOf('b'), version));
    expect(await pushChanges(order)).toMatchObject({ upserted: 2, deleted: 1 });
  });

  it('reports a damaged record, sends the others, and sends it once it is repaired', async () => {
    const records = ['a', 'b', 'c'].map((name) => recordOf(name, [true]));
    const { engine, store, order } = await setUp(...records);
    const get = async (key: string) => (key.includes(idOf('b')) ? Buffer.from('{') : store.get(key));
    const summary = await pushChanges({ ...order, ...withBoundary({ ...store, get }) });
    expect(summary).toMatchObject({ upserted: 2, lacking: [{ id: idOf('b'), reason: 'damaged' }] });
    await pushChanges(order);
    expect(engine.titles.size).toBe(3);
  });

  it('makes a full index public, but not the reverse', async () => {
    const { engine, order } = await setUp(recordOf('a', [true, false]));
    await pushChanges({ ...order, onlyPublic: false });
    await pushChanges(order);
    await expect(pushChanges({ ...order, onlyPublic: false })).rejects.toThrow(/is public/);
    expect(engine.titles.size).toBe(1);
  });

  it('counts uncleared documents, deletes them with --cleared, and then refuses to add them', async () => {
    const review = { status: 'reviewed' as const, unanchored: [], openedItems: [], closedText: [], closedNames: [] };
    const { engine, store, order } = await setUp(recordOf('a', [true, true]), { ...recordOf('b', [true]), review });
    expect(await pushChanges(order)).toMatchObject({ upserted: 3, uncleared: 1, onlyCleared: false });
    const cleared = { ...order, onlyCleared: true };
    await pushChanges(cleared);
    expect([...engine.titles.keys()]).toEqual([`${idOf('b')}_i1`]);
    await keep(store, { ...recordOf('a', [true, true]), review }, '0.0.1-later');
    await keep(store, { ...recordOf('b', [true]), review: { ...review, clearance: 'lapsed' } }, '0.0.1-later');
    await pushChanges(cleared);
    expect([...engine.titles.keys()]).toEqual([`${idOf('a')}_i1`, `${idOf('a')}_i2`]);
    await expect(pushChanges(order)).rejects.toThrow(/without --cleared/);
  });

  it('sends nothing public until an archive mask has reached every document', async () => {
    const { engine, store, order } = await setUp(recordOf('a', [true]));
    const mask = await putArchiveMask(store, 'Anna Holm', 'Edith');
    await expect(pushChanges(order)).rejects.toThrow(/masks apply/);
    expect(engine.titles.size).toBe(0);
    await markApplied(store, mask);
    expect(await pushChanges(order)).toMatchObject({ upserted: 1 });
  });

  it('keeps following while an archive mask is being added', async () => {
    const { store, order } = await setUp(recordOf('a', [true]));
    const stop = new AbortController();
    let waitsFor = '';
    const following = followChanges(
      { ...order, signal: stop.signal },
      {
        intervalMilliseconds: 1,
        onPush: () => void putArchiveMask(store, 'Anna Holm', 'Edith'),
        onRetry(message) {
          waitsFor = message;
          stop.abort();
        },
      },
    );
    await expect(following).rejects.toMatchObject({ name: 'AbortError' });
    expect(waitsFor).toContain('masks apply');
  });

  it('resends everything after an upgrade, and refuses another store or a newer state', async () => {
    const { engine, order } = await setUp(recordOf('a', [true]));
    await pushChanges(order);
    engine.state = { ...engine.state, version: 'older' };
    expect((await pushChanges(order)).upserted).toBe(1);
    await expect(pushChanges({ ...(await setUp()).order, index: order.index })).rejects.toThrow(/another store/);
    engine.state = { format: 3 };
    await expect(pushChanges(order)).rejects.toMatchObject({ code: 'upgrade_required' });
  });

  it('follows through an outage of the store', async () => {
    const { store, order } = await setUp();
    const stop = new AbortController();
    const events: unknown[] = [];
    const head = async () => {
      if (events.length !== 1) return order.feed.head();
      await keep(store, recordOf('a', [true]));
      throw new MinutebookError('store_unavailable', 'down');
    };
    const following = followChanges(
      { ...order, feed: { ...order.feed, head }, signal: stop.signal },
      {
        intervalMilliseconds: 1,
        onRetry: (message) => events.push(message),
        onPush: ({ upserted }) => events.push(upserted) === 3 && stop.abort(),
      },
    );
    await expect(following).rejects.toThrow(/abort/);
    expect(events).toEqual([0, 'down', 1]);
  });
});
