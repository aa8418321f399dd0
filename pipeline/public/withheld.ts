// Describes a withheld part of a record, and decides whether all of it is withheld. The review app uses this module too.
import { isClosedDocument } from '#extractors/privacy/closures/closed-text.ts';
import { isUncheckedDocument } from '#extractors/privacy/closures/unchecked.ts';
import { type Reason, withheldItems } from '#extractors/privacy/closures/withheld.ts';
import type { Closure } from '#schemas/closure.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** Holds no text from the document, so the list can be published. */
export interface Withheld {
  readonly document: string;
  readonly type: 'document' | 'item' | 'attachment';
  readonly id: string;
  readonly page: number | null;
  readonly reason: Reason;
  /** The pages for which it is withheld, because they were not checked for blacked-out words. */
  readonly uncheckedPages?: readonly number[];
  /** It is withheld until it is extracted again. */
  readonly outdated?: true;
  /** It is withheld until its history is repaired. */
  readonly damaged?: true;
}

/** Why the whole document is withheld, or null if it is not. Masks cannot be applied without the canonical text. */
export function reasonToWithhold(record: MinutesRecord, closures: readonly Closure[], hasText = true): Reason | null {
  if (isClosedDocument(record, closures) || isClosedThroughout(record, closures)) return 'closed-document';
  const { masks, lostMasks } = record.review ?? {};
  if (lostMasks?.length || (masks?.length && !hasText)) return 'mask-unanchored';
  return isUncheckedDocument(record) ? 'possibly-closed' : null;
}

/** A correction closes the header and every item, as when a closed volume is divided into its meetings. */
function isClosedThroughout(record: MinutesRecord, closures: readonly Closure[]): boolean {
  const hasClosedHeader = record.review?.closedText.some(
    ({ start }) => start === 0 && record.items[0]?.evidence[0]?.start !== 0,
  );
  return hasClosedHeader === true && withheldItems(record, closures).size === record.items.length;
}
