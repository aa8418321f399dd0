// Started by tagger.ts: extracts one synthetic document in a new process, and prints its footprint as JSON.
//
//   node bench/tagger-process.ts PAGES tagger|rules
import { extractPages, extractPagesWithoutTagger } from '../pipeline/run/extract-pages.ts';
import { installedNetwork } from '../pipeline/tagger/network.ts';
import { documentOf } from '../tests/extractors/typeset.ts';
import { linesOf } from './invented-minutes.ts';

export interface Footprint {
  /** What loading the runtime and the model added. Times are in milliseconds. */
  readonly start: { readonly wall: number; readonly cpu: number; readonly megabytes: number };
  readonly peakMegabytes: number;
}

const [pages, mode] = process.argv.slice(2);
const before = { wall: performance.now(), cpu: process.cpuUsage(), rss: process.memoryUsage.rss() };
if (mode === 'tagger') await installedNetwork();
const { user, system } = process.cpuUsage(before.cpu);
const start = {
  wall: performance.now() - before.wall,
  cpu: (user + system) / 1000,
  megabytes: (process.memoryUsage.rss() - before.rss) / 2 ** 20,
};
const document = documentOf(...Array.from({ length: Number(pages) }, (_, page) => linesOf(0, page)));
await (mode === 'tagger' ? extractPages(document) : extractPagesWithoutTagger(document));
const footprint: Footprint = { start, peakMegabytes: process.resourceUsage().maxRSS / 2 ** 10 };
console.log(JSON.stringify(footprint));
