// Notes what is closed under the sources so far as spans of its text, so that it stays closed whatever a higher source changes.

import type { AttachmentAnnotation, DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { merge } from '#extractors/annotations/merge.ts';
import { closedSpan, hull } from '#extractors/annotations/spans.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import type { EarlierAccess } from '#extractors/assemble/facts.ts';
import { itemHeads } from '#extractors/assemble/items.ts';
import { outlineOf } from '#extractors/assemble/outline.ts';
import { itemAt } from '#extractors/assemble/placement.ts';
import { attachmentValues } from '#extractors/parse/attachments/values.ts';
import { nameOf } from '#extractors/parse/people/entries.ts';
import type { Span } from '#extractors/text/span.ts';
import { scanRecord } from './closures.ts';
import { withInheritedClosures } from './inherited.ts';
import { withheldItems } from './withheld.ts';

/** Includes what was inherited from still lower sources. */
export function accessIn(input: Annotated): EarlierAccess {
  const { annotations, notes } = input;
  const { segmented } = outlineOf(input);
  const byItem = <A extends DecisionAnnotation | AttachmentAnnotation>(own: readonly A[]): Map<number, A[]> =>
    Map.groupBy(own, ({ role, start, under = start }) => itemAt(role, under, segmented));
  const [decisions, files] = [byItem(merge(annotations, 'decision')), merge(annotations, 'attachment')];
  const attachments = byItem(files);
  const fileOf = (each: AttachmentAnnotation) => ({ ...attachmentValues(each, segmented), evidence: [hull([each])] });
  const scanned = {
    language: segmented.language,
    attendance: merge(annotations, 'attendee').map((each) => ({ name: nameOf(each, segmented) })),
    items: itemHeads(segmented, notes.earlier?.closed).map((item, i) => ({
      ...item,
      decisions: (decisions.get(i) ?? []).map((each) => ({ evidence: [each] })),
      attachments: (attachments.get(i) ?? []).map(fileOf),
    })),
    extraction: { pages: segmented.layout.pdfPages },
  };
  const closings = annotations.filter((each) => each.role === 'closed');
  const { record, sessionEnds } = scanRecord(scanned, { segmented, closings });
  const { items, closures } = withInheritedClosures(record, { ...notes, segmented });
  // The rules may have missed the first heading after a closed session. If the tagger finds it, that item is public.
  const ends = notes.earlier || closures.length === 0 ? null : sessionEnds;
  const spans = new Map(
    segmented.items.map((item) => [item.id, { ...closedSpan(item), end: ends?.get(item.id) ?? closedSpan(item).end }]),
  );
  const spansOf = (ids: Iterable<string>): Span[] => [...ids].flatMap((id) => spans.get(id) ?? []);
  return {
    closures: closures.map(({ items: closed, suspectedItems, ...closure }) => ({
      ...closure,
      closed: spansOf(closed),
      suspected: spansOf(suspectedItems),
    })),
    closed: spansOf(items.filter((item) => item.public === false).map(({ id }) => id)),
    withheld: spansOf(withheldItems({ items }, closures).keys()),
    titles: items.map(({ title, evidence }) => ({ title, evidence })),
    attachments: files.map(fileOf),
  };
}
