// Sampling and learning from scripted answers, in a store in memory.
import { beforeAll, expect, it } from 'vitest';
import { assistDocument } from '../../pipeline/model/assist.ts';
import { addProfiles, currentProfiles, findProfile, removeProfile } from '../../pipeline/profiles/repository.ts';
import { documentState } from '../../pipeline/records/repository.ts';
import { openMemoryStore } from '../../pipeline/store/memory.ts';
import type { Store } from '../../pipeline/store/store.ts';
import { openModelTeaching } from '../../teaching/store/from-model.ts';
import { answerTo, decisionsOf, minutes, missed, settings, textOf } from '../pipeline/model/samples.ts';
import { club, trust } from '../pipeline/profiles/samples.ts';
import { fileOf, importFile, keysIn, meetingsIn, runFile } from '../pipeline/volumes/samples.ts';

const files = new Map<string, ReturnType<typeof fileOf>>();
const teaching = (store: Store, ids?: string[]) =>
  openModelTeaching(store, ids ? new Set(ids) : null, new AbortController().signal);
const years = (count: number, ...more: string[]) => Array.from({ length: count }, (_, i) => minutes(2001 + i, ...more));
const profilesOf = async (store: Store) => (await currentProfiles(store)).profiles;

async function add(store: Store, ...meetings: string[][]) {
  const file = fileOf('marsh.pdf', meetings);
  files.set(file.id, file);
  await importFile(store, file);
  return file.id;
}

async function storeOf(meetings: string[][]) {
  const store = openMemoryStore();
  for (const lines of meetings) await add(store, lines);
  return store;
}

/** Like another process, a copy shares no cache with the original. */
async function copyOf(store: Store) {
  const copy = openMemoryStore();
  for (const key of await keysIn(store)) await copy.putIfAbsent(key, (await store.get(key)) ?? new Uint8Array());
  return copy;
}

async function rebuild(store: Store, id: string) {
  const file = files.get((await documentState(store, id)).fileId);
  if (!(await importFile(store, file))) await runFile(store, file, { changedOnly: true });
}

async function send(store: Store, ids: readonly string[], answer = answerTo) {
  const rebuilder = { rebuild: (id: string) => rebuild(store, id) };
  for (const id of ids)
    await assistDocument(id, {
      store,
      rebuilder,
      settings,
      send: async (request) => ({ answer: answer(textOf(request)) }),
    });
}

async function sample(store: Store, read = (ids: string[]) => send(store, ids)) {
  const own = teaching(store);
  const planned = await own.plannedExamples();
  const rounds: string[][] = [];
  for (let next = await own.examplesToRead(); next.length > 0; next = await own.examplesToRead()) {
    rounds.push(next);
    await read(next);
  }
  const result = await own.learn();
  for (const id of result.outdated) await rebuild(store, id);
  return { planned, rounds, ...result };
}

let imported: Store;
let taught: Store;
let first: Awaited<ReturnType<typeof sample>>;
const unread = async (store: Store) => (await meetingsIn(store)).filter(({ extraction }) => !extraction.model);

beforeAll(async () => {
  imported = await storeOf(years(12));
  taught = await copyOf(imported);
  first = await sample(taught);
}, 120_000);

it('stops reading when the agreement cannot rise, and the profile reads the rest', async () => {
  expect(first.rounds.map(({ length }) => length)).toEqual([3]);
  expect(first.planned).toHaveLength(10);
  expect(first.planned).toEqual(expect.arrayContaining(first.rounds.flat()));
  expect(first.templates).toMatchObject([
    { name: 'Little Marsh Parish Council', documents: 12, read: 3, agreement: 1, applied: true },
  ]);
  expect(first.templates[0]?.agreementBefore).toBeLessThan(0.9);
  expect((await unread(taught)).filter((record) => decisionsOf(record).includes(missed))).toHaveLength(9);
});

it('neither sends nor learns again for a later import in another process', async () => {
  const store = await copyOf(taught);
  await add(store, minutes(2020));
  const read: string[] = [];
  const again = await sample({ ...store, get: (key) => store.get(key).finally(() => read.push(key)) });
  expect(again).toEqual({
    planned: [],
    rounds: [],
    profiles: [],
    outdated: [],
    templates: [{ ...first.templates[0], documents: 13 }],
  });
  expect(read.filter((key) => key.startsWith('pages/'))).toEqual([]);
});

it('ends after the planned documents if none gets an answer', async () => {
  const { planned, rounds, templates } = await sample(imported, async () => undefined);
  expect(rounds.flat().sort()).toEqual(planned.toSorted());
  expect(templates).toMatchObject([{ read: 0, agreement: null, applied: false }]);
});

it('sends only the given documents, and counts the answers to others', async () => {
  const store = await copyOf(imported);
  await send(store, first.planned.slice(0, 2));
  const allowed = first.planned.slice(5, 8);
  expect(await teaching(store, allowed).examplesToRead()).toEqual([expect.toBeOneOf(allowed)]);
});

it('reads all of a small template', async () => {
  const store = await storeOf([...years(2), trust(2020)]);
  expect(await teaching(store).examplesToRead()).toHaveLength(3);
});

it('takes the meetings of a volume for one template', async () => {
  const store = openMemoryStore();
  await add(store, minutes(2020), club(2021), club(2022));
  expect((await teaching(store).learn()).templates).toMatchObject([{ documents: 3 }]);
});

it('improves its profile once when concurrent callers see another answer', async () => {
  const store = await copyOf(taught);
  await send(store, first.planned.slice(-1));
  const results = await Promise.all([teaching(store).learn(), teaching({ ...store }).learn()]);
  expect(results.flatMap(({ profiles }) => profiles)).toEqual([{ ...first.profiles[0], examples: 4 }]);
  expect(await currentProfiles(store)).toMatchObject({ revision: 2, profiles: { length: 1 } });
  expect((await teaching(store).learn()).outdated).toHaveLength(12);
});

it('keeps a profile that a person has edited', async () => {
  const store = await copyOf(taught);
  const edited = (await profilesOf(store)).map((profile) => ({ ...profile, notHeadings: ['Please note'] }));
  await addProfiles(store, edited);
  await send(store, first.planned.slice(-1));
  expect((await teaching(store).learn()).templates).toMatchObject([
    { applied: false, reason: expect.stringContaining('already has') },
  ]);
  expect(await profilesOf(store)).toEqual(edited);
});

it('does not bring back a profile that a person has removed', async () => {
  const store = await copyOf(taught);
  await removeProfile(store, await findProfile(store, 'Little Marsh Parish Council'));
  expect((await teaching(store).learn()).templates).toMatchObject([
    { applied: false, reason: 'its profile was removed' },
  ]);
  expect(await profilesOf(store)).toEqual([]);
});

it('learns nothing from withheld text, and reads it with the profile', async () => {
  const closed = [
    '!4. Lease (confidential)',
    'The press and public were excluded.',
    `The clerk had two quotations. ${missed}`,
    'RESOLVED that Zebulon be evicted.',
  ];
  const store = await storeOf(years(2, ...closed));
  expect((await sample(store)).templates).toMatchObject([{ agreement: 1, applied: true }]);
  expect(JSON.stringify(await profilesOf(store))).not.toMatch(/zebul|evict/i);
  for (const record of await meetingsIn(store))
    expect(decisionsOf(record).filter((text) => text.includes(missed))).toHaveLength(2);
});
