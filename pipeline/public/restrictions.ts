// Decides what of a record is not public. The public view, the public PDF and the text sent to a model all follow it.
import { closuresOf } from '#extractors/privacy/closures/closures.ts';
import type { Reason } from '#extractors/privacy/closures/withheld.ts';
import { blackOut } from '#extractors/privacy/masks/black-out.ts';
import { type ClosedParts, closedPartsOf } from '#extractors/privacy/publication/closed-parts.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { hasOwnMasks } from './markers.ts';
import { maskerFor } from './masking.ts';
import { reasonToWithhold } from './withheld.ts';

export interface Restrictions extends ClosedParts {
  /** Why the whole document is withheld, or null if it is not. */
  readonly documentReason: Reason | null;
  /** False only if every page may be shown as it is printed, except for words under a marker. */
  hidesText(): boolean;
  /** Blacks out identity numbers, and the names of withheld items and attachments, in any text of the record. */
  mask(text: string): string;
  /** The canonical text with those and the reviewer's masks blacked out. It still contains the closed passages. */
  maskedText(): string;
}

/** `text` is the canonical text of the record, or null if it is not available. */
export function restrictionsOf(record: MinutesRecord, text: string | null): Restrictions {
  const closures = closuresOf(record, text);
  const parts = closedPartsOf(record, closures);
  const mask = maskerFor(record, parts.withheldItems, text === null ? [] : [text]);
  const documentReason = reasonToWithhold(record, closures, text !== null);
  const hasClosed = documentReason !== null || parts.hasClosed;
  return {
    ...parts,
    documentReason,
    hasClosed,
    hidesText: () => hasClosed || hasOwnMasks(record) || text === null || mask(text) !== text,
    mask,
    maskedText: () => blackOut(mask(text ?? ''), record.review?.masks ?? []),
  };
}
