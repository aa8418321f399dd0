// Counts the actions that correct labelled minutes, without and with the one-key commands. It prints only totals.
//   node bench/review/actions.ts FOLDER [PAGE_CACHE] [--answers STORE]
import path from 'node:path';
import { parseArgs } from 'node:util';
import { doubtCount, doubtsOf } from '#apps/review/document/facts/doubts.ts';
import { factsOf } from '#apps/review/document/facts/facts.ts';
import { withGaps } from '#apps/review/document/facts/gaps.ts';
import { readGold } from '#evaluation/gold-set.ts';
import { openPageReader } from '#evaluation/read-pages.ts';
import { exitOnBadInput } from '#evaluation/script-errors.ts';
import { mean } from '#evaluation/tally.ts';
import { suggestionsOf } from '#extractors/explain/suggestions.ts';
import { extractWithCandidates } from '#pipeline/jobs/workers/extract-pages.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { extractAnswered } from '#training/data/answered.ts';
import { cachedPages } from '#training/data/page-cache.ts';
import { type CostModel, countActions } from './reviewer.ts';
import { rowsOf, tasksOf } from './tasks.ts';

const models: Readonly<Record<string, CostModel>> = {
  'keyboard, every key counts': { typing: (letters) => letters, pointing: Infinity },
  'keyboard, a phrase counts once': { typing: () => 1, pointing: Infinity },
  'with a mouse, a click or drag counts once': { typing: () => 1, pointing: 1 },
};

exitOnBadInput();
const { positionals, values } = parseArgs({ allowPositionals: true, options: { answers: { type: 'string' } } });
const [folder, cache] = positionals;
const store = values.answers && (await openStore(values.answers, { create: false }));
if (folder === undefined) throw new MinutebookError('bad_args', 'Give a folder of PDFs and gold records.');
const golds = await readGold(folder);
const reader = await openPageReader(defaultConfiguration, 1);
const figures = new Map<string, number[]>();
const note = (label: string, value: number): unknown => figures.set(label, [...(figures.get(label) ?? []), value]);
try {
  for (const document of golds) {
    const { pdf, gold, name, folder: own } = document;
    const pages = () =>
      cache && !gold.range
        ? cachedPages(reader, pdf, path.join(cache, own, `${name}.json`))
        : reader.read(pdf, gold.range);
    const extracted = await (store ? extractAnswered(store, document) : extractWithCandidates(await pages()));
    if (!extracted) continue;
    const { record, found } = extracted;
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
      note(label, countActions(tasks, { rows: listed, text, model, hasOneKeyCommands: true }));
      note(
        `${label}, without one-key commands`,
        countActions(tasks, { rows: facts, text, model, hasOneKeyCommands: false }),
      );
    }
    const additions = tasks.filter((task) => task.op === 'add');
    const suggested = new Set(listed.filter(({ suggestion }) => suggestion).map(({ key }) => key));
    note('changes', tasks.length);
    note('additions', additions.length);
    note('suggestions', suggested.size);
    note('additions suggested', additions.filter(({ offers }) => offers.some(({ key }) => suggested.has(key))).length);
    const doubts = doubtsOf(listed);
    const errors = tasks.map((task) => rowsOf(task, listed));
    const right = listed.filter((fact) => fact.confidence !== undefined && !errors.flat().includes(fact));
    note('doubts', doubtCount(doubts));
    note('changes among the doubts', errors.filter((rows) => rows.some((row) => doubts.has(row))).length);
    note('right facts', right.length);
    note('right facts among the doubts', right.filter((fact) => doubts.has(fact)).length);
    note('disputes', record.disputes?.length ?? 0);
  }
} finally {
  await reader.close();
}

console.log(`Per document, of ${figures.get('changes')?.length ?? 0}:`);
for (const [label, all] of figures) {
  const middle = all.toSorted((a, b) => a - b).slice((all.length - 1) >> 1, (all.length >> 1) + 1);
  console.log(`  ${label}: mean ${mean(all)?.toFixed(1)}, median ${mean(middle)}`);
}
