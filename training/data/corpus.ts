// Lists the documents that the tagger trains on. The validation set is never among them.
import fs from 'node:fs';
import path from 'node:path';
import { alignGold } from '../../evaluation/alignment/align.ts';
import { labelsOf } from '../../evaluation/alignment/labels.ts';
import { type GoldDocument, readGold } from '../../evaluation/gold-set.ts';
import { isHeldOut } from '../../evaluation/held-out.ts';
import { templateOf } from '../../evaluation/leave-out.ts';
import type { PageReader } from '../../evaluation/read-pages.ts';
import { chanceOf } from '../../fixtures/chance.ts';
import type { GoldRecord } from '../../schemas/gold.ts';
import { inventedPages, type LabelledPages } from './invented.ts';
import { cachedPages } from './page-cache.ts';
import { readSpans } from './span-files.ts';

export interface TrainingDocument {
  /** Unique, and usable as a file name. */
  readonly name: string;
  readonly set: string;
  readonly organisation: string;
  /** The rules were tuned on it, so their verdicts are too good to learn from. */
  readonly isTuned: boolean;
  /** The member of the ensemble that does not train on it, if there is one. */
  readonly fold: number | null;
  /** The number of its typesettings. */
  readonly variants: number;
  readonly gold?: GoldRecord;
  load(variant: number): Promise<LabelledPages>;
}

/** The members of the ensemble. Each leaves out one fold, on which it is then scored and calibrated. */
export const folds = 4;
/** One in so many invented minutes is in a fold, to measure closures. */
const inventedPerFold = 3;
const typesettings = 3;

const realSets = ['training/real', 'training/known', 'series', 'corpus/dev', 'municipal'] as const;

export async function realDocuments(data: string, reader: PageReader, cache: string): Promise<TrainingDocument[]> {
  const documents: TrainingDocument[] = [];
  for (const set of realSets) {
    const golds = (await readGold(path.join(data, set))).filter(({ folder }) => !isHeldOut(folder));
    const isTuned = set !== 'training/real';
    const foldOf = balancedFolds(golds);
    for (const each of golds) {
      const { name, folder, pdf, gold } = each;
      const spans = pdf.replace(/pdf$/u, 'spans.jsonl');
      const labelsIn: LabelledPages['labelsIn'] = (rules) =>
        fs.existsSync(spans)
          ? { spans: readSpans(spans, gold, rules.segmented), incomplete: ['closed'] }
          : labelsOf(gold, alignGold(gold, rules).annotations, rules.segmented.layout);
      documents.push({
        name: `${path.basename(set)}-${name}`,
        set,
        organisation: set === 'corpus/dev' || set === 'municipal' ? templateOf(each) : folder,
        isTuned,
        fold: isTuned ? null : (foldOf.get(folder) ?? null),
        variants: 1,
        gold,
        load: async () => ({
          document: await cachedPages(reader, pdf, path.join(cache, set, folder, `${name}.json`)),
          labelsIn,
        }),
      });
    }
  }
  return documents;
}

/** Deals out whole organisations, by language and size. */
function balancedFolds(golds: readonly GoldDocument[]): Map<string, number> {
  const organisations = [...Map.groupBy(golds, ({ folder }) => folder)]
    .map(([folder, own]) => ({ folder, language: own[0]?.gold.language ?? '', size: own.length }))
    .sort((a, b) => a.language.localeCompare(b.language, 'en') || b.size - a.size);
  return new Map(organisations.map(({ folder }, i) => [folder, i % folds]));
}

export function inventedDocuments(): TrainingDocument[] {
  const folder = path.join(import.meta.dirname, '..', 'minutes');
  return fs
    .globSync('*/*.txt', { cwd: folder })
    .sort()
    .map((file) => {
      const name = path.basename(file, '.txt');
      const fold = chanceOf(0)
        .fork(name)
        .int(0, folds * inventedPerFold - 1);
      return {
        name,
        set: 'invented',
        organisation: name,
        isTuned: false,
        fold: fold < folds ? fold : null,
        variants: typesettings,
        load: async (variant) => inventedPages(fs.readFileSync(path.join(folder, file), 'utf8'), name, variant),
      };
    });
}
