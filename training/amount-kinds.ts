// Fits the trees that give each sum of money its kind.
import { overlap } from '#extractors/annotations/spans.ts';
import type { Features } from '#extractors/confidence/features.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import type { Labels } from '#extractors/tagger/labels.ts';
import { described, type RescoredKind, rescoredKinds } from '#extractors/tagger/rescore/rescore.ts';
import { baseScore, type Forest } from '#extractors/tagger/rescore/trees.ts';
import { fitForests } from './forests.ts';

/** Its headings and decisions are rescored. */
export interface LabelledTagging extends Tagging {
  readonly labels: Labels;
}

/** The sums of one document are correlated, so those beyond this many count less. */
const fullyCounted = 20;

export async function fitKinds(
  all: AsyncIterable<LabelledTagging>,
  python: string,
  run: string,
): Promise<Partial<Record<RescoredKind, Forest>>> {
  const sums: { features: Features; weight: number; label: string | undefined }[] = [];
  for await (const each of all) {
    if (each.labels.incomplete.includes('amount')) continue;
    const own = described(each, 'amount');
    const weight = Math.min(1, Math.sqrt(fullyCounted / own.length));
    for (const { candidate, features } of own) {
      const label = each.labels.spans.find((span) => span.role === 'amount' && overlap(span, candidate) > 0);
      sums.push({ features, weight, label: label?.kind });
    }
  }
  const forests: Partial<Record<RescoredKind, Forest>> = {};
  for (const kind of rescoredKinds) {
    const rows = sums.map(({ features, weight, label }) => {
      return { fold: null, weight, features, base: baseScore(features[kind] ?? 0), target: Number(label === kind) };
    });
    forests[kind] = (await fitForests(rows, kind, python, run)).whole;
  }
  return forests;
}
