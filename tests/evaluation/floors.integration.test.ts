// F1 floors on the labelled sets, OCR included. Each is about two points under its figure in docs/accuracy.md.
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { alignGold, assembleAligned } from '../../evaluation/alignment/align.ts';
import { compareRecord } from '../../evaluation/comparison.ts';
import { type GoldDocument, readGold } from '../../evaluation/gold-set.ts';
import { isHeldOut } from '../../evaluation/held-out.ts';
import { openPageReader, type PageReader } from '../../evaluation/read-pages.ts';
import { evaluate } from '../../evaluation/report.ts';
import { overall, sum, type Tallies } from '../../evaluation/tally.ts';
import { evaluateVolumes, rangesOf } from '../../evaluation/volumes.ts';
import { layOut } from '../../extractors/layout/lay-out.ts';
import { selectProfile } from '../../extractors/sources/profile/template/selection.ts';
import { findBoundaries } from '../../extractors/split/boundaries.ts';
import { sliceDocument } from '../../extractors/split/slice.ts';
import { defaultConfiguration } from '../../pipeline/config/configuration.ts';
import { extractPages, extractRuleFacts } from '../../pipeline/run/extract-pages.ts';
import type { ReadDocument } from '../../schemas/pages.ts';
import { evaluateLearning, learnSeries, seriesOf, totalOf } from '../../teaching/series.ts';
import { shared, whereShared } from '../shared.ts';

describe.skipIf(!whereShared(path.join(shared, 'series')))('labelled sets (skipped where ../shared is absent)', () => {
  let reader: PageReader;
  let series: GoldDocument[];
  const cache = new Map<string, ReadDocument>();

  async function pagesOf({ pdf }: GoldDocument) {
    const pages = cache.get(pdf) ?? (await reader.read(pdf));
    cache.set(pdf, pages);
    return pages;
  }

  const score = async (golds: readonly GoldDocument[]) =>
    (await evaluate(golds, async (document) => (await extractPages(await pagesOf(document))).record)).overall;

  beforeAll(async () => {
    reader = await openPageReader(defaultConfiguration, 2);
    series = await readGold(path.join(shared, 'series'));
  });
  afterAll(() => reader.close());

  it('the validation set', async () => {
    const golds = await readGold(path.join(shared, 'validation'));
    expect(await score([...golds, ...series.filter(({ folder }) => isHeldOut(folder))])).toBeGreaterThan(0.662);
  });

  it.each([
    ['corpus/dev', 0.89],
    ['municipal', 0.908],
  ])('the regression set %s', async (set, floor) => {
    expect(await score(await readGold(path.join(shared, set)))).toBeGreaterThan(floor);
  });

  it.each(['series', 'corpus/dev', 'municipal'])('no single meeting of %s is split', async (set) => {
    for (const document of await readGold(path.join(shared, set))) {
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
    const { profile, organizations } = await evaluateLearning(seriesOf(series, 2), pagesOf);
    expect(profile.overall).toBeGreaterThan(0.762);
    expect(totalOf(organizations.filter(({ folder }) => isHeldOut(folder))).profile.overall).toBeGreaterThan(0.72);
  });

  it('gold annotations through the assembler, on text layers', async () => {
    const tallies: Tallies[] = [];
    for (const document of series) {
      const pages = await pagesOf(document);
      if (pages.pages.some(({ textSource }) => textSource === 'ocr')) continue;
      const facts = assembleAligned(alignGold(document.gold, await extractRuleFacts(pages)));
      tallies.push(compareRecord(document.gold, facts).tallies);
    }
    expect(overall(sum(tallies))).toBeGreaterThan(0.97);
  });

  it("no profile is selected for another organisation's minutes", async () => {
    const layouts = [];
    for (const document of series) layouts.push({ ...document, layout: layOut(await pagesOf(document)) });
    for (const own of seriesOf(series, 2)) {
      const profile = await learnSeries(own, pagesOf);
      const matched = layouts.filter(({ layout }) => profile && selectProfile(layout, [profile]));
      expect(new Set(matched.map(({ folder }) => folder))).toEqual(new Set([own.folder]));
    }
  });
});
