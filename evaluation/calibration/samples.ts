// Extracts the labelled sets with raw scores, so that the committed weights have no influence on the new ones.
import path from 'node:path';
import { identityTable } from '../../extractors/confidence.ts';
import { extractPages } from '../../pipeline/run/extract-pages.ts';
import type { ReadDocument } from '../../schemas/pages.ts';
import { type GoldDocument, readGold } from '../gold-set.ts';
import { isHeldOut } from '../held-out.ts';
import { learnSeries, seriesOf } from '../learning/series.ts';
import { templateOf } from '../leave-out.ts';
import type { PageReader } from '../read-pages.ts';
import type { Sample } from './fit.ts';
import { cachedPages } from './page-cache.ts';

/** The rules were tuned on the last two sets, which therefore weigh little. They supply attachments and formal templates. */
const sets = [
  { name: 'series', folder: 'series', weight: 1 },
  { name: 'municipal', folder: 'municipal', weight: 0.25 },
  { name: 'dev', folder: 'corpus/dev', weight: 0.25 },
] as const;

/** Minutes from which each organisation's profile is learned. */
const exampleCount = 2;

type Group = Pick<Sample, 'set' | 'organisation' | 'weight'>;
type Pages = ReadonlyMap<GoldDocument, ReadDocument>;

export async function collectSamples(data: string, reader: PageReader, cache?: string): Promise<Sample[]> {
  const samples: Sample[] = [];
  for (const { name, folder, weight } of sets) {
    const isSeries = name === 'series';
    const golds = await readGold(path.join(data, folder));
    for (const [organisation, documents] of Map.groupBy(golds, (each) => (isSeries ? each.folder : templateOf(each)))) {
      const group = isHeldOut(organisation)
        ? { organisation, set: 'validation', weight: 0 }
        : { organisation, set: name, weight };
      const pages = await readAll(documents, reader, cache && path.join(cache, name));
      samples.push(...(await ruleSamples(group, pages)));
      if (isSeries) samples.push(...(await profileSamples(group, pages)));
    }
  }
  return samples;
}

async function readAll(documents: readonly GoldDocument[], reader: PageReader, cache?: string): Promise<Pages> {
  const pages = new Map<GoldDocument, ReadDocument>();
  for (const document of documents) {
    const file = cache && path.join(cache, document.folder, `${document.name}.json`);
    pages.set(document, await (file ? cachedPages(reader, document.pdf, file) : reader.read(document.pdf)));
  }
  return pages;
}

async function ruleSamples(group: Group, pages: Pages): Promise<Sample[]> {
  const samples: Sample[] = [];
  for (const [{ gold }, document] of pages)
    samples.push({ ...group, gold, record: (await extractPages(document, undefined, identityTable)).record });
  return samples;
}

/** The later minutes for which the learned profile is selected. */
async function profileSamples(group: Group, pages: Pages): Promise<Sample[]> {
  const [series] = seriesOf([...pages.keys()], exampleCount);
  const profile = series && (await learnSeries(series, async (document) => pages.get(document) ?? null));
  if (!profile) return [];
  const samples: Sample[] = [];
  for (const [{ gold }, document] of [...pages].filter(([labelled]) => series.later.includes(labelled))) {
    const { record } = await extractPages(document, undefined, identityTable, { profiles: [profile] });
    if (record.extraction.profile) samples.push({ ...group, set: `${group.set} with profile`, gold, record });
  }
  return samples;
}
