// Runs the library's `archive.import` and `archive.retry`, which report each document.
import type { CompletedRun, RunHooks } from '#operations/runs/run.ts';
import { profileOfOutcome } from '#pipeline/jobs/intake/local/report.ts';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import { asImported, type Source } from '#pipeline/readers/formats/source.ts';
import { errorTable, MinutebookError } from '#pipeline/system/errors.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import type { Results } from '../methods.ts';
import type { ImportedDocument, ImportProgress, ImportReport } from '../types.ts';
import { runTask } from './archive.ts';

type Context = CallContext<ImportProgress>;

export async function importPaths(input: unknown, { signal, emit }: Context): Promise<ImportReport> {
  const run = await runTask('import', input, { ...progressHooks(emit), signal });
  return reportOf(run, Object(input).options?.joinPages === true);
}

export async function retry(input: unknown, { signal, emit }: Context): Promise<Results['retry']> {
  const run = await runTask('retry', input, { ...progressHooks(emit), signal });
  const { read, partlyRead, failed, documents } = reportOf(run, false);
  return { read, partlyRead, failed, documents, lostApprovals: run.report.lostApprovals ?? [], warnings: run.warnings };
}

function progressHooks(emit: Context['emit']): RunHooks {
  let imported: readonly Source[] | undefined;
  let [planned, done] = [0, 0];
  const onOutcome = (outcome: Outcome): void => {
    const { source } = outcome;
    if (source.folder && imported && !imported.includes(source))
      imported = asImported(imported, (single) => single === source);
    for (const document of documentOf(outcome)) emit({ done: ++done, total: imported?.length ?? planned, document });
  };
  return {
    onOutcome,
    onListed(sources) {
      imported = sources;
    },
    onStart(total) {
      planned = total;
    },
    onLeftOut(source) {
      imported = imported?.filter((other) => other !== source);
    },
  };
}

function reportOf({ stop, outcomes, report, reportError }: CompletedRun, joinPages: boolean): ImportReport {
  if (stop !== null) throw new MinutebookError(stop.code, stop.message);
  if (reportError) throw reportError;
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
    ...((joined || joinPages) && { joined: joined ?? [] }),
    ...(notJoined && { notJoined }),
    ...(metadata && { metadata }),
    ...(replacements && { replacements }),
    ...(report.restored && { restored: report.restored }),
    ...(report.unordered && { unordered: report.unordered }),
    ...(report.renamed && { renamed: report.renamed }),
    ...(report.failedDownloads && { failedDownloads: report.failedDownloads }),
    ...(report.gone && { gone: report.gone }),
    ...(report.returned && { returned: report.returned }),
    ...(report.stillNeedApproval && { stillNeedApproval: report.stillNeedApproval }),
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
    error: fault && { code: fault.code, message: fault.message, advice: fault.advice ?? errorTable[fault.code].advice },
  };
  return [document];
}
