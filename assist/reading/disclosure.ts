// Decides what a model may see of a document. By default, what the public view withholds is not sent.

import { overlap } from '#extractors/annotations/spans.ts';
import type { Disclosure } from '#extractors/annotators/model/blocks.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Span } from '#extractors/text/span.ts';
import { restrictionsOf } from '#pipeline/public/restrictions.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { RequestSettings } from '../endpoint/settings.ts';

/** `record` must have been made from the same text, with the document's corrections and metadata. */
export function disclosureOf(
  record: MinutesRecord,
  segmented: Segmented,
  { sendConfidential }: Pick<RequestSettings, 'sendConfidential'>,
): Disclosure {
  const { text, bodyEnd } = segmented.layout;
  if (sendConfidential) return { text, isWithheld: () => false };
  const {
    documentReason,
    itemReasons,
    withheldItems: closedItems,
    isClosed,
    maskedText,
  } = restrictionsOf(record, text);
  if (documentReason !== null) return { text: '', isWithheld: () => true };

  const attachments = [record, ...record.items].flatMap((owner) =>
    owner.attachments.filter((attachment) => attachment.public === false || itemReasons.has(owner.id)),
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
    text: maskedText(),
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
