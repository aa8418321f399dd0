// F1 floors on the documents of the labelled sets that have a text layer. Each is about two points under today's score.
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { alignGold, assembleAligned } from '#evaluation/alignment/align.ts';
import { compareRecord } from '#evaluation/comparison.ts';
import { type GoldDocument, readGold } from '#evaluation/gold-set.ts';
import { isHeldOut } from '#evaluation/held-out.ts';
import { openPageReader, type PageReader } from '#evaluation/read-pages.ts';
import { evaluate } from '#evaluation/report.ts';
import { overall, sum, type Tallies } from '#evaluation/tally.ts';
import { evaluateVolumes, rangesOf } from '#evaluation/volumes.ts';
import { selectProfile } from '#extractors/annotators/profile/template/selection.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { sliceDocument } from '#extractors/meetings/slice.ts';
import { learnSeries, type Series, seriesOf } from '#learning/series.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { shared, whereShared } from '../shared.ts';

describe.skipIf(!whereShared(path.join(shared, 'series')))('labelled sets (skipped without the real minutes)', () => {
  let reader: PageReader;
  let series: GoldDocument[];
  const cache = new Map<string, ReadDocument>();
  const profiles = new Map<string, Profile | null>();

  async function pagesOf({ pdf }: GoldDocument) {
    const pages = cache.get(pdf) ?? (await reader.read(pdf));
    cache.set(pdf, pages);
    return pages;
  }

  async function profileOf(own: Series) {
    const profile = profiles.get(own.folder) ?? (await learnSeries(own, pagesOf));
    profiles.set(own.folder, profile);
    return profile;
  }

  /** Other tests cover OCR, which would take most of the time. */
  async function withText(set: string): Promise<GoldDocument[]> {
    const golds = await readGold(path.join(shared, set));
    const read = await Promise.all(golds.map(pagesOf));
    return golds.filter((_, i) => read[i]?.pages[0]?.textSource === 'text-layer');
  }

  const score = async (golds: readonly GoldDocument[]) =>
    (await evaluate(golds, async (document) => (await extractPages(await pagesOf(document))).record)).overall;

  beforeAll(async () => {
    reader = await openPageReader({ ...defaultConfiguration, ocr: 'never' }, 2);
    series = await withText('series');
  });
  afterAll(() => reader.close());

  it('the validation set', async () => {
    const golds = await withText('validation');
    expect(await score([...golds, ...series.filter(({ folder }) => isHeldOut(folder))])).toBeGreaterThan(0.68);
  });

  it.each([
    ['corpus/dev', 0.85],
    ['municipal', 0.934],
  ])('the regression set %s', async (set, floor) => {
    expect(await score(await withText(set))).toBeGreaterThan(floor);
  });

  it.each(['series', 'corpus/dev', 'municipal'])('no single meeting of %s is split', async (set) => {
    for (const document of await withText(set)) {
      if (/\btwo meetings\b/iu.test(document.gold.doubts ?? '')) continue;
      expect(findBoundaries(layOut(await pagesOf(document))), document.name).toEqual([]);
    }
  });

  it("each organisation's series joined into one volume", async () => {
    const { joins, found, extra, separate, joined } = await evaluateVolumes(series, pagesOf);
    expect(found / (joins + extra)).toBeGreaterThan(0.95);
    expect(joined).toBeGreaterThan((separate ?? 1) - 0.02);
  });

  it('a volume of eight meetings gives each its own date', async () => {
    const volume = await reader.read(path.join(shared, 'cases/archive/volume.pdf'));
    const slices = rangesOf(findBoundaries(layOut(volume))).map((range) => sliceDocument(volume, range));
    const dates = await Promise.all(slices.map(async (slice) => (await extractPages(slice)).record.meeting.date));
    expect(dates).toEqual([1, 2, 3, 4, 5, 6, 8, 9].map((month) => `2022-0${month}-12`));
  });

  it('later minutes after two examples', async () => {
    const all: Tallies[] = [];
    const heldOut: Tallies[] = [];
    for (const own of seriesOf(series, 2)) {
      const profile = await profileOf(own);
      const offer = { profiles: profile ? [profile] : [], force: false };
      for (const document of own.later) {
        const { record } = await extractPages(await pagesOf(document), undefined, undefined, offer);
        const { tallies } = compareRecord(document.gold, record);
        all.push(tallies);
        if (isHeldOut(own.folder)) heldOut.push(tallies);
      }
    }
    expect(overall(sum(all))).toBeGreaterThan(0.87);
    expect(overall(sum(heldOut))).toBeGreaterThan(0.8);
  });

  it('gold annotations through the assembler', async () => {
    const tallies: Tallies[] = [];
    for (const document of series) {
      const pages = await pagesOf(document);
      const facts = assembleAligned(alignGold(document.gold, await extractRuleFacts(pages)));
      tallies.push(compareRecord(document.gold, facts).tallies);
    }
    expect(overall(sum(tallies))).toBeGreaterThan(0.97);
  });

  it("no profile is selected for another organisation's minutes", async () => {
    const layouts = [];
    for (const document of series) layouts.push({ ...document, layout: layOut(await pagesOf(document)) });
    for (const own of seriesOf(series, 2)) {
      const profile = await profileOf(own);
      const matched = layouts.filter(({ layout }) => profile && selectProfile(layout, [profile]));
      expect(new Set(matched.map(({ folder }) => folder))).toEqual(new Set([own.folder]));
    }
  });
});
