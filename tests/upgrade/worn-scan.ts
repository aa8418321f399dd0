// What must hold for the frozen stores of the worn scan, however its pages are read.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect } from 'vitest';
import { inkOf } from '#fixtures/worn-minutes.ts';
import { openPublicPdfs } from '#pipeline/public/pdf/public-pdf.ts';
import { publicView } from '#pipeline/public/view.ts';
import { type OcrWord, ocrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { readText } from '#pipeline/store/records/repository.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { assumeProtected } from '../protected.ts';
import { newFolder } from './frozen-store.ts';

/** The range of grey values, of 255, in the place of some words. Letters have a wide one, and paint has none. */
function contrastOf(file: string, words: string): number {
  const [x, y, width, height] = inkOf(words).map((points) => Math.round(2 * points));
  const crop = ['-x', x, '-y', y, '-W', width, '-H', height].map(String);
  const image = execFileSync('pdftoppm', ['-r', '144', '-l', '1', '-gray', ...crop, file]);
  const pixels = image.subarray(-(width ?? 0) * (height ?? 0));
  return Math.max(...pixels) - Math.min(...pixels);
}

/** Changes the words that OCR has cached, as another version of it might read them. */
export function changeCachedOcr(folder: string, change: (word: OcrWord, page: number) => OcrWord[]): void {
  for (const cached of fs.globSync(path.join(folder, 'ocr/*/*-*/*.json.gz'))) {
    const page = ocrPage.parse(JSON.parse(gunzipSync(fs.readFileSync(cached)).toString()));
    const words = page.words.flatMap((word) => change(word, page.page));
    fs.rmSync(cached);
    fs.writeFileSync(cached, gzipSync(JSON.stringify({ ...page, words })));
  }
}

export const scrambled = (word: OcrWord): OcrWord => ({
  ...word,
  text: word.text.replace(/\p{L}+/u, (letters) => [...letters.toLowerCase()].sort().join('')),
  confidence: 0.6,
});

export async function readWorn(folder: string) {
  const store = await openFolderStore(folder, { create: false });
  const [found] = await meetingsIn(store);
  if (!found) throw new Error('The store has no record.');
  const { ref, ...record } = found;
  return { store, ref, record, text: Buffer.from(await readText(store, record, ref.version)).toString() };
}

export async function expectEditsHold(folder: string) {
  const { record, text } = await readWorn(folder);
  expect(record.review?.unanchored).toEqual([]);
  expect(record.items[0]?.decisions[0]?.outcome).toBe('rejected');
  expect(record.attendance.map(({ name }) => name)).toContain('Cora Reade');
  expect(text).toContain('The eleven lamps were cleaned between the meetings.');
  expect(text.match(/lamps w/g)).toHaveLength(1);
  const published = JSON.stringify(publicView(record, text).record);
  expect(published).toMatch(/from\s+█+ was /);
  expect(published).toMatch(/, █+,? had /);
  expect(published).not.toMatch(/pigsty|salary|guin|neighbours/i);
}

export async function expectInkCovered(folder: string) {
  const { store, ref, record } = await readWorn(folder);
  const file = path.join(newFolder(), 'public.pdf');
  const pdfs = await openPublicPdfs(await assumeProtected(store));
  await pdfs.write(record, ref.version, file).finally(pdfs.close);
  expect(contrastOf(file, 'members')).toBeGreaterThan(80);
  for (const words of ['Hester', 'Weedlebee', 'Peregrine', 'Beezeley', 'The neighbours'])
    expect(contrastOf(file, words), words).toBeLessThan(30);
}
