// Finds the documents appended to the minutes, and links each to the attachment that names it.
//
//   Annex I                   ← label, and the name if an item cites the document by it
//   BUDGET FOR 2005           ← name

import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import { type Block, firstLine } from '#extractors/layout/model.ts';
import { titleOverlap } from '#extractors/outline/document/agenda-entries.ts';
import { isAppendixHeading, isAppendixLabel, opensAppendix } from '#extractors/outline/document/appendices.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { fold } from '#extractors/text/folding.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Attachment } from '#schemas/record.ts';
import { ownerOf } from './citations.ts';
import { attachmentEntry } from './entry.ts';
import { attachmentThresholds as t } from './thresholds.ts';

export interface Appendix {
  readonly number: string | null;
  /** The label with the title; only the label if an item cites that. */
  readonly entry: Span;
  /** The label with the title. */
  readonly heading: Span;
  /** The text of the heading, folded. */
  readonly title: string;
  readonly pages: NonNullable<Attachment['appended']>;
}

/** Each appendix runs to the next one or to the end. A label repeated on the following pages continues it. */
export function appendicesOf(segmented: Segmented): Appendix[] {
  const { layout, folded, lexicon, tail } = segmented;
  const textOf = (block?: Block) => block && folded.slice(block.start, block.end);
  const labels = layout.blocks
    .filter(
      (block, at) => block.start >= tail.start && (opensAppendix(segmented, at) || isAppendixHeading(segmented, at)),
    )
    .filter((block, i, all) => textOf(block) !== textOf(all[i - 1]));
  return labels.map((block, i) => {
    const [below, next] = [layout.blocks[layout.blocks.indexOf(block) + 1], labels[i + 1]];
    const number = attachmentEntry(segmented, block)?.number ?? null;
    const hasTitleBelow =
      below && below !== next && below.end - below.start <= t.entryChars && isAppendixLabel(folded, lexicon, block);
    const end = hasTitleBelow ? below.end : block.end;
    const pageStart = firstLine(block).page;
    const pageEnd = next ? Math.max(pageStart, firstLine(next).page - 1) : layout.pages.length;
    return {
      number,
      entry: { start: block.start, end: ownerOf(segmented, number) ? block.end : end },
      heading: { start: block.start, end },
      title: folded.slice(block.start, end),
      pages: { pageStart: pdfPageOf(layout, pageStart), pageEnd: pdfPageOf(layout, pageEnd) },
    };
  });
}

/** The listed attachment that an appendix prints: the one with its title, or the only one with its number. */
export function attachmentFor<A extends Pick<Attachment, 'name' | 'number'>>(
  { number, title }: Appendix,
  attachments: readonly A[],
): A | undefined {
  const named = attachments.filter(
    ({ name }) => titleOverlap(fold(name).replace(/\.\w{3,4}$/u, ''), title) >= t.sameName,
  );
  const numbered = attachments.filter((attachment) => number !== null && attachment.number === number);
  return (
    named.find((one) => numbered.includes(one)) ??
    named.find((one) => one.number === null) ??
    (numbered.length === 1 ? numbered[0] : undefined)
  );
}
