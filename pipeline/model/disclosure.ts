// Decides what a model may see of a document. By default, what the public view withholds is not sent.

import { closedTextTest, isClosedDocument } from '../../extractors/access/closed-text.ts';
import { isUncheckedDocument, unpublishedItems } from '../../extractors/access/unchecked.ts';
import { overlap } from '../../extractors/annotations/spans.ts';
import type { Segmented } from '../../extractors/segment/model.ts';
import type { Disclosure } from '../../extractors/sources/model/blocks.ts';
import type { Span } from '../../extractors/text/span.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { readInputs } from '../inputs/repository.ts';
import { blackOut, maskerFor } from '../public/masking.ts';
import type { Store } from '../store/store.ts';
import type { RequestSettings } from './settings.ts';

/** `record` must have been made from the same text, with the document's corrections and metadata. */
export function disclosureOf(
  record: MinutesRecord,
  segmented: Segmented,
  { sendConfidential }: Pick<RequestSettings, 'sendConfidential'>,
): Disclosure {
  const { text, bodyEnd } = segmented.layout;
  if (sendConfidential) return { text, isWithheld: () => false };
  const { closures = [], items, review } = record;
  if (isClosedDocument(record, closures) || isUncheckedDocument(record) || review?.lostMasks?.length)
    return { text: '', isWithheld: () => true };

  const reasons = unpublishedItems(record, closures);
  const isClosed = closedTextTest(record, closures, reasons);
  const closedItems = items.filter(({ id }) => reasons.has(id));
  const attachments = [record, ...items].flatMap((owner) =>
    owner.attachments.filter((attachment) => attachment.public === false || reasons.has(owner.id)),
  );
  const appended = attachments.flatMap((attachment) => attachment.appended ?? []);
  const closedSpans: Span[] = [
    ...[...closedItems, ...closedItems.flatMap(({ sections }) => sections), ...attachments].flatMap(
      ({ evidence }) => evidence,
    ),
    // A printed agenda may word a closed title differently, so that the mask would miss it.
    ...(closedItems.length > 0 ? segmented.announced : []),
  ];
  return {
    text: blackOut(maskerFor(record, closedItems)(text), review?.masks ?? []),
    isWithheld(block, page) {
      // A running header may name the item on its page.
      const closedPages = block.start >= bodyEnd ? [...appended, ...closedItems] : appended;
      return (
        isClosed({ start: block.start, end: block.end, page }) ||
        closedSpans.some((span) => overlap(span, block) > 0) ||
        closedPages.some(({ pageStart, pageEnd }) => pageStart <= page && page <= pageEnd)
      );
    },
  };
}

/** The inputs of a file that can mask or close text. Inputs are only appended, so the number shows a change. */
export async function countRestrictions(store: Store, fileId: string): Promise<number> {
  return (await readInputs(store, fileId)).filter(({ kind }) => kind === 'correction' || kind === 'metadata').length;
}
