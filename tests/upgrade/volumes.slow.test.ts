// The frozen store of 0.5.0 (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { isCleared } from '#pipeline/public/clearance.ts';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { publicView } from '#pipeline/public/view.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { readText } from '#pipeline/store/records/repository.ts';
import { hashesBelow } from '../apps/command.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { cliFor, newFolder } from './frozen-store.ts';

const frozen = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.5.0', 'store');
const { store: folder, json, upgrade } = cliFor(newFolder());

async function meetingsOf(name: string) {
  const store = await openFolderStore(folder, { create: false });
  const own = (await meetingsIn(store)).filter(({ file }) => file.name === `${name}.pdf`);
  const meetings = await Array.fromAsync(own, async ({ ref, ...record }) => {
    const text = Buffer.from(await readText(store, record, ref.version)).toString();
    const view = publicView(record, text);
    const published = `${JSON.stringify(view.record)} ${publicDocumentOf(record, view, text)?.text}`;
    return { ...record, published, open: view.record?.items.flatMap(({ number }) => number ?? []) ?? [] };
  });
  const firstItem = ({ items }: (typeof meetings)[number]) => Number(items.find(({ number }) => number)?.number);
  return meetings.sort((a, b) => firstItem(a) - firstItem(b));
}

type Meeting = Awaited<ReturnType<typeof meetingsOf>>[number];
const rejected = ({ items }: Meeting) =>
  items.filter(({ decisions }) => decisions.some(({ outcome }) => outcome === 'rejected')).map(({ number }) => number);

beforeAll(() => fs.cpSync(frozen, folder, { recursive: true }));

it('serves a store of 0.5.0 with its masks and its clearance', async () => {
  const [whole] = await meetingsOf('corrected');
  expect(whole).toMatchObject({ open: ['1', '2', '3', '5', '6'], review: { clearance: 'cleared' } });
  expect(whole?.published).not.toMatch(/Garland|state of the well/u);
  expect(await json('verify')).toMatchObject({ faults: [] });
});

describe('once its volumes are split', () => {
  beforeAll(async () => {
    expect(await upgrade('0.5.0')).toMatchObject({
      read: 4,
      failed: 0,
    });
  }, 300_000);

  it('each change of a correction is in its meeting, as are masks and the clearance', async () => {
    const meetings = await meetingsOf('corrected');
    expect(meetings.map(({ meeting }) => meeting.date)).toEqual(['1897-04-06', '1897-05-07', '1897-06-08']);
    expect(meetings.map(rejected)).toEqual([['1'], [], ['5']]);
    expect(meetings.map(({ open }) => open)).toEqual([['1', '2'], ['3'], ['5', '6']]);
    for (const { review, published } of meetings) {
      expect(review).toMatchObject({ unanchored: [], clearance: 'cleared' });
      expect(published).not.toMatch(/Garland|state of the well|of the lamp/u);
    }
  });

  it("a reviewer's boundary replaces the one detected beside it, and a review holds in both parts", async () => {
    const meetings = await meetingsOf('reviewed');
    expect(meetings.map(rejected)).toEqual([[], ['3'], []]);
    expect(meetings.map(({ open }) => open)).toEqual([['1', '2'], ['3'], ['5', '6']]);
    expect(meetings.map(({ review }) => review?.status)).toEqual(['reviewed', 'corrected', undefined]);
    expect(meetings.map(isCleared)).toEqual([true, true, false]);
    expect(meetings.flatMap(({ review }) => review?.unanchored ?? [])).toEqual([]);
    expect(meetings[1]).toMatchObject({ meeting: { date: '1897-05-07' } });
    expect(meetings[1]?.issues.map(({ code }) => code)).toContain('REVIEW_OUTDATED');
  });

  it('a removed boundary stays removed', async () => expect(await meetingsOf('joined')).toHaveLength(1));

  it('what a marking in the first meeting closed stays closed until that is undone', async () => {
    const meetings = await meetingsOf('confidential');
    expect(meetings.map(({ open }) => open)).toEqual([[], [], []]);
    expect(meetings.map(({ published }) => published).join()).not.toMatch(/Coldwater|schoolroom|Repair|Thorngate/u);
    const id = meetings[0]?.id ?? '';
    expect(await readInputs(await openFolderStore(folder, { create: false }), id)).toHaveLength(1);
    await json('corrections', 'undo', id);
    expect((await meetingsOf('confidential')).map(({ open }) => open)).toEqual([[], ['3', '4'], ['5', '6']]);
  });

  it('no stored object has changed', async () => {
    expect(await json('verify')).toMatchObject({ faults: [] });
    expect(hashesBelow(folder)).toMatchObject(hashesBelow(frozen));
  });
});
