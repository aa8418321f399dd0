// Lists the real minutes on which the product is scored.
import path from 'node:path';
import type { Sample } from '#evaluation/calibration/fit.ts';
import { readGold } from '#evaluation/gold-set.ts';
import { isHeldOut } from '#evaluation/held-out.ts';
import type { PageReader } from '#evaluation/read-pages.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import type { Folders } from '../options.ts';
import { cachedPages } from './page-cache.ts';

/** The folders of each set. */
type Sets = Readonly<Record<string, readonly string[]>>;

export const validationSets: Sets = {
  general: ['validation', 'series'],
  councils: ['validation-councils'],
  historical: ['validation-historical'],
};
export const regressionSets: Sets = { development: ['corpus/dev'], municipal: ['municipal'] };

export interface Labelled extends Pick<Sample, 'set' | 'gold'> {
  readonly pages: ReadDocument;
  /** The file of the labels of details, which need not exist. */
  readonly labels?: string;
}

export async function* realMinutes(sets: Sets, { data, work }: Folders, reader: PageReader): AsyncIterable<Labelled> {
  for (const [set, folders] of Object.entries(sets))
    for (const source of folders)
      for (const { gold, pdf, folder, name } of await readGold(path.join(data, source))) {
        if (source === 'series' && !isHeldOut(folder)) continue;
        const pages = await cachedPages(reader, pdf, path.join(work, 'pages', source, folder, `${name}.json`));
        yield { set, gold, pages, labels: pdf.replace(/pdf$/u, 'details.json') };
      }
}
