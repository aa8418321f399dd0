// Fits the trees and the confidences to what the teachers predict, and prints their cross-validation.
import fs from 'node:fs/promises';
import path from 'node:path';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { rescoredRoles, rescoreRole } from '#extractors/tagger/rescore/rescore.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { score } from '#pipeline/stages/tag.ts';
import type { Network } from '#pipeline/stages/tagger/network.ts';
import { fitKinds, type LabelledTagging } from './amount-kinds.ts';
import { crossValidate } from './cross-validation.ts';
import type { TrainingDocument } from './data/corpus.ts';
import { tagHeldOut } from './held-out.ts';
import type { Fitted } from './model-folder.ts';
import { fitRescoring, type Rescoring } from './rescoring.ts';

/** `teachers` has one network per fold. */
export async function fitToTeachers(
  documents: readonly TrainingDocument[],
  teachers: readonly Network[],
  python: string,
  run: string,
): Promise<Fitted> {
  const plain = await tagHeldOut(documents, teachers);
  const rescoring = await fitRescoring(plain, python, run);
  const { table, report, misses } = await crossValidate(plain, rescoring.heldOut);
  await fs.writeFile(path.join(run, 'misses.jsonl'), misses.map((miss) => `${JSON.stringify(miss)}\n`).join(''));
  console.log(`\n${report}\n\nThe errors are listed in ${path.join(run, 'misses.jsonl')}.`);
  const kinds = await fitKinds(withSums(documents, rescoring, teachers[0]), python, run);
  return { forests: { ...rescoring.forests, ...kinds }, table };
}

/** The folds have too few sums, so the documents outside them are added, although the teacher has seen those. */
async function* withSums(
  documents: readonly TrainingDocument[],
  { heldOut, forests }: Rescoring,
  network: Network | undefined,
): AsyncIterable<LabelledTagging> {
  yield* heldOut;
  for (const { fold, origin, load } of documents) {
    if (fold !== null || origin === 'unlabelled') continue;
    const { document, labelsIn } = await load(0);
    const rules = await extractRuleFacts(document);
    const labels = labelsIn(rules);
    if (
      labels.incomplete.includes('amount') ||
      moneyIn(rules.segmented.layout.text, rules.segmented.lexicon).length === 0
    )
      continue;
    let tagging: Tagging = { rules, candidates: (await score(rules, { network })).plain };
    for (const role of rescoredRoles) if (forests[role]) tagging = rescoreRole(tagging, role, forests[role]);
    yield { ...tagging, labels };
  }
}
