// Runs short minutes through extraction and the public view.
import { expect } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { documentOf } from '../typeset.ts';
import { type Language, page } from './closure-pages.ts';

/** The numbers of the published items, or null for a closed document. "Zebra" is closed text. */
export async function published(language: Language, script: string) {
  const lines = page(language, script).flatMap((line) => line.match(/\S.{0,84}(?= |$)/gu) ?? ['']);
  const view = publicView((await extractPages(documentOf(lines))).record);
  expect(JSON.stringify(view)).not.toMatch(/zebra/iu);
  return view.record?.items.flatMap(({ number }) => number?.match(/\d+$/u) ?? []).join('') ?? null;
}
