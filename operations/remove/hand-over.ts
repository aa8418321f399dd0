// Keeps a removal from erasing what another version of the meeting needs: masks, closures, corrections and addresses.
import { hidesText, readProtected } from '#catalogue/protection/meeting.ts';
import { withoutRemoved } from '#catalogue/versions/changes.ts';
import { rememberRemoved } from '#catalogue/versions/removed.ts';
import { changeVersions, existingIn, idsIn, readVersions } from '#catalogue/versions/repository.ts';
import { closuresOf } from '#extractors/privacy/closures/closures.ts';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { openRebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import type { Protect } from '#pipeline/public/protected-store.ts';
import { addedCorrection, unplacedMask } from '#pipeline/stages/edits/added-corrections.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { RemovalPlan } from './plan.ts';

/** Each of these files has to be released by hand. For more, repairing the damage is less work. */
const maxWithheld = 20;

export interface HandOverOptions {
  /** The ids of the earlier versions that stay in the store, and must not become public instead. */
  readonly withheld?: readonly string[];
  /** The files have the words of documents that were removed before. */
  readonly isRepeated?: boolean;
}

export async function handOver(
  store: Store,
  plans: readonly RemovalPlan[],
  protect: Protect,
  options: HandOverOptions,
): Promise<void> {
  await passOnProtection(store, plans, protect);
  const rebuilder = openRebuilder({ store, address: store.place });
  try {
    for (const id of options.withheld ?? []) {
      const { range, document } = await readCorrections(store, id);
      const hold = addedCorrection(range?.from ?? null, { changes: [unplacedMask('')] });
      await appendInput(store, document.fileId, () => hold);
      await rebuilder.rebuild(id).catch(() => undefined);
    }
  } finally {
    await rebuilder.close();
  }
  // From here on, an interrupted removal is reported until it is repeated.
  for (const plan of plans)
    await store.putIfAbsent(keys.pendingRemoval(plan.file), Buffer.from(`${JSON.stringify(plan)}\n`));
  await passOnPlaces(store, new Set(plans.flatMap(({ documents }) => documents)), options);
}

/** The addresses of the removed versions lead to one that stays, and a removed file that comes back does not displace it. */
async function passOnPlaces(
  store: Store,
  removed: ReadonlySet<string>,
  { withheld = [], isRepeated }: HandOverOptions,
): Promise<void> {
  const lists = (await readVersions(store)).lists.map(idsIn).filter((ids) => ids.some((id) => removed.has(id)));
  const exists = await existingIn(store, lists.flat());
  const goesOn = (ids: readonly string[]): boolean =>
    ids.some((id) => exists(id) && !removed.has(id) && !withheld.includes(id));
  const continued = new Set(lists.filter(goesOn).flat());
  for (const id of isRepeated ? [] : removed) await rememberRemoved(store, id, continued.has(id));
  await changeVersions(store, (stored) => withoutRemoved(stored, removed, exists));
}

/** A version that cannot inherit is withheld until a person has checked it. Rejects if that fails too. */
async function passOnProtection(store: Store, plans: readonly RemovalPlan[], protect: Protect): Promise<void> {
  const hiding = new Set<string>();
  for (const plan of plans) if (await mayHideText(store, plan)) hiding.add(plan.file);
  // No record says whether its pages black out words, so a failure must not prevent the removal of any file.
  if (hiding.size === 0) return void (await protect(null).catch(() => undefined));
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
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    const effect = 'Nothing was removed, because masks or closures could not be passed on to other versions.';
    throw new MinutebookError(error.code, `${effect} ${error.message}`, { cause: error });
  } finally {
    await rebuilder.close();
  }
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
