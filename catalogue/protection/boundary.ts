// The one way by which text leaves for the public or for a model. It brings masks and closures up to date, and gives
// the proof of that which every output requires. See docs/architecture.md#protecting-hidden-text.
import PQueue from 'p-queue';
import type { Archive } from '#pipeline/jobs/review/corrections/save.ts';
import type { Checked, CheckedDocument, Protect, ProtectedStore } from '#pipeline/public/protected-store.ts';
import { requireAppliedMasks } from '#pipeline/store/edits/archive-masks.ts';
import { editedSince } from '#pipeline/store/edits/recent.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import type { ReadCatalogue } from '../database.ts';
import type { Inheritance } from './inherit.ts';
import { markStale, type OnReadAgain, openRereading } from './read-again.ts';

/** The full catalogue, which knows the versions of each meeting and the spellings of each name. */
export interface Links {
  /** Takes in at least these documents, or all for null, and whatever was asked for before. */
  update(ids: readonly string[] | null): Promise<unknown>;
  /** Changes with the catalogue. Without it, no result is reused after an update. */
  revision?(): Promise<string>;
  readonly read: ReadCatalogue;
}

/** Milliseconds after which a hold is checked again, because a repair need not change the catalogue. */
const holdLifetime = 2_000;

const asChecked = (documents: Record<string, CheckedDocument>): Checked => documents as Checked;

/** Withholds every document. */
export const nothingChecked: Checked = asChecked({});

export interface BoundaryHooks {
  /** Called when the check has hidden something. */
  readonly onInherited?: (inheritance: Inheritance) => void;
  readonly onReadAgain?: OnReadAgain;
}

export function openBoundary(
  archive: Archive,
  links: Links,
  { onInherited, onReadAgain }: BoundaryHooks = {},
): Protect {
  const { store } = archive;
  const checks = new PQueue({ concurrency: 1 });
  const settled = new Set<string>();
  let seenEdit = -1;
  let last: { store: ProtectedStore; edits: string; revision: unknown; expires: number } | undefined;

  async function check(edits: string, lastEdit: number): Promise<ProtectedStore> {
    for (;;) {
      const revision = await links.revision?.();
      if (revision && last?.revision === revision && last.edits === edits && performance.now() < last.expires)
        return last.store;
      // It loads the extractors, which most commands do not need.
      const { inheritProtection } = await import('./inherit.ts');
      const { documents, inheritances } = await inheritProtection(archive, links.read, settled);
      if (inheritances.length === 0) {
        const mayBeRepaired = Object.values(documents).some(({ hold }) => hold && hold !== 'superseded');
        const expires = mayBeRepaired ? performance.now() + holdLifetime : Infinity;
        last = { store: { ...store, checked: asChecked(markStale(documents)), lastEdit }, edits, revision, expires };
        return last.store;
      }
      // The new records have to be checked in their turn.
      for (const each of inheritances) onInherited?.(each);
      await links.update(inheritances.map(({ id }) => id));
    }
  }

  async function protect(id?: string): Promise<ProtectedStore> {
    const [masks, recent] = await Promise.all([requireAppliedMasks(store), editedSince(store, seenEdit)]);
    const edits = [recent.last, ...masks.map((mask) => mask.id)].join();
    if (id !== undefined && last?.edits === edits) {
      const { record } = await documentState(store, id);
      const known = last.store.checked[id];
      if (known?.version === (record?.version ?? null) && !known.hold) return last.store;
    }
    seenEdit = recent.last;
    await links.update(recent.files?.concat(id ?? []) ?? null);
    return checks.add(() => check(edits, recent.last));
  }

  const readAgain = openRereading(archive.rebuilder, onReadAgain);
  const rereadings = new PQueue({ concurrency: 1 });
  return async (id) => {
    const result = await protect(id ?? undefined);
    if (id !== undefined || !Object.values(result.checked).some(({ isStale }) => isStale)) return result;
    // This may take long, so it has its own queue, and the check of a single document does not wait for it.
    return rereadings.add(async () => {
      const current = await protect();
      const files = await readAgain(current.checked);
      if (files.length === 0) return current;
      await links.update(files);
      return protect();
    });
  };
}

/** What a model may be sent depends on a file's wording and on what people have hidden, not on its publication answer. */
export function protectForModel({ checked, ...store }: ProtectedStore): ProtectedStore {
  const entries = Object.entries(checked).map(([id, document]) => [
    id,
    { ...document, answer: 'by-wording', awaits: undefined, isTakenDown: undefined },
  ]);
  return { ...store, checked: asChecked(markStale(Object.fromEntries(entries))) };
}
