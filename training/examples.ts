// Writes the features and labels of each training document for the Python trainer. The product's own code makes them.
import fs from 'node:fs/promises';
import path from 'node:path';
import { overlapIndex } from '#extractors/annotations/spans.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { bagNames, featureHash } from '#extractors/tagger/features/bags.ts';
import {
  type Attribute,
  attributeNames,
  attributes,
  columnOf,
  type Label,
  type Labels,
  roles,
  scoresPerToken,
} from '#extractors/tagger/labels.ts';
import { tokenRange, windowsOf } from '#extractors/tagger/windows.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import type { TrainingDocument } from './data/corpus.ts';

export const outputLayout = {
  roles,
  scoresPerToken,
  attributes: attributeNames.map((name) => ({
    name,
    role: roles.indexOf(attributes[name].role),
    column: columnOf(name),
    size: attributes[name].values.length,
  })),
};

/** Skips a document whose file exists, so that an interrupted run continues. */
export async function writeExample(document: TrainingDocument, folder: string): Promise<void> {
  const { name, origin, kind, organisation, isTuned, fold } = document;
  const file = path.join(folder, `${name}.json`);
  if (await fs.stat(file).catch(() => null)) return;
  const variants = [];
  for (let variant = 0; variant < document.variants; variant++)
    variants.push(await windowsWithLabels(document, variant));
  await fs.writeFile(`${file}.part`, JSON.stringify({ origin, kind, organisation, isTuned, fold, variants }));
  await fs.rename(`${file}.part`, file);
}

async function windowsWithLabels({ load }: TrainingDocument, variant: number): Promise<object[]> {
  const { document, labelsIn } = await load(variant);
  const rules = await extractRuleFacts(document);
  const labels = labelsIn(rules);
  const { incomplete } = labels;
  const spans = [...labels.spans, ...otherAmounts(labels, rules.segmented)];
  return Array.from(windowsOf(rules.segmented), ({ tokens, bags, sentence, form }) => ({
    sentence,
    form,
    words: bags.word.rows.map(([word = '']) => word.replace('word=', '')),
    // Closures are not labelled in real minutes. Those without any closing phrase are taken to have none.
    incomplete: incomplete.filter((role) => role !== 'closed' || bags.print.rows.flat().some(isClosingPhrase)),
    bags: Object.fromEntries(
      bagNames.map((bag) => {
        const rows = bags[bag].rows.map((row) => row.map((feature) => featureHash(bag, feature)));
        return [bag, { rows, index: bags[bag].index }];
      }),
    ),
    spans: spans.flatMap((label) => {
      const range = tokenRange(tokens, label);
      const values = attributeNames.map((each) => valuesOf(each).indexOf(label[each] ?? ''));
      return range ? [{ ...range, role: label.role, values }] : [];
    }),
  }));
}

/** Only the sums that are spent, received or set need a label. */
function otherAmounts({ spans, incomplete }: Labels, { layout, lexicon }: Segmented): Label[] {
  if (incomplete.includes('amount')) return [];
  const labelledAt = overlapIndex(spans.filter(({ role }) => role === 'amount'));
  return moneyIn(layout.text, lexicon)
    .filter((sum) => labelledAt(sum).length === 0)
    .map(({ start, end }) => ({ start, end, role: 'amount', kind: 'other' }));
}

const valuesOf = (name: Attribute): readonly string[] => attributes[name].values;
const isClosingPhrase = (feature: string): boolean => feature.startsWith('access.');
