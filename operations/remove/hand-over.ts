// Keeps a removal from erasing what another version of the meeting needs: masks, closures, corrections and addresses.
import { hidesText, readProtected } from '../../catalogue/protection/meeting.ts';
import { closuresOf } from '../../extractors/privacy/closures/closures.ts';
import { addedCorrection, unplacedMask } from '../../pipeline/edits/added-corrections.ts';
import { MinutebookError } from '../../pipeline/errors.ts';
import type { Checked, CheckedDocument, Protect } from '../../pipeline/public/protected-store.ts';
import { readCorrections } from '../../pipeline/review/corrections/state.ts';
import { appendInput } from '../../pipeline/store/edits/repository.ts';
import { deleteSuccession, readSuccessions, storeSuccession } from '../../pipeline/store/edits/successions.ts';
import { keys } from '../../pipeline/store/objects/keys.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import { openRebuilder } from '../../pipeline/workers/rebuild.ts';
import type { RemovalPlan } from './plan.ts';

/** Each of these files has to be released by hand. For more, repairing the damage is less work. */
const maxWithheld = 20;

/** `withheld` are the ids of earlier versions that stay, and must not become public instead. */
export async function handOver(
  store: Store,
  plans: readonly RemovalPlan[],
  protect: Protect,
  withheld: readonly string[] = [],
): Promise<void> {
  const checked = await passOnProtection(store, plans, protect);
  const rebuilder = openRebuilder({ store, address: store.place });
  try {
    for (const id of withheld) {
      const { range, document } = await readCorrections(store, id);
      const hold = addedCorrection(range?.from ?? null, { changes: [unplacedMask('')] });
      await appendInput(store, document.fileId, () => hold);
      await rebuilder.rebuild(id).catch(() => undefined);
    }
  } finally {
    await rebuilder.close();
  }
  await passOnIds(store, new Set(plans.flatMap(({ documents }) => documents)), checked ?? {});
}

/** The addresses of the removed versions lead to one that stays, and a removed file that comes back does not displace it. */
async function passOnIds(
  store: Store,
  removed: ReadonlySet<string>,
  checked: Readonly<Record<string, CheckedDocument>>,
): Promise<void> {
  for (const [id, { formerIds = [] }] of Object.entries(checked)) {
    const { kept = [], gone = [] } = Object.groupBy([id, ...formerIds], (each) =>
      checked[each] && !removed.has(each) ? 'kept' : 'gone',
    );
    for (const earlier of gone) if (kept[0]) await storeSuccession(store, { earlier, later: kept[0] });
  }
  for (const each of await readSuccessions(store)) if (removed.has(each.later)) await deleteSuccession(store, each);
}

/** A version that cannot inherit is withheld until a person has checked it. Rejects if that fails too. */
async function passOnProtection(
  store: Store,
  plans: readonly RemovalPlan[],
  protect: Protect,
): Promise<Checked | undefined> {
  const hiding = new Set<string>();
  for (const plan of plans) if (await mayHideText(store, plan)) hiding.add(plan.file);
  if (hiding.size === 0) return passOnRedactions(protect);
  const rebuilder = openRebuilder({ store, address: store.place });
  try {
    const { checked } = await protect(null);
    const held = Object.values(checked).filter(({ sources }) => sources?.some((id) => hiding.has(id)));
    const files = new Set(held.map(({ file }) => file)).difference(new Set(plans.map(({ file }) => file)));
    if (files.size > maxWithheld)
      throw new MinutebookError('store_corrupt', 'Run `minutebook verify --repair` and `minutebook retry` first.');
    for (const file of files) {
      await appendInput(store, file, () => addedCorrection(null, { changes: [unplacedMask('')] }));
      // The stored correction withholds the file even if its record cannot be made again.
      await rebuilder.rebuild(file).catch(() => undefined);
    }
    return checked;
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    const effect = 'Nothing was removed, because masks or closures could not be passed on to other versions.';
    throw new MinutebookError(error.code, `${effect} ${error.message}`, { cause: error });
  } finally {
    await rebuilder.close();
  }
}

/** No record says whether its pages black out words, so a failure must not prevent the removal of any file. */
async function passOnRedactions(protect: Protect): Promise<Checked | undefined> {
  return (await protect(null).catch(() => undefined))?.checked;
}

async function mayHideText(store: Store, { file, documents }: RemovalPlan): Promise<boolean> {
  // An interrupted removal has passed this step already.
  if (await store.stat(keys.pendingRemoval(file))) return false;
  if (await hidesText(store, file)) return true;
  for (const id of documents) {
    const meeting = await readProtected(store, id);
    if (meeting === null) continue;
    const { record, text } = meeting;
    const attachments = [record, ...record.items].flatMap((each) => each.attachments);
    if (closuresOf(record, text).length > 0 || attachments.some((each) => each.public === false)) return true;
  }
  return false;
}
