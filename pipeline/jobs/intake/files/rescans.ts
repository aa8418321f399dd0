// Keeps a new scan from publishing what is withheld in a stored one with the same pages or path, even if neither is legible.
import { textKey } from '#extractors/annotations/quotes.ts';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { metadataIn, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import { isClosedDocument } from '#extractors/privacy/closures/closed-text.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import {
  addedCorrection,
  isAttachmentHold,
  isRedactionMask,
  isReturnHold,
  unplacedMask,
} from '#pipeline/stages/edits/added-corrections.ts';
import { restrictionOf } from '#pipeline/stages/edits/metadata/combination.ts';
import { nextInput } from '#pipeline/stages/edits/metadata/supply.ts';
import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, listedMeetings, readRecord } from '#pipeline/store/records/repository.ts';
import { documentsWith, type Match } from './part-index.ts';

export interface Parts {
  readonly count: number;
  /** Of the files and of their copies in other formats. */
  readonly hashes: readonly string[];
  readonly places: readonly string[];
}

/**
 * Half of either document has to be the same, because unrelated volumes may share a cover or a blank page. `shared` is 0
 * for one that only came from the same path.
 */
export async function earlierScans(store: Store, { count, hashes, places }: Parts): Promise<Match[]> {
  const byPlace = (await documentsWith(store, places)).map((match) => ({ ...match, shared: 0 }));
  const byContent = (await documentsWith(store, hashes)).filter((one) => 2 * one.shared >= Math.min(count, one.count));
  return [...new Map([...byPlace, ...byContent].map((match) => [match.id, match])).values()];
}

/** Gives the new file their restriction. If one hides text, it is withheld until a person has checked it. */
export async function protectLike(store: Store, id: string, earlier: readonly Match[]): Promise<void> {
  for (const match of earlier.filter((each) => each.id !== id)) {
    const values = restrictionOf(suppliedBy(metadataIn(await readInputs(store, match.id))));
    if (values.restricted) await appendInput(store, id, (inputs) => nextInput(inputs, { fromPath: {}, values }));
    if (!(await hidesText(store, match))) continue;
    const hold = addedCorrection(null, { changes: [unplacedMask('')] });
    await appendInput(store, id, (inputs) => (correctionLog(inputs).length > 0 ? null : hold));
  }
}

export async function hidesText(store: Store, { id, shared, count }: Match): Promise<boolean> {
  const everywhere = new Set((await readArchiveMasks(store)).map(({ quote }) => textKey(quote)));
  const inputs = await readInputs(store, id);
  const changes = correctionLog(inputs).flatMap((entry) =>
    // The new document gets the last two from where the stored one did.
    entry.undone || isReturnHold(entry) || isAttachmentHold(entry) || isRedactionMask(entry) ? [] : entry.changes,
  );
  // The wording that closes an item is found again in another text from that path, and in all of the same pages.
  const mayLoseWording = shared > 0 && (count === 1 || shared < count) && !suppliedBy(metadataIn(inputs)).restricted;
  return (
    changes.some((change) => change.op === 'mask' && !everywhere.has(textKey(change.quote))) ||
    changes.some((change) => change.op === 'close' || (change.op === 'review' && change.closed.length > 0)) ||
    (mayLoseWording && withholdsItems(store, id))
  );
}

async function withholdsItems(store: Store, fileId: string): Promise<boolean> {
  // This loads the word lists, which most imports need only in their workers.
  const { closuresOf } = await import('#extractors/privacy/closures/closures.ts');
  for (const { id } of await listedMeetings(store, await documentState(store, fileId))) {
    const record = (await readRecord(store, (await documentState(store, id)).record))?.record;
    const closures = record ? closuresOf(record, null) : [];
    if (record && (isClosedDocument(record, closures) || withheldItems(record, closures).size > 0)) return true;
  }
  return false;
}
