// Measures the memory of `assist` over many requests, against a scripted endpoint on loopback.
//
//   node --expose-gc bench/assist.ts [REQUESTS]
//
// One synthetic document is assisted again and again in a folder store, each time under a new model name so that no
// answer is reused. Records are not rebuilt: that happens in worker processes, as in an import.

import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { layOut } from '../extractors/layout/lay-out.ts';
import { assistDocument } from '../pipeline/model/assist.ts';
import { noUsage, withinBudget } from '../pipeline/model/budget.ts';
import { openClient } from '../pipeline/model/client.ts';
import { assistEach } from '../pipeline/model/run.ts';
import { openStore } from '../pipeline/store/address.ts';
import { answerTo, minutes, settings } from '../tests/pipeline/model/samples.ts';
import { fileOf, importFile } from '../tests/pipeline/volumes/samples.ts';
import { completion, startScriptedModel } from '../tests/servers/model.ts';

const requests = Number(process.argv[2] ?? 10_000);

await using folder = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-bench-'));
using server = await startScriptedModel((text) => completion(answerTo(text)));
const store = await openStore(folder.path, { create: true });
const file = fileOf('minutes.pdf', [minutes()]);
await importFile(store, file);

const { signal } = new AbortController();
const client = await openClient({ url: server.url, timeoutSeconds: 60 });
const usage = noUsage();
const send = withinBudget((request) => client(request, signal), usage);
const blocks = layOut(file.document).blocks.length;
const models = Array.from({ length: Math.ceil(requests / blocks) }, (_, i) => `model-${i}`);
const megabytes = (bytes: number): string => `${(bytes / 2 ** 20).toFixed(1)} MB`;
let done = 0;

await assistEach(models, {
  jobs: 4,
  signal,
  usage,
  isLive: true,
  // Each block becomes a request.
  assist: (model) =>
    assistDocument(file.id, { store, rebuilder: null, settings: { ...settings, model, chunkSize: 1 }, send }),
  onDocument() {
    server.received.length = 0;
    if (++done % Math.ceil(models.length / 10) !== 0) return;
    globalThis.gc?.();
    const { heapUsed, rss } = process.memoryUsage();
    console.log(`${usage.requests} requests: heap ${megabytes(heapUsed)}, resident ${megabytes(rss)}`);
  },
});
