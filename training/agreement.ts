// Counts how often a language model's facts are right, by their agreement with the tagger. It prints only totals.
//   node training/agreement.ts STORE GOLD_FOLDER... [--rules] [--write]
// The tagger knows the gold of its training minutes. For those, --rules compares with the rules alone.
import { writeFile } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import { maxFactsPerDocument, type Sample } from '#evaluation/calibration/fit.ts';
import { calibrationReport } from '#evaluation/calibration/report.ts';
import { compareRecord } from '#evaluation/comparison.ts';
import { readGold } from '#evaluation/gold-set.ts';
import { exitOnBadInput } from '#evaluation/script-errors.ts';
import { minSimilarity, tokenF1 } from '#evaluation/wording.ts';
import { agreements } from '#extractors/assemble/agreement.ts';
import type { AgreementCounts } from '#extractors/confidence/agreement.ts';
import { factGroups } from '#extractors/confidence/confidence.ts';
import { meanOf } from '#extractors/confidence/features.ts';
import { disputesOf } from '#extractors/validation/disputes/disputes.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { extractAnswered } from './data/answered.ts';
import { markdownTable } from './score-table.ts';

exitOnBadInput();
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { rules: { type: 'boolean' }, write: { type: 'boolean' } },
});
const [address, ...folders] = positionals;
if (address === undefined || folders.length === 0)
  throw new MinutebookError('bad_args', 'Give a store with answers, and folders of gold records.');
const store = await openStore(address, { create: false });
const counts: AgreementCounts = {};
const samples: Sample[] = [];
for (const document of (await Promise.all(folders.map((folder) => readGold(folder)))).flat()) {
  const answered = await extractAnswered(store, document, values.rules);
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
  const judged = compareRecord(gold, record).judged.map(({ group, fact, right }) => {
    const id = String(typeof fact === 'object' && 'id' in fact ? fact.id : fact);
    return { group, level: levels.get(id), isRight: right && !wrongOutcomes.includes(id) };
  });
  for (const [group, own] of Map.groupBy(judged, (each) => each.group))
    for (const [level, cell] of Map.groupBy(own, (each) => each.level)) {
      if (!level) continue;
      const { right = 0, all = 0 } = counts[group]?.[level] ?? {};
      const weight = Math.min(cell.length, maxFactsPerDocument);
      const sum = right + weight * meanOf(cell.map(({ isRight }) => isRight));
      counts[group] = { ...counts[group], [level]: { right: Number(sum.toFixed(1)), all: all + weight } };
    }
}
if (samples.length === 0)
  throw new MinutebookError('bad_args', 'The store has no answer for any of the labelled PDFs.');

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
