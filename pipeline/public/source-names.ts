// Leaves file names and web addresses out of a public view where they may give hidden text away.

import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { wordingCorrections } from '#pipeline/stages/edits/correction-origins.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Attachment, MinutesRecord } from '#schemas/record.ts';
import { maskedName } from '#schemas/redacted-text.ts';

/** For a cleared view, because a clearance covers only its own pages, and all meetings of a volume share the names. */
export async function withoutSourceNames(
  store: Store,
  view: MinutesRecord,
  isAlreadyPublic: boolean,
): Promise<MinutesRecord> {
  return (await hasMask(store, view.file.sha256, isAlreadyPublic)) ? unnamed(view) : view;
}

/** For a view that hides something, since the address leads to the whole file. */
export function withoutAddress(view: MinutesRecord): MinutesRecord {
  const { sourceUrl: _, ...supplied } = view.supplied ?? {};
  return { ...view, ...(view.supplied && { supplied }) };
}

/** The view without the name of its file and without web addresses. */
export function unnamed(view: MinutesRecord): MinutesRecord {
  const unlinked = (list: readonly Attachment[]): Attachment[] => list.map((one) => ({ ...one, url: null }));
  return {
    ...withoutAddress(view),
    file: { ...view.file, name: `${maskedName}.pdf` },
    items: view.items.map((item) => ({ ...item, attachments: unlinked(item.attachments) })),
    attachments: unlinked(view.attachments),
  };
}

async function hasMask(store: Store, fileId: string, isAlreadyPublic: boolean): Promise<boolean> {
  const inputs = await readInputs(store, fileId);
  const lifted = isAlreadyPublic ? wordingCorrections(inputs) : null;
  return correctionLog(inputs).some(
    ({ number, undone, changes }) => !undone && !lifted?.has(number) && changes.some(({ op }) => op === 'mask'),
  );
}
