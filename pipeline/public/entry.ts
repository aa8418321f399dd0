// Gives what every public output has of one record: its public document, or else why it is absent.
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import { isAttachmentHold } from '#pipeline/stages/edits/added-corrections.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { type PublicDocument, publicDocumentOf } from './document.ts';
import type { Absence, EntryState } from './missing.ts';
import type { ProtectedStore } from './protected-store.ts';
import { readPublicView, type StoredView, sourceOf } from './view.ts';

export interface PublicEntry {
  readonly state: EntryState;
  /** Null if it is absent. */
  readonly document: PublicDocument | null;
  readonly view: StoredView;
}

export async function readPublicEntry(
  store: ProtectedStore,
  record: MinutesRecord,
  version: string,
  onlyCleared = false,
): Promise<PublicEntry> {
  const view = await readPublicView(store, record, version, { onlyCleared });
  const document = publicDocumentOf(record, view, view.fullText());
  const own = {
    items: record.items.length,
    isUncleared: view.uncleared,
    hasLapsed: record.review?.clearance === 'lapsed',
  };
  if (document === null) {
    const absence = await absenceOf(store, record, view);
    return {
      state: absence === 'damaged' || absence === 'outdated' ? { absence } : { ...own, absence },
      document,
      view,
    };
  }
  const [shown, parents] = [
    new Set(document.record.items.map(({ id }) => id)),
    new Set(record.items.map(({ parent }) => parent)),
  ];
  const empty = record.items.filter(
    ({ id, sections }) => shown.has(id) && !parents.has(id) && !sections.some(({ text }) => text),
  );
  const unchecked = uncheckedPages(sourceOf(view, record));
  const state = {
    ...own,
    restrictedItems: empty.filter((item) => item.public === false).length,
    withheldItems: record.items.length - document.record.items.length,
    isAlreadyPublic: view.withoutWording !== undefined,
    uncheckedItems: view.withheld.filter(({ type, uncheckedPages: own }) => type === 'item' && own).length,
    ...(unchecked.length > 0 && { uncheckedPages: unchecked }),
    hidesNames: view.hidesNames,
    isUndecided: view.hasUndecidedMatches,
  };
  return { state, document, view };
}

async function absenceOf(store: ProtectedStore, record: MinutesRecord, view: StoredView): Promise<Absence> {
  if (view.absence === 'superseded' && store.checked[record.id]?.isUnordered) return 'unordered';
  if (view.absence) return view.absence;
  const [{ reason, uncheckedPages: pages } = {}] = view.withheld;
  if (reason !== 'mask-unanchored') return pages ? 'unchecked' : 'closed';
  const log = correctionLog(await readInputs(store, record.file.sha256));
  const lost = log.filter(({ number }) => record.review?.lostMasks?.includes(number));
  return lost.some(isAttachmentHold) ? 'listed-closed' : 'held';
}
