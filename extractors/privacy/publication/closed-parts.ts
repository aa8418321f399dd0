// Finds what of a record is closed, whether by its wording, by a person or for want of a check.
import type { Closure } from '#schemas/closure.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { closedTextTest, isClosedDocument } from '../closures/closed-text.ts';
import { uncheckedPages, unpublishedItems } from '../closures/unchecked.ts';
import type { Reason } from '../closures/withheld.ts';

export interface ClosedParts {
  /** Why each withheld item is withheld, by its id. */
  readonly itemReasons: ReadonlyMap<string, Reason>;
  readonly withheldItems: readonly Item[];
  /** True for a place in closed text or on an unchecked page. */
  readonly isClosed: ReturnType<typeof closedTextTest>;
  /** Something is closed or unchecked, if only an attachment, a note or text after the last item. */
  readonly hasClosed: boolean;
}

export function closedPartsOf(record: MinutesRecord, closures: readonly Closure[]): ClosedParts {
  const itemReasons = unpublishedItems(record, closures);
  const withheldItems = record.items.filter(({ id }) => itemReasons.has(id));
  const { closedText = [], closedNames = [] } = record.review ?? {};
  const hasClosed =
    isClosedDocument(record, closures) ||
    [closures, withheldItems, uncheckedPages(record), closedText, closedNames].some(({ length }) => length > 0) ||
    [record, ...record.items].some(({ attachments }) => attachments.some((each) => each.public === false));
  return { itemReasons, withheldItems, isClosed: closedTextTest(record, closures, itemReasons), hasClosed };
}
