// Scores the model answers in a store against gold, and the profiles that they teach. See docs/assist.md.
//
//   node evaluation/assist-run.ts --gold DIR --store STORE
//
// The store must hold all labelled PDFs, imported with --no-split. DIR has one folder per organisation.

import { hash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import { goldOf } from '../pipeline/corrections/gold.ts';
import { readMeeting } from '../pipeline/inputs/meeting-pages.ts';
import { extractPages, extractRuleFacts } from '../pipeline/run/extract-pages.ts';
import { openStore } from '../pipeline/store/address.ts';
import type { Store } from '../pipeline/store/store.ts';
import { profileVersion } from '../schemas/profile.ts';
import type { MinutesRecord } from '../schemas/record.ts';
import { compareRecord } from './comparison.ts';
import { type GoldDocument, readGold } from './gold-set.ts';
import { isHeldOut } from './held-out.ts';
import { type Example, exampleOf } from './learning/example.ts';
import { learnProfile } from './learning/learn.ts';
import { f1, overall, overallGroups, sum } from './tally.ts';

interface Result extends GoldDocument {
  readonly wasSent: boolean;
  readonly rules: MinutesRecord;
  /** With the model's answer if it was sent, otherwise with the profile that the answers taught. */
  readonly helped: MinutesRecord;
}

async function resultsOf(store: Store, golds: readonly GoldDocument[]): Promise<Result[]> {
  const documents = await Array.fromAsync(golds, async (labelled) => {
    const { pages, inputs } = await readMeeting(store, hash('sha256', await readFile(labelled.pdf)));
    const answers = inputs.filter(({ kind }) => kind === 'model');
    return {
      pages,
      answers,
      result: { ...labelled, wasSent: answers.length > 0, rules: (await extractPages(pages)).record },
    };
  });
  const results: Result[] = [];
  const examples: Example[] = [];
  for (const { pages, answers, result } of documents.filter((each) => each.result.wasSent)) {
    const { record } = await extractPages(pages, undefined, undefined, undefined, answers);
    if (record.extraction.model) examples.push(await exampleOf(goldOf(record), await extractRuleFacts(pages)));
    results.push({ ...result, helped: record });
  }
  const profiles =
    examples.length > 1 ? [learnProfile(examples, { formatVersion: profileVersion, name: 'taught' }).profile] : [];
  for (const { pages, result } of documents.filter((each) => !each.result.wasSent))
    results.push({ ...result, helped: (await extractPages(pages, undefined, undefined, { profiles })).record });
  return results;
}

/** F1 in points, if the documents in `helped` get help. */
function scores(results: readonly Result[], helped: readonly Result[]): Record<string, number | null> {
  const tallies = sum(
    results.map((each) => compareRecord(each.gold, helped.includes(each) ? each.helped : each.rules).tallies),
  );
  const points = (score: number | null): number | null => score && Number((100 * score).toFixed(1));
  const groups = overallGroups.map((group) => [group, points(f1(tallies[group]))]);
  return {
    minutes: results.length,
    helped: helped.length,
    overall: points(overall(tallies)),
    ...Object.fromEntries(groups),
  };
}

function report(title: string, results: readonly Result[]): void {
  const quality = ({ rules }: Result): number => rules.extraction.quality ?? 0;
  const sent = results.filter(({ wasSent }) => wasSent).sort((a, b) => quality(a) - quality(b));
  const unseen = results.filter(({ wasSent }) => !wasSent);
  const total = (count: (extraction: MinutesRecord['extraction']) => number | undefined): number =>
    sent.reduce((all, { helped }) => all + (count(helped.extraction) ?? 0), 0);
  console.log(title, {
    pages: total(({ pages }) => pages.length),
    answersUsed: total(({ model }) => model && 1),
    anchored: total(({ model }) => model?.anchored),
    dropped: total(({ model }) => model?.dropped),
    meanEstimatedQuality: total((extraction) => extraction.quality) / sent.length,
  });
  console.table({
    rules: scores(sent, []),
    'most doubtful third': scores(sent, sent.slice(0, Math.round(sent.length / 3))),
    'fair or poor': scores(
      sent,
      sent.filter(({ rules }) => ['fair', 'poor'].includes(rules.extraction.grade)),
    ),
    model: scores(sent, sent),
    'unseen, rules': scores(unseen, []),
    'unseen, taught': scores(
      unseen,
      unseen.filter(({ helped }) => helped.extraction.profile),
    ),
  });
}

const text = { type: 'string' } as const;
const { gold, store: address } = parseArgs({ options: { gold: text, store: text } }).values;
if (!gold || !address) throw new Error('Usage: node evaluation/assist-run.ts --gold DIR --store STORE');
const store = await openStore(address, { create: false });
const folders = Map.groupBy(await readGold(gold), ({ folder }) => folder).values();
const results = (await Array.fromAsync(folders, (golds) => resultsOf(store, golds))).flat();
report('All folders', results);
const heldOut = results.filter(({ folder }) => isHeldOut(folder));
if (heldOut.length > 0) report('Validation set', heldOut);
