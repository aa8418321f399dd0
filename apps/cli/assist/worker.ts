// The part of `minutebook work` that serves the language model: the store's jobs, and the queue of `assist --enqueue`.
import { demandRedis } from '../../../pipeline/config/services.ts';
import { openRebuilder } from '../../../pipeline/inputs/rebuild.ts';
import { type ModelClient, openClient } from '../../../pipeline/model/client.ts';
import { openCoordination } from '../../../pipeline/model/coordination.ts';
import { openModelWorker } from '../../../pipeline/model/queue.ts';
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
  const show = (event: { readonly name?: string; readonly message?: string }): void => {
    if (json) log('model', event);
    else if (event.message && !quiet) notice(oneLine(`${event.name ?? 'model'}: ${event.message}`, Infinity));
  };
  const [redis, store] = [await demandRedis(), await openStore(address, { create: false })];
  const direct = await openClient(model.endpoint);
  const coordination = openCoordination(redis, store);
  const client: ModelClient = async (request, signal) => {
    await coordination.awaitTurn(modelRate, signal);
    return direct(request, signal);
  };
  const closing = new AbortController();
  const { signal } = closing;
  const rebuilder = openRebuilder({ store, address });
  const onError = (message: string): void => show({ message });
  const shared = { store, rebuilder, client, settings: model.request, jobs, signal, onError };
  const queue = openModelWorker({ ...shared, redis, requestsPerMinute: modelRate, onDocument: show });
  const running = runJobs({
    ...shared,
    exclusively: coordination.exclusively,
    openTeaching: openLearnerProcess(address, signal).openTeaching,
    onReport: (report) => (json ? log('model-run', report) : showAssistReport(report, settings, {}, notice)),
  });
  return {
    async close() {
      const closed = queue.close();
      closing.abort();
      await Promise.all([closed, running]);
      await rebuilder.close();
      coordination.close();
    },
  };
}
