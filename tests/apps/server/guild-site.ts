// A server with four meetings of a guild, and its routes for correcting and teaching. One test file uses it at a time.
import { hash } from 'node:crypto';
import { expect, vi } from 'vitest';
import { compareRecord } from '#evaluation/comparison.ts';
import { overall } from '#evaluation/tally.ts';
import { correctionState, type Edit } from '#schemas/edits/correction.ts';
import { learningJob } from '#schemas/learning/teaching.ts';
import { guildMinutes } from '#tests/learning/guild-minutes.ts';
import { guildEdits, guildPdf } from '#tests/pipeline/corrections/guild.ts';
import { form, openSite, type Site } from './site.ts';

export let site: Site;
export let guild: string[];
export const patiently = { timeout: 200_000, interval: 300 };

export const get = (url: string) => site.ask(url, { key: site.key('review') });
export const post = (url: string, body: object = {}) =>
  site.ask(url, { key: site.key('review'), method: 'POST', body });
export const urlOf = (id = '') => `/v1/documents/${id}/corrections`;
export const stateOf = async (id?: string) => correctionState.parse((await get(urlOf(id))).json());

export async function upload(pdf: Uint8Array) {
  await site.ask('/v1/documents', {
    key: site.key('write'),
    method: 'POST',
    body: form({ 'minutes.pdf': new Uint8Array(pdf) }),
  });
  const id = hash('sha256', pdf);
  await vi.waitUntil(async () => (await get(urlOf(id))).status === 200, patiently);
  return id;
}

export async function correct(id: string | undefined, ...edits: Edit[]) {
  const answer = await post(urlOf(id), { revision: (await stateOf(id)).revision, edits });
  expect(answer.status, answer.bytes.toString()).toBe(200);
  return correctionState.parse(answer.json());
}

export async function runJob(url: string, body?: object) {
  const { id } = learningJob.parse((await post(url, body)).json());
  const read = async () => learningJob.parse((await get(`/v1/learning/${id}`)).json());
  await expect.poll(async () => (await read()).state, patiently).toMatch(/ready|applied|rolled|failed/);
  return read();
}

export const scoreOf = async (meeting: number) =>
  overall(compareRecord(guildMinutes(meeting).gold, (await stateOf(guild[meeting])).record).tallies) ?? 0;

/** Corrects the first two meetings until they are right, and marks them as reviewed. */
export async function reviewTwoMeetings() {
  for (const meeting of [0, 1]) {
    await correct(guild[meeting], ...guildEdits(meeting, (await stateOf(guild[meeting])).record));
    await correct(guild[meeting], { op: 'review' });
    expect(await scoreOf(meeting)).toBe(1);
  }
}

/** For `beforeAll`. */
export async function openGuildSite() {
  site = await openSite({ redis: null });
  guild = await Promise.all([0, 1, 2, 3].map(async (meeting) => upload(await guildPdf(meeting))));
}
