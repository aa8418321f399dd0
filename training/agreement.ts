// Counts how often a language model's facts are right, by their agreement with the tagger. It prints only totals.
//   npx node training/agreement.ts STORE GOLD_FOLDER... [--write]
import { writeFile } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import type { Sample } from '../evaluation/calibration/fit.ts';
import { calibrationReport } from '../evaluation/calibration/report.ts';
import { compareRecord } from '../evaluation/comparison.ts';
import { readGold } from '../evaluation/gold-set.ts';
import { minSimilarity, tokenF1 } from '../evaluation/wording.ts';
import { type AgreementCounts, agreements } from '../extractors/confidence/agreement.ts';
import { factGroups } from '../extractors/confidence.ts';
import { disputesOf } from '../extractors/sources/model/disputes.ts';
import { openStore } from '../pipeline/store/address.ts';
import { extractAnswered } from './data/answered.ts';
import { markdownTable } from './score-table.ts';

const { positionals, values } = parseArgs({ allowPositionals: true, options: { write: { type: 'boolean' } } });
const [address, ...folders] = positionals;
if (address === undefined || folders.length === 0)
  throw new Error('Give a store with answers, and folders of gold records.');
const store = await openStore(address, { create: false });
const counts: AgreementCounts = {};
const samples: Sample[] = [];
for (const document of (await Promise.all(folders.map((folder) => readGold(folder)))).flat()) {
  const answered = await extractAnswered(store, document);
  if (!answered) continue;
  const [{ record, facts }, { gold }] = [answered, document];
  samples.push({ set: 'answered', organisation: document.folder, weight: 0, gold, record });
  const wanted = gold.items?.flatMap(({ decisions }) => decisions ?? []) ?? [];
  // The scorer judges a decision by its text alone, but the readers dispute its outcome.
  const wrongOutcomes = record.items
    .flatMap(({ decisions }) => decisions)
    .filter(
      ({ text, outcome }) =>
        !wanted.some((one) => one.outcome === outcome && tokenF1(one.text, text) >= minSimilarity.same),
    )
    .map(({ id }) => id);
  const levels = disputesOf(facts).agreements;
  for (const { group, fact, right: isRight } of compareRecord(gold, record).judged) {
    const id = typeof fact === 'object' && 'id' in fact ? String(fact.id) : String(fact);
    const level = levels.get(id);
    if (!level) continue;
    const { right = 0, all = 0 } = counts[group]?.[level] ?? {};
    counts[group] = {
      ...counts[group],
      [level]: { right: right + Number(isRight && !wrongOutcomes.includes(id)), all: all + 1 },
    };
  }
}
if (samples.length === 0) throw new Error('The store has no answer for any of the labelled PDFs.');

const rows = factGroups.map((group) => [
  group,
  ...agreements.map((level) => counts[group]?.[level]).map((cell) => (cell ? `${cell.right} of ${cell.all}` : '–')),
]);
console.log(
  `${samples.length} documents\n\n${markdownTable(['right facts', ...agreements], rows)}\n\n${calibrationReport(samples)}`,
);
if (values.write)
  await writeFile(
    new URL('../extractors/confidence/agreement.json', import.meta.url),
    `${JSON.stringify(counts, null, 2)}\n`,
  );
