// Sampling and learning from scripted answers, in a store in memory.
import { beforeAll, expect, it } from 'vitest';
import { assistDocument } from '#assist/reading/assist.ts';
import { openModelTeaching } from '#learning/store/from-model.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { addProfiles, currentProfiles, findProfile, removeProfile } from '#pipeline/stages/profiles/repository.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { agreeing, disputedMinutes, disputing } from '../assist/disputed.ts';
import { answerTo, decisionsOf, minutes, missed, pointerTo, settings, textOf } from '../assist/samples.ts';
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

async function send(store: Store, ids: readonly string[], answer = answerTo, model = settings.model) {
  const rebuilder = { rebuild: (id: string) => rebuild(store, id) };
  for (const id of ids)
    await assistDocument(id, {
      store,
      rebuilder,
      settings: { ...settings, model },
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
    { name: 'Little Marsh Parish Council', documents: 12, read: 3, applied: true },
  ]);
  // Only the model finds the one ballot.
  expect(first.templates[0]?.agreement).toBeCloseTo(0.97, 2);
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
  expect((await sample(store)).templates).toMatchObject([{ agreement: expect.closeTo(0.97, 2), applied: true }]);
  expect(JSON.stringify(await profilesOf(store))).not.toMatch(/zebul|evict/i);
  for (const record of await meetingsIn(store))
    expect(decisionsOf(record).filter((text) => text.includes(missed))).toHaveLength(2);
});

const plainYears = (count: number) =>
  Array.from({ length: count }, (_, i) => disputedMinutes.map((line) => line.replace('2031', `${2001 + i}`)));
const idsIn = async (store: Store) => (await meetingsIn(store)).map(({ id }) => id);

/** Agrees with the tagger, but for the meeting place. */
const placing = (place: string) => (text: string) => {
  const answer = agreeing(text);
  return {
    ...answer,
    meeting: { ...answer.meeting, body: pointerTo(text, 'Parish Council'), location: pointerTo(text, place) },
  };
};

it('keeps the disputes of an answer that the others do not bear out, although it learns from it', async () => {
  const store = await storeOf(plainYears(3));
  const [odd = '', ...others] = await idsIn(store);
  await send(store, [odd], disputing);
  await send(store, others, agreeing);
  const disputed = async () => (await meetingsIn(store)).find(({ id }) => id === odd)?.disputes;
  const before = await disputed();
  expect(before?.length).toBeGreaterThan(1);
  expect((await sample(store)).outdated).toHaveLength(3);
  expect(await disputed()).toEqual(before);
});

it('settles a dispute that the tagger has with every answer', async () => {
  const store = await storeOf(plainYears(3));
  await send(store, await idsIn(store), (text) => {
    const answer = agreeing(text);
    return { ...answer, meeting: { ...answer.meeting, startTime: null } };
  });
  const disputed = async () =>
    (await meetingsIn(store)).flatMap(({ disputes = [] }) => disputes.map(({ role }) => role));
  expect(await disputed()).toEqual(['startTime', 'startTime', 'startTime']);
  await sample(store);
  expect(await disputed()).toEqual([]);
});

it('withdraws its profile when new answers make it harmful', async () => {
  const store = await storeOf(plainYears(2));
  const ids = await idsIn(store);
  await send(store, ids, placing('Village Hall'));
  expect((await sample(store)).templates).toMatchObject([{ applied: true }]);
  await send(store, ids.slice(1), placing('nowhere'), 'other');
  expect(await sample(store)).toMatchObject({
    outdated: ids,
    templates: [{ applied: false, reason: 'the profile lowers the agreement' }],
  });
  expect((await meetingsIn(store)).map(({ extraction }) => extraction.profile)).toEqual([undefined, undefined]);
});

it('stops after the second round if more examples do not help', async () => {
  const store = await storeOf(plainYears(7));
  const places = ['Duck pond', 'Footpaths', 'quotation', 'matter', 'motion', 'Previous'];
  const { rounds, templates } = await sample(store, (ids) =>
    send(store, ids, (text) => placing(places.pop() ?? '')(text)),
  );
  expect(rounds.map(({ length }) => length)).toEqual([3, 3]);
  expect(templates[0]?.agreement).toBeLessThan(0.98);
  expect(await teaching(await copyOf(store)).plannedExamples()).toEqual([]);
});

it('follows one review against two answers', async () => {
  const store = await storeOf(years(4));
  const [reviewed = '', ...others] = await idsIn(store);
  await send(store, [reviewed]);
  await send(store, others.slice(1), (text) => ({
    ...answerTo(text),
    meeting: { ...answerTo(text).meeting, location: null },
  }));
  const rebuilder = { rebuild: (id: string) => rebuild(store, id) };
  await saveCorrection({ store, rebuilder }, reviewed, { author: 'Ada', edits: [{ op: 'review' }] });
  await sample(store, async () => undefined);
  expect(await unread(store)).toMatchObject([{ meeting: { location: 'Village Hall' }, extraction: { profile: {} } }]);
});

it('learns a decision of two passages that are far apart', async () => {
  const passages = ['That the gate be painted in May.', 'Approved.'];
  const between = ['!Finance', 'The cost is within the budget for the current year.', '!Decision'];
  const store = await storeOf(years(3, '!Recommendation', ...passages.toSpliced(1, 0, ...between)));
  await send(store, (await idsIn(store)).slice(1), (text) => {
    const answer = answerTo(text);
    answer.items[2]?.decisions.push({
      text: passages.flatMap((each) => pointerTo(text, each) ?? []),
      outcome: 'adopted',
    });
    return answer;
  });
  await sample(store, async () => undefined);
  expect((await unread(store)).flatMap(decisionsOf)).toContain(passages.join(' '));
});
