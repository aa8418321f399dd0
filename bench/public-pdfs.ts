// Measures the size and time of rebuilt pages for the documents of a store: node bench/public-pdfs.ts STORE

import { localBoundary } from '#catalogue/protection/local.ts';
import { exitOnBadInput } from '#evaluation/script-errors.ts';
import { openPublicPdfs } from '#pipeline/public/pdf/public-pdf.ts';
import { readPublicView } from '#pipeline/public/view.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { currentRecords, readRecord } from '#pipeline/store/records/repository.ts';

const targetKilobytes = 150;

/** Each page is written after its image and text. What follows the last one is shared among them. */
function pageKilobytes(bytes: Uint8Array): number[] {
  const parts = Buffer.from(bytes).toString('latin1').split('/Type /Page /Parent');
  const rest = parts.pop()?.length ?? 0;
  return parts.map(({ length }) => (length + rest / parts.length) / 1000);
}

exitOnBadInput();
const store = await localBoundary(await openStore(process.argv[2] ?? 'minutes-store', { create: false }))();
const pdfs = await openPublicPdfs(store);
const measured: { kind: string; kilobytes: number; seconds: number }[] = [];
for await (const ref of currentRecords(store)) {
  const record = (await readRecord(store, ref))?.record;
  if (!record || (await readPublicView(store, record, ref.version)).record === null) continue;
  const start = performance.now();
  const { bytes, pages } = await pdfs.build(record, ref.version);
  const seconds = (performance.now() - start) / 1000 / pages.length;
  for (const [index, kilobytes] of pageKilobytes(bytes).entries()) {
    const source = record.extraction.pages.find(({ number }) => number === pages[index])?.textSource;
    measured.push({ kind: source === 'text-layer' ? 'text layer' : 'OCR', kilobytes, seconds });
  }
}
await pdfs.close();

for (const [kind, pages] of Map.groupBy(measured, (page) => page.kind)) {
  const sizes = pages.map(({ kilobytes }) => Math.round(kilobytes)).sort((a, b) => a - b);
  const seconds = pages.reduce((sum, page) => sum + page.seconds, 0) / pages.length;
  const over = sizes.filter((size) => size > targetKilobytes).length;
  console.log(
    `${kind}: ${sizes.length} pages, median ${sizes[sizes.length >> 1]} kB, largest ${sizes.at(-1)} kB, ` +
      `${over} over ${targetKilobytes} kB, ${seconds.toFixed(1)} s per page`,
  );
}
