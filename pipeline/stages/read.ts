// A PDF into its page models: out of the store if they are there, otherwise read in the sandbox and kept.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { withTranscription } from '#pipeline/readers/formats/transcriptions/apply.ts';
import { companionsIn } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { recoverGlyphs } from '#pipeline/readers/ocr/glyphs/recovery.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { gzipped, readCache } from '#pipeline/store/objects/cache.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import { type Companions, type PageModel, pageModel, type ReadDocument, readDocument } from '#schemas/pages.ts';
import type { Carried, Context, Stage } from './stage.ts';

/** Checks each page without keeping zod's copy of it, which would double the memory of a volume. */
const cachedDocument = readDocument.extend({
  pages: z.array(z.custom<PageModel>((page) => pageModel.safeParse(page).success)),
});

/** Second stage. A page model that cannot be used any more is noted, dropped and made anew: it is only a copy. */
export const read: Stage<Original, Carried<ReadDocument>> = {
  ...labelOf('read'),
  async run(original, context) {
    const inputs = context.inputs ?? (context.isFirstReading ? [] : await readInputs(context.store, original.sha256));
    const companions = companionsIn(inputs);
    const companion = companions.conversion ?? companions.styleSheets;
    const variant = companion ? `-${hash('sha256', companion).slice(0, 12)}` : '';
    const key = keys.pages(original.sha256, context.build.readVersion + variant);
    const kept = context.isFirstReading ? null : await readCache(key, cachedDocument, context);
    const document = kept ?? (await readAndKeep(original, key, context, companions));
    const recovered = await recoverGlyphs(document, original, context);
    return { original, content: await withTranscription(recovered, original, { ...context, inputs }) };
  },
};

async function readAndKeep(
  original: Original,
  key: string,
  { store, read, signal }: Context,
  companions: Companions,
): Promise<ReadDocument> {
  const document = await read(original.path, signal, companions);
  if (isWhole(document)) await keep(store, key, document);
  return document;
}

/** Pages that failed or were left out may be so for want of time: another run may fare better, so these are not kept. */
export function isWhole({ info, pages }: ReadDocument): boolean {
  return pages.length === info.pageCount && pages.every((page) => page.failed === null);
}

async function keep(store: Store, key: string, document: ReadDocument): Promise<void> {
  await store.putIfAbsent(key, gzipped(document));
}
