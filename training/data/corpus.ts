// Lists the documents that the tagger trains on. The validation sets are never among them.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { alignGold } from '#evaluation/alignment/align.ts';
import { labelsOf } from '#evaluation/alignment/labels.ts';
import { type GoldDocument, readGold } from '#evaluation/gold-set.ts';
import { isHeldOut } from '#evaluation/held-out.ts';
import { templateOf } from '#evaluation/leave-out.ts';
import type { PageReader } from '#evaluation/read-pages.ts';
import { detailRoles } from '#extractors/annotations/details.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import { contextRoles, type Labels, roles } from '#extractors/tagger/labels.ts';
import { chanceOf } from '#fixtures/chance.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import { inOtherConventions } from './conventions.ts';
import { inventedKind, inventedPages, type LabelledPages, type MinutesKind } from './invented.ts';
import { checkAlignment, type OwnGold, ownPages, usable } from './own-gold.ts';
import { cachedPages } from './page-cache.ts';
import { labelFiles, labelsAt, labelsFolder, placedLabelsOf } from './placed-labels.ts';
import { readSpans } from './span-files.ts';
import { passagesOf } from './transcriptions.ts';

export interface TrainingDocument {
  /** Unique, and usable as a file name. */
  readonly name: string;
  readonly origin: 'real' | 'invented' | 'unlabelled';
  readonly kind: MinutesKind;
  readonly organisation: string;
  /** The rules were tuned on it, so it is in no fold. */
  readonly isTuned: boolean;
  /** The teacher that does not train on it, if there is one. */
  readonly fold: number | null;
  /** The number of its typesettings. */
  readonly variants: number;
  readonly gold?: GoldRecord;
  /** The files of its text and labels, as far as `name` and `gold` do not cover them. Some may be absent. */
  readonly files: readonly string[];
  load(variant: number): Promise<LabelledPages>;
}

/** The teachers. Each leaves out one fold, on which it is then scored. */
export const folds = 4;
/** One in so many invented minutes is in a fold, to measure closures. */
const inventedPerFold = 3;
export const typesettings = 3;
/** Every epoch takes all council minutes, so they need more variety. */
const councilTypesettings = 6;
const unlabelledPages = 6;
/** All other archives of `collections` are kept for testing, and must never be added. */
export const trainingArchives: string[] = 'alslevnord cerney erlangen mymairie nkc taquari township vance'.split(' ');

const realSets: readonly { readonly set: string; readonly kind: MinutesKind; readonly isTuned: boolean }[] = [
  { set: 'training/real', kind: 'general', isTuned: false },
  { set: 'training/councils', kind: 'council', isTuned: false },
  { set: 'training/historical', kind: 'historical', isTuned: false },
  { set: 'training/known', kind: 'general', isTuned: true },
  { set: 'series', kind: 'general', isTuned: true },
  { set: 'corpus/dev', kind: 'general', isTuned: true },
  { set: 'municipal', kind: 'council', isTuned: true },
];

const noLabels = (): Labels => ({ spans: [], incomplete: roles });

/** Unlabelled scans are not worth their OCR. */
export interface Readers {
  readonly withOcr: PageReader;
  readonly withoutOcr: PageReader;
}

/** It reads the user's own PDFs, so that a bad one is reported before the long steps. */
export async function allDocuments(
  data: string | false,
  own: readonly OwnGold[],
  { withOcr, withoutOcr }: Readers,
  cache: string,
): Promise<TrainingDocument[]> {
  const added = await ownDocuments(own, withOcr, cache);
  if (data === false) return [...added, ...inventedDocuments()];
  const real = await realDocuments(data, withOcr, cache);
  if (real.length === 0)
    throw new MinutebookError(
      'bad_args',
      `${data} holds none of the project's sets. Name your own minutes with --gold.`,
    );
  return [
    ...added,
    ...real,
    ...transcriptions(data, real),
    ...inventedDocuments(),
    ...withoutGold(data, withoutOcr, cache),
  ];
}

