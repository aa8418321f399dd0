// Tags each document of a fold with the teacher that did not train on it.

import type { Tagger } from '#extractors/annotators/without-history.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import type { Labels } from '#extractors/tagger/labels.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { score } from '#pipeline/stages/tag.ts';
import type { Network } from '#pipeline/stages/tagger/network.ts';
import type { TrainingDocument } from './data/corpus.ts';

export interface HeldOut {
  readonly document: TrainingDocument;
  readonly fold: number;
  readonly rules: Annotated;
  readonly candidates: readonly Candidate[];
  /** What gave the candidates. */
  readonly tag: Tagger;
  readonly labels: Labels;
  readonly isClosed: boolean;
}

/** `teachers` has one network per fold. */
export async function tagHeldOut(
  documents: readonly TrainingDocument[],
  teachers: readonly Network[],
): Promise<HeldOut[]> {
  const tagged: HeldOut[] = [];
  for (const document of documents) {
    const { fold } = document;
    const teacher = teachers[fold ?? -1];
    if (fold === null || !teacher) continue;
    const { document: pages, labelsIn, isClosed = false } = await document.load(0);
    const rules = await extractRuleFacts(pages);
    const tag: Tagger = async (text) => (await score(text, { network: teacher })).plain;
    tagged.push({ document, fold, rules, candidates: await tag(rules), tag, labels: labelsIn(rules), isClosed });
  }
  return tagged;
}
