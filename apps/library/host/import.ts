// Runs the library's `archive.import`.

import os from 'node:os';
import { wantsModel } from '../../../assist/endpoint/settings.ts';
import { planImport } from '../../../operations/import.ts';
import { completeRun } from '../../../operations/run.ts';
import { resolveConfiguration } from '../../../pipeline/config/options.ts';
import { errorTable, MinutebookError } from '../../../pipeline/errors.ts';
import { asImported, type Source } from '../../../pipeline/formats/source.ts';
import { profileOfOutcome } from '../../../pipeline/intake/local/report.ts';
import type { CallContext } from '../../../pipeline/processes/protocol.ts';
import type { Outcome } from '../../../pipeline/workers/outcome.ts';
import type { ImportedDocument, ImportProgress, ImportReport } from '../types.ts';
import { inputs, parseInput, resolveOffer } from './inputs.ts';
import { modelPlan, runModel } from './model.ts';

export async function importPaths(
  input: unknown,
  { signal, emit }: CallContext<ImportProgress>,
): Promise<ImportReport> {
  const { archive, paths, options } = parseInput(inputs.import, input);
  const address = archive.store;
  const jobs = options.jobs ?? os.availableParallelism();
  const configuration = resolveConfiguration(options);
  const model = wantsModel(options) ? modelPlan(options) : undefined;
  const plan = await planImport({
    address,
    paths,
    options,
    catalogue: archive.catalogue,
    configuration,
    offer: await resolveOffer(options),
    readWithModel:
      model && ((scope) => runModel(scope, model, { address, catalogue: archive.catalogue, jobs, signal })),
  });
  let [imported, done] = [plan.sources, 0];
  const onOutcome = (outcome: Outcome): void => {
    const { source } = outcome;
    if (source.folder && !imported.includes(source)) imported = asImported(imported, (single) => single === source);
    for (const document of documentOf(outcome)) emit({ done: ++done, total: imported.length, document });
  };
  const onLeftOut = (source: Source): void => {
    imported = imported.filter((other) => other !== source);
  };
  const { stop, outcomes, report } = await completeRun(plan, { jobs, signal, onOutcome, onLeftOut });
  if (stop !== null) throw new MinutebookError(stop.code, stop.message);
  const { read, partlyRead, failed, known, skipped, profiles, assist, joined, notJoined, metadata, replacements } =
    report;
  return {
    read,
    partlyRead,
    failed,
    known,
    duplicates: report.duplicates.length,
    ...(profiles && { unmatched: profiles.unmatched }),
    ...(assist && { assist }),
    documents: outcomes.flatMap(documentOf),
    skipped,
    ...((joined || options.joinPages) && { joined: joined ?? [] }),
    ...(notJoined && { notJoined }),
    ...(metadata && { metadata }),
    ...(replacements && { replacements }),
    ...(report.returned && { returned: report.returned }),
  };
}

/** Empty for a file that was not finished. */
function documentOf(outcome: Outcome): ImportedDocument[] {
  const { source, id, status, summary, fault, duplicateOf } = outcome;
  if (status === 'stopped') return [];
  const { meetings, ignoredTranscriptions } = summary ?? {};
  const profile = profileOfOutcome(outcome);
  const document = {
    path: source.path,
    id,
    status,
    grade: summary?.grade ?? null,
    ...(profile && { profile }),
    ...(duplicateOf && { duplicateOf: duplicateOf.path }),
    ...(meetings && { meetings }),
    ...(ignoredTranscriptions && { ignoredTranscriptions }),
    error: fault && { code: fault.code, message: fault.message, advice: errorTable[fault.code].advice },
  };
  return [document];
}