async function ownDocuments(all: readonly OwnGold[], reader: PageReader, cache: string): Promise<TrainingDocument[]> {
  const own = await usable(all, async (each) => checkAlignment(each.gold, await ownPages(each, reader, cache)));
  const foldOf = balancedFolds(own.map((each) => ({ ...each, folder: each.organisation })));
  return own.map((each) => ({
    name: `own-${each.id}`,
    origin: 'real',
    kind: 'general',
    organisation: each.organisation,
    isTuned: false,
    fold: foldOf.get(each.organisation) ?? null,
    variants: 1,
    gold: each.gold,
    files: [],
    load: async () => ({
      document: await ownPages(each, reader, cache),
      labelsIn: (rules) => alignedLabels(each.gold, rules),
    }),
  }));
}

function alignedLabels(gold: GoldRecord, rules: Annotated): Labels {
  return labelsOf(gold, alignGold(gold, rules).annotations, rules.segmented.layout);
}

export async function realDocuments(data: string, reader: PageReader, cache: string): Promise<TrainingDocument[]> {
  const documents: TrainingDocument[] = [];
  const reserved = testArchiveChecksums(data);
  for (const { set, kind, isTuned } of realSets) {
    const all = await validGold(path.join(data, set));
    // The other minutes of such an organisation have the same template, so they stay out too.
    const tested = new Set(all.filter(({ pdf }) => reserved.has(checksumOf(pdf))).map(({ folder }) => folder));
    const golds = all.filter(({ folder }) => !isHeldOut(folder) && !tested.has(folder));
    const foldOf = balancedFolds(golds);
    const context = contextRoles.filter((role) => role !== 'operative' || kind === 'general');
    const notInSpans = ['closed', ...context, ...detailRoles] as const;
    for (const each of golds) {
      const { name, folder, pdf, gold } = each;
      const spans = pdf.replace(/pdf$/u, 'spans.jsonl');
      const labelsIn = (rules: Annotated): Labels => {
        const { segmented } = rules;
        if (!fs.existsSync(spans)) return alignedLabels(gold, rules);
        const { tags, complete } = placedLabelsOf(checksumOf(pdf));
        return {
          spans: [...readSpans(spans, gold, segmented), ...labelsAt(tags, segmented)],
          incomplete: notInSpans.filter((role) => !complete.includes(role)),
        };
      };
      documents.push({
        name: `${path.basename(set)}-${name}`,
        origin: 'real',
        kind,
        organisation: set === 'corpus/dev' || set === 'municipal' ? templateOf(each) : folder,
        isTuned,
        fold: isTuned ? null : (foldOf.get(folder) ?? null),
        variants: 1,
        gold,
        files: [pdf, spans, ...labelFiles],
        async load() {
          const document = await cachedPages(reader, pdf, path.join(cache, set, folder, `${name}.json`));
          return { document, labelsIn };
        },
      });
    }
  }
  return documents;
}

/** Copies of these files also lie in the labelled sets, under other names. */
function testArchiveChecksums(data: string): Set<string> {
  const files = fs.globSync('collections/*/files/*', { cwd: data });
  const reserved = files.filter((file) => !trainingArchives.includes(file.split(path.sep)[1] ?? ''));
  return new Set(reserved.map((file) => checksumOf(path.join(data, file))));
}

/** A gold record that does not match the schema is reported and left out. */
async function validGold(directory: string): Promise<GoldDocument[]> {
  const golds: GoldDocument[] = [];
  for (const file of fs.globSync('**/*.gold.json', { cwd: directory }).sort())
    try {
      golds.push(...(await readGold(directory, path.join(directory, file))));
    } catch (error) {
      if (!(error instanceof MinutebookError)) throw error;
      console.warn(`Left out: ${error.message}`);
    }
  return golds;
}

/** Deals out whole organisations, by language and size. */
function balancedFolds(golds: readonly GoldDocument[]): Map<string, number> {
  const organisations = [...Map.groupBy(golds, ({ folder }) => folder)]
    .map(([folder, own]) => ({ folder, language: own[0]?.gold.language ?? '', size: own.length }))
    .sort((a, b) => a.language.localeCompare(b.language, 'en') || b.size - a.size);
  return new Map(organisations.map(({ folder }, i) => [folder, i % folds]));
}

