// Scores the details of decisions against NAME.details.json, as a Markdown table of totals.
import fs from 'node:fs';
import { compareDetails, detailLabels } from '#evaluation/details.ts';
import { f1, precision, recall, type Tally } from '#evaluation/tally.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { markdownTable, points } from '../score-table.ts';

interface Detailed {
  readonly set: string;
  /** The file of the labels. */
  readonly labels: string;
  readonly record: MinutesRecord;
}

/** Dissent is left out, because its labels do not count everyone who voted against. */
const shown = new Set(['operative text', 'expenditure', 'elected people', 'elected people with office']);

/** A row with fewer labelled facts would be mostly chance. */
const minLabelled = 50;

export function detailTable(documents: readonly Detailed[]): string {
  const totals = new Map<string, Tally>();
  for (const { set, labels, record } of documents) {
    const gold = detailLabels.parse({ pdf: '', ...JSON.parse(fs.readFileSync(labels, 'utf8')) });
    const decisions = record.items.flatMap((item) => item.decisions);
    for (const [fact, own] of Object.entries(compareDetails(gold, decisions))) {
      if (!shown.has(fact)) continue;
      const key = `${set}: ${fact}`;
      const { right = 0, wrong = 0, missed = 0 } = totals.get(key) ?? {};
      totals.set(key, { right: right + own.right, wrong: wrong + own.wrong, missed: missed + own.missed });
    }
  }
  const present = [...totals].filter(([, { right, missed }]) => right + missed >= minLabelled);
  const rows = present.map(([fact, each]) => [
    fact,
    each.right + each.missed,
    each.right + each.wrong,
    ...[precision, recall, f1].map((measure) => points(measure(each))),
  ]);
  return markdownTable(['detail', 'labelled', 'extracted', 'precision', 'recall', 'F1'], rows);
}
