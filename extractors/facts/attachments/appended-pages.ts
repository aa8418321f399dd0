// Pages behind the minutes that open with the word for an attachment and its number → the papers appended there.
//
//   Annex I                   ← label, and the name where an item speaks of the paper by it
//   BUDGET FOR 2005           ← name
import { isAppendixLabel, opensPage } from '../../segment/document/appendices.ts';
import type { Segmented } from '../../segment/model.ts';
import { attachmentEntry } from './attachment-entry.ts';
import type { AttachmentList } from './attachment-lists.ts';
import { ownerOf } from './numbered-papers.ts';
import { attachmentThresholds as t } from './thresholds.ts';

/** Given the document, returns the papers appended to it, one list each; a label without a title below it is the name. */
export function appendedPapers(segmented: Segmented): AttachmentList[] {
  const { layout, folded, lexicon, tail } = segmented;
  return layout.blocks.flatMap((block, at) => {
    if (block.start < tail.start || !opensPage(layout, at) || !isAppendixLabel(folded, lexicon, block)) return [];
    const title = layout.blocks[at + 1];
    const isCalled = ownerOf(segmented, attachmentEntry(segmented, block)?.number ?? null) !== undefined;
    const end = !isCalled && title && title.end - title.start <= t.entryChars ? title.end : block.end;
    const nothing = { start: block.start, end: block.start };
    return [{ label: nothing, entries: [{ start: block.start, end }] }];
  });
}
