// Set MINUTEBOOK_SEEDS to try more scans of each kind.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import { addArchiveMask } from '#pipeline/jobs/review/archive-masks.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { openRebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { meetingsIn } from '#tests/pipeline/volumes/samples.ts';
import { emptyFolder, exported, removeFolders } from '../exporting.ts';
import { displacedScan, displacements, maskedName } from './displaced-scans.ts';
import { colouredPixels, fileOf, imported, ocrText, pdftotext } from './reading.ts';

const seeds = Array.from({ length: Number(process.env.MINUTEBOOK_SEEDS ?? 2) }, (_, index) => index + 1);
const kinds = Object.keys(displacements) as (keyof typeof displacements)[];
const scans = kinds.flatMap((kind) => seeds.map((seed) => ({ kind, seed, name: `${kind} ${seed}.pdf` })));
const published = new Map<string, string>();

beforeAll(async () => {
  const store = await imported(
    Object.fromEntries(scans.map(({ kind, seed, name }) => [name, displacedScan(kind, seed)])),
  );
  const archive = { store, rebuilder: openRebuilder({ store, address: store.place }) };
  // A reviewer may release a page whose layer was found to be misaligned.
  for (const record of await meetingsIn(store))
    if (uncheckedPages(record).length > 0)
      await saveCorrection(archive, record.id, { author: 'clerk', edits: [{ op: 'release', page: 1 }] });
  await addArchiveMask(archive, maskedName, 'clerk');
  await archive.rebuilder.close();
  const { folder } = await exported(store, 'pdf', { onlyPublic: true });
  for (const { id, file } of await meetingsIn(store)) published.set(file.name, fileOf(folder, id));
});
afterAll(removeFolders);

const pdfOf = (name: string): string => published.get(name) ?? '';

function original(kind: keyof typeof displacements, seed: number): string {
  const file = path.join(emptyFolder(), 'scan.pdf');
  fs.writeFileSync(file, displacedScan(kind, seed));
  return file;
}

it.each(scans)('shows no ink of a masked name if the layer is $kind (seed $seed)', ({ kind, seed, name }) => {
  const [before, after] = [original(kind, seed), pdfOf(name)].map((file) => colouredPixels(file, 1, 100));
  expect(before?.red).toBeGreaterThan(500);
  expect(after?.red).toBe(0);
  expect(pdftotext(pdfOf(name))).toContain('Hollowbrook');
  expect(pdftotext(pdfOf(name))).not.toContain('Quorvax');
  // The other layers put words on bare paper. Those count as redacted, so their rows may be covered too.
  if (['exact', 'narrow name', 'narrow'].includes(kind)) expect(after?.blue).toBeGreaterThan(0.6 * (before?.blue ?? 0));
});

it('covers no more than the name where the words are where the layer says', () => {
  expect(ocrText(pdfOf('exact 1.pdf'))).toMatch(/the cheapest of them/u);
});

it('sets the text in type, without the image, if the layer may lie on other lines', () => {
  expect(colouredPixels(pdfOf('whole line 1.pdf'), 1).blue).toBe(0);
  expect(ocrText(pdfOf('whole line 1.pdf'))).toContain('three quotations');
});
