// Teaching through the HTTP API, with real workers. The tests build on each other.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { reviewQueue } from '#schemas/learning/teaching.ts';
import {
  correct,
  get,
  guild,
  openGuildSite,
  patiently,
  post,
  reviewTwoMeetings,
  runJob,
  scoreOf,
  site,
  stateOf,
} from './guild-site.ts';

beforeAll(openGuildSite);
afterAll(() => site.close());

it('improves two documents by learning from two corrected ones, and rolls that back', async () => {
  expect(await runJob('/v1/learning', { document: guild[0] })).toMatchObject({
    state: 'failed',
    error: expect.stringContaining('reviewed'),
  });
  await reviewTwoMeetings();
  const gold = (await get(`/v1/documents/${guild[0]}/gold`)).json();
  const before = await stateOf(guild[2]);
  const queue = async () => reviewQueue.parse((await get('/v1/review-queue')).json()).templates;
  await expect.poll(queue, patiently).toMatchObject([{ size: 4, reviewed: 2, next: { length: 2 }, profile: null }]);

  const { id, preview } = await runJob('/v1/learning', { document: guild[0] });
  expect(preview).toMatchObject({ name: 'Saltmere Quayfolk, Wardmote', examples: 2, affected: 2 });
  expect(preview?.documents[0]?.added.filter(({ role }) => role === 'decision')).toHaveLength(5);
  for (const meeting of [2, 3]) expect(await scoreOf(meeting)).toBeLessThan(0.5);

  expect(await runJob(`/v1/learning/${id}/apply`)).toMatchObject({
    state: 'applied',
    progress: { done: 4, total: 4 },
    failures: [],
  });
  for (const meeting of [2, 3]) expect(await scoreOf(meeting)).toBeGreaterThan(0.85);
  expect(goldOf((await stateOf(guild[0])).record)).toEqual(gold);

  expect(await runJob(`/v1/profiles/${preview?.hash}/rollback`)).toMatchObject({ state: 'rolled-back' });
  expect(await stateOf(guild[2])).toEqual(before);
  expect((await post(`/v1/profiles/${preview?.hash}/rollback`)).status).toBe(409);
});

it('says what it learned, leaves documents out until told otherwise, and lists no unchanged document', async () => {
  const learn = (leaveOut?: unknown[]) => runJob('/v1/learning', { document: guild[0], leaveOut });
  const before = await stateOf(guild[3]);
  expect(await learn(guild.slice(0, 2))).toMatchObject({ error: expect.stringContaining('Keep at least one') });
  expect((await learn([guild[1]])).preview).toMatchObject({ examples: 1, learnedFrom: [{ id: guild[0] }] });

  const { id, preview } = await learn([guild[3]]);
  expect(preview).toMatchObject({ affected: 1, documents: [{ id: guild[2] }], leftOut: [{ id: guild[3] }] });
  expect(preview?.lessons).toContainEqual({ list: 'bodies', meaning: null, phrases: ['Wardmote'] });
  // The tagger alone may find a part of a decision.
  const { added = 0, changed = 0, removed } = preview?.effects.find(({ role }) => role === 'decision') ?? {};
  expect([added + changed, removed]).toEqual([5, 0]);
  await runJob(`/v1/learning/${id}/apply`);
  expect(await scoreOf(2)).toBeGreaterThan(0.85);
  await correct(guild[3], { op: 'set', fact: 'location', values: { value: 'Loft' } });
  expect((await correct(guild[3], { op: 'undo' })).record.items).toEqual(before.record.items);

  expect((await learn()).preview).toMatchObject({ hash: preview?.hash, lessons: [], documents: [], unchanged: 1 });
  expect((await learn([])).preview).toMatchObject({ documents: [{ id: guild[3] }], unchanged: 1, leftOut: [] });
  await runJob(`/v1/profiles/${preview?.hash}/rollback`);
});
