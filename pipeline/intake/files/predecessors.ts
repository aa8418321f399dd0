// Keeps a new document from publishing what is withheld in a stored one that has the same pages.

import { textKey } from '../../../extractors/annotations/quotes.ts';
import { correctionLog } from '../../../extractors/annotators/corrections/log.ts';
import { metadataIn, suppliedBy } from '../../../extractors/annotators/metadata/state.ts';
import { isClosedDocument } from '../../../extractors/privacy/closures/closed-text.ts';
import { withheldItems } from '../../../extractors/privacy/closures/withheld.ts';
import type { Supplied } from '../../../schemas/edits/supplied.ts';
import { isAttachmentHold, isRedactionMask, isReturnHold } from '../../edits/added-corrections.ts';
import { restrictionOf } from '../../edits/metadata/combination.ts';
import { MinutebookError } from '../../errors.ts';
import { readArchiveMasks } from '../../store/edits/archive-masks.ts';
import { readInputs } from '../../store/edits/repository.ts';
import type { Store } from '../../store/objects/store.ts';
import { documentState, listedMeetings, readRecord } from '../../store/records/repository.ts';
import { documentsWith, type Match } from './part-index.ts';

/** `shared` is 0 if it only came from the same path. */
export interface Predecessor extends Match {
  /** What a new document would lose. */
  readonly protection: 'masks' | 'closed items' | null;
  /** Empty unless it is restricted. */
  readonly restriction: Supplied;
}

export interface Parts {
  readonly count: number;
  /** Of the files and of their copies in other formats. */
  readonly hashes: readonly string[];
  readonly places: readonly string[];
}

/** Half of either document has to be the same, because unrelated volumes may share a cover or a blank page. */
export async function predecessorsOf(store: Store, { count, hashes, places }: Parts): Promise<Predecessor[]> {
  const byPlace = (await documentsWith(store, places)).map((match) => ({ ...match, shared: 0 }));
  const byContent = (await documentsWith(store, hashes)).filter((one) => 2 * one.shared >= Math.min(count, one.count));
  const matches = new Map([...byPlace, ...byContent].map((match) => [match.id, match]));
  if (matches.size === 0) return [];
  const everywhere = new Set((await readArchiveMasks(store)).map(({ quote }) => textKey(quote)));
  return Array.fromAsync(matches.values(), async (match): Promise<Predecessor> => {
    const inputs = await readInputs(store, match.id);
    const changes = correctionLog(inputs).flatMap((entry) =>
      // The new document gets the last two from where the stored one did.
      entry.undone || isReturnHold(entry) || isAttachmentHold(entry) || isRedactionMask(entry) ? [] : entry.changes,
    );
    const restriction = restrictionOf(suppliedBy(metadataIn(inputs)));
    const isMasked = changes.some((change) => change.op === 'mask' && !everywhere.has(textKey(change.quote)));
    // The wording that closes an item is found again in another text from that path, and in all of the same pages.
    const mayLoseWording = match.shared > 0 && (match.count === 1 || match.shared < match.count);
    const isClosed =
      changes.some((change) => change.op === 'close' || (change.op === 'review' && change.closed.length > 0)) ||
      (mayLoseWording && !restriction.restricted && (await withholdsItems(store, match.id)));
    return { ...match, restriction, protection: isMasked ? 'masks' : isClosed ? 'closed items' : null };
  });
}

async function withholdsItems(store: Store, fileId: string): Promise<boolean> {
  // This loads the word lists, which most imports need only in their workers.
  const { closuresOf } = await import('../../../extractors/privacy/closures/closures.ts');
  for (const { id } of await listedMeetings(store, await documentState(store, fileId))) {
    const record = (await readRecord(store, (await documentState(store, id)).record))?.record;
    const closures = record ? closuresOf(record, null) : [];
    if (record && (isClosedDocument(record, closures) || withheldItems(record, closures).size > 0)) return true;
  }
  return false;
}

/** Throws `conflict` if one has a protection: masks and closures are tied to places on its pages. */
export function refuseIfProtected(predecessors: readonly Predecessor[]): void {
  const [first, ...others] = predecessors.filter(({ protection }) => protection !== null);
  if (first === undefined) return;
  const id = first.id.slice(0, 12);
  const relation = first.shared > 0 ? 'has pages of' : 'is at the path of';
  const more = others.length > 0 ? ` and ${others.length} more` : '';
  const advice =
    first.protection === 'masks'
      ? `Add its masks (minutebook corrections list ${id}) to the whole archive with minutebook masks add, and import again.`
      : `Note what is closed, run minutebook remove ${id} --whole-file, import again and close the same items.`;
  throw new MinutebookError(
    'conflict',
    `It ${relation} the stored document ${id}${more}, whose ${first.protection} it would lose. ${advice}${first.shared > 0 ? '' : ' If it is unrelated, rename or move it.'}`,
  );
}
