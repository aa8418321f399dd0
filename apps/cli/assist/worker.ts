// The part of `minutebook work` that serves the language model.

import { openClient } from '#assist/endpoint/client.ts';
import { openCoordination } from '#assist/endpoint/coordination.ts';
import type { ModelSettings } from '#assist/endpoint/settings.ts';
import { silenceText } from '#assist/endpoint/silence.ts';
import { runJobs } from '#assist/runs/job-runner.ts';
import { openRefresher } from '#catalogue/live/indexer.ts';
import { localBoundary } from '#catalogue/protection/local.ts';
import { openLearnerProcess } from '#operations/services/teaching/learner-process.ts';
import { openRebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { demandRedis } from '#pipeline/system/config/services.ts';
import type { Settings } from '../settings.ts';
import { notice, oneLine } from '../terminal.ts';
import { showAssistReport } from './report.ts';

export async function startModelWork(
  model: ModelSettings,
  { store: address, modelRate }: { readonly store: string; readonly modelRate: number },
  settings: Settings,
): Promise<{ close(): Promise<void> }> {
  const { json, quiet, jobs } = settings;
  const log = (kind: string, event: object): void =>
    notice(JSON.stringify({ time: new Date().toISOString(), kind, ...event }));
  const onError = (message: string): void => {
    if (json) log('model', { message });
    else if (!quiet) notice(oneLine(`model: ${message}`, Infinity));
  };
  const [redis, store] = [await demandRedis(), await openStore(address, { create: false })];
  const client = await openClient(model.endpoint);
  const coordination = openCoordination(redis, store);
  const closing = new AbortController();
  const { signal } = closing;
  const rebuilder = openRebuilder({ store, address });
  const refresher = openRefresher(address);
  const running = runJobs({
    store,
    protect: localBoundary(store, { update: (file) => refresher.refresh({ file }) }),
    rebuilder,
    client,
    settings: model.request,
    jobs,
    signal,
    onError,
    onSilence: (silence) => onError(silenceText(silence)),
    onDocument: (result) => json && log('model', result),
    awaitTurn: (stopped) => coordination.awaitTurn(modelRate, stopped),
    exclusively: coordination.exclusively,
    openTeaching: openLearnerProcess(address, signal).openTeaching,
    onReport: (report) => (json ? log('model-run', report) : showAssistReport(report, settings, {}, notice)),
  });
  return {
    async close() {
      closing.abort();
      await Promise.all([refresher.close(), running]);
      await rebuilder.close();
      coordination.close();
    },
  };
}
