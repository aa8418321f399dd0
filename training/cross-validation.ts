// Scores each member of the ensemble on the organisations that it did not train on, and calibrates confidences there.
import { calibrate, type Sample } from '../evaluation/calibration/fit.ts';
import { calibrationReport } from '../evaluation/calibration/report.ts';
import { compareRecord } from '../evaluation/comparison.ts';
import { sum } from '../evaluation/tally.ts';
import { withheldItems } from '../extractors/access/withheld.ts';
import { type CalibrationTable, identityTable } from '../extractors/confidence.ts';
import type { MinutesFacts } from '../extractors/facts/facts.ts';
import { validate } from '../extractors/validation/validate.ts';
import { extractDraft } from '../pipeline/run/extract-pages.ts';
import type { Network } from '../pipeline/tagger/network.ts';
import type { MinutesRecord } from '../schemas/record.ts';
import type { TrainingDocument } from './data/corpus.ts';
import { markdownTable, points, scoreTable } from './score-table.ts';

export interface CrossValidation {
  readonly table: CalibrationTable;
  /** Markdown. It names no document. */
  readonly report: string;
  /** Every error on real minutes, for deciding which minutes to write next. */
  readonly misses: readonly object[];
}

interface ClosureResult {
  readonly isClosed: boolean;
  readonly rules: boolean;
  readonly tagger: boolean;
}

export function recordOf(facts: MinutesFacts, table?: CalibrationTable): MinutesRecord {
  return validate(facts, { sha256: '', name: '', size: 0 }, { pipelineVersion: '', configHash: '' }, table).record;
}

/** `members` has one network per fold. */
export async function crossValidate(
  documents: readonly TrainingDocument[],
  members: readonly Network[],
): Promise<CrossValidation> {
  const samples: (Sample & { name: string; rules: MinutesRecord })[] = [];
  const closures: ClosureResult[] = [];
  for (const { name, fold, gold, organisation, load } of documents) {
    const member = members[fold ?? -1];
    if (!member) continue;
    const { document, isClosed = false } = await load(0);
    const facts = await extractDraft(document, member);
    const [record, rules] = [recordOf(facts, identityTable), recordOf(await extractDraft(document, null))];
    if (gold)
      samples.push({
        name,
        set: 'cross-validation',
        organisation,
        weight: 1,
        gold,
        record,
        rules,
        missed: facts.missed,
      });
    else closures.push({ isClosed, rules: showsClosure(rules), tagger: showsClosure(record) });
  }
  const { table, heldOut } = calibrate(samples);
  const scores = new Map([
    [`${samples.length} minutes, rules`, sum(samples.map(({ gold, rules }) => compareRecord(gold, rules).tallies))],
    ['one member', sum(samples.map(({ gold, record }) => compareRecord(gold, record).tallies))],
  ]);
  return {
    table,
    report: [scoreTable(scores), closureTable(closures), calibrationReport(heldOut)].join('\n\n'),
    misses: samples.flatMap(({ name, gold, record }) =>
      compareRecord(gold, record).misses.map((miss) => ({ name, ...miss })),
    ),
  };
}

function showsClosure(record: MinutesRecord): boolean {
  const { closures = [] } = record;
  return closures.length > 0 || withheldItems(record, closures).size > 0;
}

function closureTable(results: readonly ClosureResult[]): string {
  const rows = [true, false].map((isClosed) => {
    const own = results.filter((each) => each.isClosed === isClosed);
    const share = (system: 'rules' | 'tagger'): string =>
      points(own.filter((each) => each[system]).length / own.length);
    return [isClosed ? 'with a closure' : 'without', own.length, share('rules'), share('tagger')];
  });
  return markdownTable(['invented minutes', 'documents', '% with a closure found, rules', 'with one member'], rows);
}
