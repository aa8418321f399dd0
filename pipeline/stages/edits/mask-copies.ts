// Copies archive masks into the corrections of a file.

import { correctionLog, type LoggedCorrection } from '#extractors/annotators/corrections/log.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { matchesIn, searchable } from '#extractors/privacy/masks/matches.ts';
import { matchesOnPages } from '#extractors/privacy/masks/page-matches.ts';
import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { correctionVersion } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { ArchiveMask } from '#schemas/edits/masks.ts';

/** Also if it is undone, which exempts the file from the mask. */
export function copyOf(mask: ArchiveMask, inputs: readonly DocumentInput[]): LoggedCorrection | undefined {
  return correctionLog(inputs).find((entry) => !entry.inherited && isFrom(mask, entry));
}

/** True for the copy of an archive mask, and for the masks of the name's other spellings. */
export function isFrom({ id }: ArchiveMask, { changes }: LoggedCorrection): boolean {
  return changes.some((each) => each.op === 'mask' && each.archive === id);
}

/** A job may run twice. The copy has the author and time of the mask, so that it has the same bytes whenever it is made. */
export async function appendCopy(store: Store, fileId: string, mask: ArchiveMask): Promise<void> {
  const { id, quote, author, time } = mask;
  const changes = [{ op: 'mask', quote, lines: [], everywhere: [], archive: id }];
  const data = { formatVersion: correctionVersion, author, time, changes };
  await appendInput(store, fileId, (inputs) => (copyOf(mask, inputs) ? null : { kind: 'correction', at: null, data }));
}

/** What the public may see of a file besides its pages: its name, supplied metadata and typed values. */
export function unprintedText(name: string, inputs: readonly DocumentInput[]): string {
  const texts = [name];
  JSON.stringify(inputs, (key, value: unknown) => {
    if (['author', 'quote', 'seen'].includes(key)) return undefined;
    if (typeof value === 'string') texts.push(value);
    return value;
  });
  return texts.join('\f');
}

/** For every extraction of a stored file, so that later imports, OCR and metadata are covered. False if there are no masks. */
export async function copyArchiveMasks(store: Store, fileId: string, name: string, layout: Layout): Promise<boolean> {
  const masks = await readArchiveMasks(store);
  if (masks.length === 0) return false;
  const inputs = await readInputs(store, fileId);
  const unprinted = searchable(unprintedText(name, inputs));
  for (const mask of masks) {
    if (copyOf(mask, inputs)) continue;
    const matches = [...matchesOnPages(layout, mask.quote, 'und'), ...matchesIn(unprinted, mask.quote, 'und')];
    if (matches.length > 0) await appendCopy(store, fileId, mask);
  }
  return true;
}
