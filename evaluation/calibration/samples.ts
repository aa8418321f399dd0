// Extracts the labelled sets with raw scores, so that the committed weights have no influence on the new ones.
import path from 'node:path';
import { identityTable } from '../../extractors/confidence.ts';
import { extractPages } from '../../pipeline/run/extract-pages.ts';
import { type GoldDocument, readGold } from '../gold-set.ts';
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

/** These organisations are only measured. */
const validation = new Set(['lithekod', 'milburn', 'pepdortmund', 'rytterparken', 'zestedesavoir']);

export async function collectSamples(data: string, reader: PageReader, cache?: string): Promise<Sample[]> {
  const samples: Sample[] = [];
  for (const { name, folder, weight } of sets) {
    const organisationOf = (document: GoldDocument): string =>
      name === 'series' ? document.folder : templateOf(document);
    for (const [organisation, golds] of Map.groupBy(await readGold(path.join(data, folder)), organisationOf)) {
      const group = validation.has(organisation)
        ? { organisation, set: 'validation', weight: 0 }
        : { organisation, set: name, weight };
      for (const document of golds) {
        const file = cache && path.join(cache, name, document.folder, `${document.name}.json`);
        const pages = await (file ? cachedPages(reader, document.pdf, file) : reader.read(document.pdf));
        const { record } = await extractPages(pages, undefined, identityTable);
        samples.push({ ...group, gold: document.gold, record });
      }
    }
  }
  return samples;
}
