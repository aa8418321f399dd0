// Scores the teachers on the organisations that they did not train on, and calibrates confidences there.
import { calibrate, type Sample } from '#evaluation/calibration/fit.ts';
import { calibrationReport } from '#evaluation/calibration/report.ts';
import { compareRecord } from '#evaluation/comparison.ts';
import { sum, type Tallies } from '#evaluation/tally.ts';
import { annotateFound } from '#extractors/annotators/annotators.ts';
import { resolveWithoutHistory } from '#extractors/annotators/without-history.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { type CalibrationTable, identityTable } from '#extractors/confidence/confidence.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { validate } from '#extractors/validation/validate.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { HeldOut } from './held-out.ts';
import { markdownTable, points, scoreTable } from './score-table.ts';

export interface CrossValidation {
  readonly table: CalibrationTable;
  /** Markdown. It names no document. */
  readonly report: string;
  /** Every error on real minutes, for deciding which minutes to write next. */
  readonly misses: readonly object[];
}

export function recordOf(facts: MinutesFacts, table?: CalibrationTable): MinutesRecord {
  return validate(facts, { sha256: '', name: '', size: 0 }, { pipelineVersion: '', configHash: '' }, table).record;
}

type Extract = (each: HeldOut) => MinutesFacts | Promise<MinutesFacts>;

const factsOf: Extract = async ({ rules, candidates, tag }) =>
  assemble(annotateFound(await resolveWithoutHistory({ rules, candidates }, tag)));

/** Both lists hold the same documents, before and after rescoring. */
export async function crossValidate(plain: readonly HeldOut[], rescored: readonly HeldOut[]): Promise<CrossValidation> {
  const samples = await samplesOf(rescored, factsOf);
  const systems = {
    '': samples,
    ', without rescoring': await samplesOf(plain, factsOf),
    ', rules alone': await samplesOf(plain, ({ rules }) => assemble(rules)),
  };
  const scores = Object.entries(systems).flatMap(([system, all]) =>
    Array.from(
      Map.groupBy(all, ({ set }) => set),
      ([set, own]): [string, Tallies] => [
        `${set} (${own.length})${system}`,
        sum(own.map(({ gold, record }) => compareRecord(gold, record).tallies)),
      ],
    ),
  );
  const { table, heldOut } = calibrate(samples);
  return {
    table,
    report: [scoreTable(new Map(scores)), await closureTable(rescored), calibrationReport(heldOut)].join('\n\n'),
    misses: samples.flatMap(({ name, gold, record }) =>
      compareRecord(gold, record).misses.map((miss) => ({ name, ...miss })),
    ),
  };
}

async function samplesOf(all: readonly HeldOut[], extract: Extract): Promise<(Sample & { name: string })[]> {
  const samples = [];
  for (const each of all) {
    const { name, kind, organisation, gold } = each.document;
    if (!gold) continue;
    const facts = await extract(each);
    const record = recordOf(facts, identityTable);
    samples.push({ name, set: kind, organisation, weight: 1, gold, record, missed: facts.missed });
  }
  return samples;
}

function showsClosure(facts: MinutesFacts): boolean {
  const record = recordOf(facts);
  const { closures = [] } = record;
  return closures.length > 0 || withheldItems(record, closures).size > 0;
}

async function closureTable(all: readonly HeldOut[]): Promise<string> {
  const rows = await Array.fromAsync([true, false], async (isClosed) => {
    const own = all.filter((each) => each.document.origin === 'invented' && each.isClosed === isClosed);
    const share = async (extract: Extract): Promise<string> => {
      const found = await Array.fromAsync(own, async (each) => showsClosure(await extract(each)));
      return points(found.filter(Boolean).length / own.length);
    };
    return [
      isClosed ? 'with a closure' : 'without',
      own.length,
      await share(({ rules }) => assemble(rules)),
      await share(factsOf),
    ];
  });
  return markdownTable(['invented minutes', 'documents', '% with a closure found, rules', 'with a teacher'], rows);
}
