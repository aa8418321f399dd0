// Measures learning: for each organisation, learns from its oldest minutes and scores the later ones.

import { alignGold, assembleAligned } from '#evaluation/alignment/align.ts';
import { compareRecord } from '#evaluation/comparison.ts';
import type { GoldDocument } from '#evaluation/gold-set.ts';
import { overall, sum, type Tallies } from '#evaluation/tally.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { type Profile, profileVersion } from '#schemas/learning/profile.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { type Example, exampleOf } from './profile/example.ts';
import { learnProfile } from './profile/learn.ts';

/** Gives null for a PDF that cannot be read. */
export type PagesOf = (document: GoldDocument) => Promise<ReadDocument | null>;

export interface Series {
  readonly folder: string;
  readonly examples: readonly GoldDocument[];
  readonly later: readonly GoldDocument[];
}

export interface Score {
  readonly overall: number | null;
  readonly tallies: Tallies;
}

export interface SeriesScores {
  readonly documents: number;
  /** Documents for which the profile was selected. The others count with the result without it. */
  readonly matched: number;
  /** Without the profile: the tagger and the rules. */
  readonly rules: Score;
  readonly profile: Score;
  /** The labels themselves, aligned and assembled: the most that any source of annotations can score. */
  readonly ceiling: Score;
}

export interface LearningReport extends SeriesScores {
  readonly organizations: (SeriesScores & { readonly folder: string })[];
}

/** One series per folder, ordered by the labelled date and then by name. */
export function seriesOf(golds: readonly GoldDocument[], examples: number): Series[] {
  const order = ({ gold, name }: GoldDocument): string => `${gold.meeting?.date ?? '9999'} ${name}`;
  return [...Map.groupBy(golds, ({ folder }) => folder || '.')].map(([folder, documents]) => {
    const sorted = documents.toSorted((a, b) => (order(a) < order(b) ? -1 : 1));
    return { folder, examples: sorted.slice(0, examples), later: sorted.slice(examples) };
  });
}

/** Null if no example can be read. */
export async function learnSeries(series: Series, pagesOf: PagesOf): Promise<Profile | null> {
  const examples: Example[] = [];
  for (const document of series.examples) {
    const pages = await pagesOf(document);
    if (pages) examples.push(await exampleOf(document.gold, await extractRuleFacts(pages)));
  }
  const start: Profile = { formatVersion: profileVersion, name: series.folder };
  return examples.length > 0 ? learnProfile(examples, start).profile : null;
}

export async function evaluateLearning(all: readonly Series[], pagesOf: PagesOf): Promise<LearningReport> {
  const organizations: LearningReport['organizations'] = [];
  for (const series of all) {
    const profile = await learnSeries(series, pagesOf);
    const scores: SeriesScores[] = [];
    for (const document of series.later) scores.push(await scoreDocument(document, await pagesOf(document), profile));
    organizations.push({ folder: series.folder, ...totalOf(scores) });
  }
  return { ...totalOf(organizations), organizations };
}

async function scoreDocument(
  { gold }: GoldDocument,
  pages: ReadDocument | null,
  profile: Profile | null,
): Promise<SeriesScores> {
  const rules = pages && (await extractRuleFacts(pages));
  const plain = pages && (await extractPages(pages)).record;
  const offer = { profiles: profile ? [profile] : [], force: false };
  const record = pages && (await extractPages(pages, undefined, undefined, offer)).record;
  const assembled = rules && assembleAligned(alignGold(gold, rules));
  return {
    documents: 1,
    matched: record?.extraction.profile ? 1 : 0,
    rules: scoreOf([compareRecord(gold, plain)]),
    profile: scoreOf([compareRecord(gold, record)]),
    ceiling: scoreOf([compareRecord(gold, assembled)]),
  };
}

function totalOf(parts: readonly SeriesScores[]): SeriesScores {
  return {
    documents: parts.reduce((total, { documents }) => total + documents, 0),
    matched: parts.reduce((total, { matched }) => total + matched, 0),
    rules: scoreOf(parts.map(({ rules }) => rules)),
    profile: scoreOf(parts.map(({ profile }) => profile)),
    ceiling: scoreOf(parts.map(({ ceiling }) => ceiling)),
  };
}

function scoreOf(parts: readonly { tallies: Tallies }[]): Score {
  const tallies = sum(parts.map((part) => part.tallies));
  return { overall: overall(tallies), tallies };
}
