// Times the saving of a correction over HTTP, until the corrected record has arrived.
//
//   node bench/corrections.ts FILE.pdf...
import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { serveReview } from '../apps/server/review.ts';
import { openArchive } from '../index.ts';
import { defaultConfiguration } from '../pipeline/config/configuration.ts';
import { correctionState } from '../schemas/correction.ts';

const rounds = 10;

await using folder = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-bench-'));
const archive = await openArchive(folder.path);
const { documents } = await archive.import(process.argv.slice(2)).finally(archive.close);
const server = await serveReview({
  store: folder.path,
  configuration: defaultConfiguration,
  jobs: 1,
  port: 0,
  author: 'benchmark',
});
const headers = { authorization: `Bearer ${server.key}`, 'content-type': 'application/json' };
try {
  for (const { id } of documents) {
    const url = `${server.address}/v1/documents/${id}/corrections`;
    let state = correctionState.parse(await (await fetch(url, { headers })).json());
    const times: number[] = [];
    for (let round = 0; round < rounds; round++) {
      // Editing a heading is the slowest case, because the items are extracted twice.
      const body = JSON.stringify({
        revision: state.revision,
        edits: [{ op: 'set', fact: 'i1', values: { title: `Title ${round}` } }],
      });
      const start = performance.now();
      state = correctionState.parse(await (await fetch(url, { method: 'POST', headers, body })).json());
      times.push(Math.round(performance.now() - start));
    }
    const median = times.toSorted((a, b) => a - b)[rounds / 2];
    console.log(
      `${state.record.file.pageCount} pages: first ${times[0]} ms, median ${median} ms, load average ${os.loadavg()[0]}`,
    );
  }
} finally {
  await server.close();
}
