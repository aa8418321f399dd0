// Entry point of the library's host process: runs the client's calls, and exits when the client disconnects.

import { faultOf } from '../../../pipeline/run/result.ts';
import { stopSignals } from '../../../pipeline/stop-signals.ts';
import type { CallContext, Request, Response, Results } from '../protocol.ts';
import { correct, getCorrections, getMaskSuggestions } from './corrections.ts';
import { closeWorkers, extractFile } from './extract.ts';
import { importPaths } from './import.ts';
import { publish } from './publish.ts';
import { getRecord, listChanges, open, queryCatalogue, searchCatalogue } from './read.ts';

const methods: { [Method in keyof Results]: (input: unknown, context: CallContext) => Promise<Results[Method]> } = {
  extract: extractFile,
  open,
  import: importPaths,
  get: getRecord,
  corrections: getCorrections,
  maskSuggestions: getMaskSuggestions,
  correct,
  search: searchCatalogue,
  query: queryCatalogue,
  changes: listChanges,
  publish,
};

/** Milliseconds for a graceful shutdown. */
const shutdownTimeout = 10_000;

const calls = new Map<number, { readonly stop: AbortController; readonly done: Promise<void> }>();

function send(response: Response): void {
  // A failed send means that the client has gone, which `disconnect` handles.
  process.send?.(response, () => undefined);
}

async function answer({ id, method, input }: Extract<Request, { kind: 'call' }>, signal: AbortSignal): Promise<void> {
  try {
    const value = await methods[method](input, {
      signal,
      onProgress: (progress) => send({ kind: 'progress', id, progress }),
    });
    send({ kind: 'result', id, value });
  } catch (error) {
    const { code, message } = faultOf(error, method);
    send({ kind: 'error', id, code, message });
  }
}

process.on('message', (request: Request) => {
  if (request.kind === 'abort') return calls.get(request.id)?.stop.abort();
  const stop = new AbortController();
  calls.set(request.id, { stop, done: answer(request, stop.signal).finally(() => calls.delete(request.id)) });
});

async function shutDown(): Promise<void> {
  setTimeout(() => process.exit(), shutdownTimeout);
  for (const { stop } of calls.values()) stop.abort();
  await Promise.all([...calls.values()].map(({ done }) => done));
  await closeWorkers();
  process.exit();
}

// The client may have exited while this program was loading.
if (process.connected) process.on('disconnect', shutDown);
else process.exit();
// A terminal sends Ctrl-C to every process; the caller decides what it means.
for (const signal of stopSignals) process.on(signal, () => undefined);
