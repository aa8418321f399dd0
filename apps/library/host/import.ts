// Runs the library's `archive.import`.

import os from 'node:os';
import { resolveConfiguration } from '../../../pipeline/config/options.ts';
import { errorTable, MinutebookError } from '../../../pipeline/errors.ts';
import { openFindingAid } from '../../../pipeline/metadata/open.ts';
import { wantsModel } from '../../../pipeline/model/settings.ts';
import type { CallContext } from '../../../pipeline/processes/protocol.ts';
import { currentOutcomes } from '../../../pipeline/run/current-outcomes.ts';
import { eachNewContent, type Outcome } from '../../../pipeline/run/entries.ts';
import { profileOfOutcome, profileUsage } from '../../../pipeline/run/report.ts';
import { runDocuments } from '../../../pipeline/run/run.ts';
import { listSources } from '../../../pipeline/run/sources.ts';
import { joinedFolders } from '../../../pipeline/sources/page-folders.ts';
import { asImported } from '../../../pipeline/sources/source.ts';
import { openStore } from '../../../pipeline/store/address.ts';
import { isS3Address } from '../../../pipeline/store/s3-address.ts';
import type { ImportedDocument, ImportProgress, ImportReport } from '../types.ts';
import { inputs, parseInput, resolveOffer } from './inputs.ts';
import { modelPlan, runModel } from './model.ts';

export async function importPaths(
  input: unknown,
  { signal, emit }: CallContext<ImportProgress>,
): Promise<ImportReport> {
  const { archive, paths, options } = parseInput(inputs.import, input);
  const configuration = resolveConfiguration(options);
  const plan = wantsModel(options) && modelPlan(options);
  const aid = await openFindingAid(options);
  const { sources, skipped } = await listSources(paths, isS3Address(archive.store) ? null : archive.store, options);
  let documents: ImportedDocument[] = [];
  let imported = sources;
  const { stop, outcomes, hadProfiles } = await runDocuments({
    command: 'import',
    store: archive.store,
    configuration,
    offer: await resolveOffer(options),
    jobs: options.jobs ?? os.availableParallelism(),
    signal,
    total: sources.length,
    entries: (intake) => eachNewContent(sources, intake, { aid, skipped }),
    onOutcome(outcome) {
      const { source, status } = outcome;
      if (source.folder && !imported.includes(source)) imported = asImported(imported, (single) => single === source);
      if (status === 'stopped') return;
      const document = documentOf(outcome, status);
      documents.push(document);
      emit({ done: documents.length, total: imported.length, document });
    },
  });
  if (stop !== null) throw new MinutebookError(stop.code, stop.message);
  const files = new Set(outcomes.map(({ id }) => id));
  const assist = plan && (await runModel({ files }, plan, { address: archive.store, jobs: options.jobs, signal }));
  if (assist)
    documents = (await currentOutcomes(await openStore(archive.store, { create: false }), outcomes)).flatMap((one) =>
      one.status === 'stopped' ? [] : documentOf(one, one.status),
    );
  const count = (status: ImportedDocument['status']): number => documents.filter((one) => one.status === status).length;
  return {
    read: count('read'),
    partlyRead: count('partly-read'),
    failed: count('failed'),
    known: count('known'),
    duplicates: count('duplicate'),
    ...(hadProfiles && { unmatched: profileUsage(outcomes.map(profileOfOutcome)).unmatched }),
    ...(assist && { assist }),
    documents,
    skipped,
    ...((options.joinPages || imported.some(({ pages }) => pages)) && { joined: joinedFolders(imported) }),
    ...(aid && { metadata: aid.report() }),
  };
}

function documentOf(outcome: Outcome, status: ImportedDocument['status']): ImportedDocument {
  const { source, id, summary, fault } = outcome;
  const error = fault && { code: fault.code, message: fault.message, advice: errorTable[fault.code].advice };
  const profile = profileOfOutcome(outcome);
  return {
    path: source.path,
    id,
    status,
    grade: summary?.grade ?? null,
    ...(profile && { profile }),
    error,
  };
}
