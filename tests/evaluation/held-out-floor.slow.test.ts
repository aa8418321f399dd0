// An accuracy floor that needs no real documents. See fixtures/held-out/README.md.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { compareRecord } from '#evaluation/comparison.ts';
import { overall, sum, type Tallies } from '#evaluation/tally.ts';
import { extractPages, extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { inventedPages } from '#training/data/invented.ts';
import { goldFromMarkup } from '#training/data/markup-gold.ts';

/** About three points under the measured F1, which leaves room for retraining. */
const floor = 0.89;
const typesettings = [0, 1, 2];
const read = (pattern: string) =>
  fs
    .globSync(path.join(packageRoot, pattern))
    .map((file) => ({ name: path.basename(file, '.txt'), markup: fs.readFileSync(file, 'utf8') }));
const heldOut = read('fixtures/held-out/*.txt');

async function score(extract: typeof extractPages | typeof extractPagesWithoutTagger) {
  const tallies: Tallies[] = [];
  for (const { name, markup } of heldOut)
    for (const variant of typesettings) {
      const { record } = await extract(inventedPages(markup, name, variant).document);
      tallies.push(compareRecord(goldFromMarkup(markup, name.slice(0, 2)), record).tallies);
    }
  return overall(sum(tallies)) ?? 0;
}

it('keeps its F1 on held-out synthetic minutes, where the tagger beats the rules', async () => {
  const [tagger, rules] = [await score(extractPages), await score(extractPagesWithoutTagger)];
  expect(tagger).toBeGreaterThan(floor);
  expect(tagger).toBeGreaterThan(rules);
}, 300_000);

it('trains on no paragraph of the held-out minutes', () => {
  const paragraphs = ({ markup }: { markup: string }) => markup.split('\n').filter((line) => line.length > 100);
  const trained = new Set(read('training/minutes/*/*.txt').flatMap(paragraphs));
  expect(heldOut.map(paragraphs).filter((own) => own.length === 0)).toEqual([]);
  expect(heldOut.flatMap(paragraphs).filter((line) => trained.has(line))).toEqual([]);
});
