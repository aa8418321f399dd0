// Counts the actions that correct labelled minutes, without and with the one-key commands. It prints only totals.
//   npx node bench/review/actions.ts FOLDER [PAGE_CACHE]
import path from 'node:path';
import { factsOf } from '../../apps/review/document/facts/facts.ts';
import { withGaps } from '../../apps/review/document/facts/gaps.ts';
import { readGold } from '../../evaluation/gold-set.ts';
import { openPageReader } from '../../evaluation/read-pages.ts';
import { suggestionsOf } from '../../extractors/explain/suggestions.ts';
import { defaultConfiguration } from '../../pipeline/config/configuration.ts';
import { extractWithCandidates } from '../../pipeline/run/extract-pages.ts';
import { cachedPages } from '../../training/data/page-cache.ts';
import { type CostModel, countActions } from './reviewer.ts';
import { tasksOf } from './tasks.ts';

const models: Readonly<Record<string, CostModel>> = {
  'keyboard, every key counts': { typing: (letters) => letters, pointing: Infinity },
  'keyboard, a phrase counts once': { typing: () => 1, pointing: Infinity },
  'with a mouse, a click or drag counts once': { typing: () => 1, pointing: 1 },
};

const [folder, cache] = process.argv.slice(2);
if (folder === undefined) throw new Error('Give a folder of PDFs and gold records.');
const golds = await readGold(folder);
const reader = await openPageReader(defaultConfiguration, 1);
const totals = { changes: 0, additions: 0, suggestions: 0, 'additions suggested': 0 };
const actions = new Map<string, { before: number; after: number }>();
try {
  for (const { pdf, gold, name, folder: own } of golds) {
    const pages = await (cache && !gold.range
      ? cachedPages(reader, pdf, path.join(cache, own, `${name}.json`))
      : reader.read(pdf, gold.range));
    const { record, found } = await extractWithCandidates(pages);
    const facts = factsOf(record);
    const listed = withGaps(facts, { record, status: 'unreviewed', corrections: [] }, suggestionsOf(found));
    const tasks = tasksOf(record, listed, gold, found.rules);
    const { text: printed, bodyEnd, lines } = found.rules.segmented.layout;
    const spans = lines.map(({ words, page }) => ({ start: words[0]?.start ?? 0, end: words.at(-1)?.end ?? 0, page }));
    const text = {
      text: printed,
      bodyEnd,
      lines: spans.sort((a, b) => a.start - b.start),
      lexicon: found.rules.segmented.lexicon,
    };
    for (const [label, model] of Object.entries(models)) {
      const { before = 0, after = 0 } = actions.get(label) ?? {};
      actions.set(label, {
        before: before + countActions(tasks, { rows: facts, text, model, hasOneKeyCommands: false }),
        after: after + countActions(tasks, { rows: listed, text, model, hasOneKeyCommands: true }),
      });
    }
    const additions = tasks.filter((task) => task.op === 'add');
    const suggested = new Set(listed.filter(({ suggestion }) => suggestion).map(({ key }) => key));
    totals.changes += tasks.length;
    totals.additions += additions.length;
    totals.suggestions += suggested.size;
    totals['additions suggested'] += additions.filter(({ offers }) =>
      offers.some(({ key }) => suggested.has(key)),
    ).length;
  }
} finally {
  await reader.close();
}

const mean = (total: number): string => (total / golds.length).toFixed(1);
console.log(`Per document, of ${golds.length}:`);
for (const [label, total] of Object.entries(totals)) console.log(`  ${label}: ${mean(total)}`);
for (const [label, { before, after }] of actions)
  console.log(`  ${label}: ${mean(before)} → ${mean(after)} actions (${Math.round((100 * after) / before)}%)`);
