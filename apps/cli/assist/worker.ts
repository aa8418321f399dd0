// The part of `minutebook work` that serves the language model.
import { demandRedis } from '../../../pipeline/config/services.ts';
import { openRebuilder } from '../../../pipeline/inputs/rebuild.ts';
import { openClient } from '../../../pipeline/model/client.ts';
import { openCoordination } from '../../../pipeline/model/coordination.ts';
import { moveLegacyJobs } from '../../../pipeline/model/legacy-queue.ts';
import type { ModelSettings } from '../../../pipeline/model/settings.ts';
import { openStore } from '../../../pipeline/store/address.ts';
import { runJobs } from '../../../teaching/reading/job-runner.ts';
import { openLearnerProcess } from '../../server/teaching/learner-process.ts';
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
  const legacyQueue = moveLegacyJobs(redis, store, onError);
  const running = runJobs({
    store,
    rebuilder,
    client,
    settings: model.request,
    jobs,
    signal,
    onError,
    onDocument: (result) => json && log('model', result),
    awaitTurn: (stopped) => coordination.awaitTurn(modelRate, stopped),
    exclusively: coordination.exclusively,
    openTeaching: openLearnerProcess(address, signal).openTeaching,
    onReport: (report) => (json ? log('model-run', report) : showAssistReport(report, settings, {}, notice)),
  });
  return {
    async close() {
      closing.abort();
      await Promise.all([legacyQueue[Symbol.asyncDispose](), running]);
      await rebuilder.close();
      coordination.close();
    },
  };
}