/** A file is named after its parish, whose other minutes give its organisation and fold. */
function transcriptions(data: string, real: readonly TrainingDocument[]): TrainingDocument[] {
  const folder = path.join(data, 'archive', 'text');
  return fs
    .globSync('*.txt', { cwd: folder })
    .sort()
    .flatMap((file) => {
      const parish = file.replaceAll('-', '');
      const known = real.find(({ kind, organisation }) => kind === 'historical' && parish.startsWith(organisation));
      if (!known) throw new Error(`${file} belongs to no organisation of the historical training minutes.`);
      return passagesOf(path.join(folder, file)).map(
        ({ start, isLabelled, load }): TrainingDocument => ({
          name: `archive-${path.basename(file, '.txt')}-${start}`,
          origin: isLabelled ? 'real' : 'unlabelled',
          kind: 'historical',
          organisation: known.organisation,
          isTuned: false,
          fold: isLabelled ? known.fold : null,
          variants: 1,
          files: [path.join(folder, file), path.join(labelsFolder, 'archive', file.replace(/txt$/u, 'jsonl'))],
          load: async (variant) => ({ ...load(variant), ...(!isLabelled && { labelsIn: noLabels }) }),
        }),
      );
    });
}

/**
 * Minutes without gold: the labelled files of whole archives, and the first pages of the unlabelled corpus, some of
 * which have labels. A copy of a file that has gold in any set is left out.
 */
function withoutGold(data: string, reader: PageReader, cache: string): TrainingDocument[] {
  const pdfs = fs
    .globSync('**/*.gold.json', { cwd: data })
    .map((file) => path.join(data, file.replace(/gold\.json$/u, 'pdf')));
  const taken = new Set(pdfs.filter((file) => fs.existsSync(file)).map(checksumOf)).union(testArchiveChecksums(data));
  const filesIn = (pattern: string): string[] => fs.globSync(pattern, { cwd: data }).sort();
  const files = [
    ...trainingArchives.flatMap((archive) =>
      filesIn(`collections/${archive}/files/*`).map((file) => ({ file, archive })),
    ),
    ...filesIn('corpus/unlabelled/??/**/*.pdf').map((file) => ({ file, archive: undefined })),
  ];
  return files.flatMap(({ file, archive }): TrainingDocument | [] => {
    const checksum = checksumOf(path.join(data, file));
    const { pages: labelledPages, tags, complete } = placedLabelsOf(checksum);
    if (taken.has(checksum) || (archive && !labelledPages)) return [];
    taken.add(checksum);
    const incomplete = roles.filter((role) => !complete.includes(role));
    return {
      name: `${archive ?? 'excerpt'}-${checksum.slice(0, 12)}`,
      origin: labelledPages ? 'real' : 'unlabelled',
      kind: labelledPages ? 'council' : 'general',
      organisation: archive ?? path.basename(file).split('-')[0] ?? '',
      isTuned: !archive,
      fold: null,
      variants: 1,
      files: labelFiles,
      async load() {
        const whole = await cachedPages(reader, path.join(data, file), path.join(cache, `${file}.json`));
        const pages = whole.pages.slice(0, labelledPages ?? unlabelledPages);
        return {
          document: { info: { ...whole.info, pageCount: pages.length }, pages },
          labelsIn: ({ segmented }) => ({ spans: labelsAt(tags, segmented), incomplete }),
        };
      },
    };
  });
}

function checksumOf(file: string): string {
  return hash('sha256', fs.readFileSync(file));
}

function inventedDocuments(): TrainingDocument[] {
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
        origin: 'invented',
        kind: inventedKind(name),
        organisation: name,
        isTuned: false,
        fold: fold < folds ? fold : null,
        variants: inventedKind(name) === 'council' ? councilTypesettings : typesettings,
        files: [path.join(folder, file)],
        async load(variant) {
          const markup = fs.readFileSync(path.join(folder, file), 'utf8');
          const isVaried = variant > 0 && inventedKind(name) !== 'historical';
          const random = chanceOf(variant).fork(`conventions of ${name}`);
          return inventedPages(
            isVaried ? inOtherConventions(markup, path.dirname(file), random) : markup,
            name,
            variant,
          );
        },
      };
    });
}
