// Turns masks and releases of pages into anchored changes.

import { overlap, sameSpan } from '#extractors/annotations/spans.ts';
import { releasablePages } from '#extractors/privacy/closures/unchecked.ts';
import { merged, wholeWords } from '#extractors/privacy/masks/occurrences.ts';
import { matchesOnPages } from '#extractors/privacy/masks/page-matches.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { anchorsOf, type LaidOutRecord, maskLines } from '#pipeline/stages/edits/targets.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Change, Edit, Mask } from '#schemas/edits/correction.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import { quotedSpans, selectedSpan } from './selection.ts';

type MaskEdit = Extract<Edit, { op: 'mask' | 'dismiss-mask' }>;

export function isMaskEdit(edit: Edit): edit is MaskEdit {
  return edit.op === 'mask' || edit.op === 'dismiss-mask';
}

/** Throws `bad_args` if the selection has no word. */
export function maskChange({ layout, record }: LaidOutRecord, edit: MaskEdit): Change {
  const { selection } = edit;
  if (edit.op === 'dismiss-mask') return { op: edit.op, anchors: anchorsOf(layout, [selectedSpan(layout, selection)]) };
  const hiddenBy = (quote: string, isNamed: boolean): Span[] =>
    merged(matchesOnPages(layout, quote, record.language, isNamed).filter(({ isHidden }) => isHidden));
  const anchors = (spans: readonly Span[]): Mask['everywhere'] =>
    spans.flatMap((span) => maskLines(layout, span)).map(({ anchor }) => anchor);
  // Masking a quote everywhere needs no particular occurrence. "Anne Holm" does not select "Marianne Holm".
  const isAnywhere = edit.everywhere && 'quote' in selection && selection.occurrence === undefined;
  const whole = isAnywhere
    ? quotedSpans(layout, selection).find((span) => sameSpan(span, wholeWords(layout.text, span)))
    : undefined;
  // A name may be printed in other forms alone.
  const forms = isAnywhere && !whole && selection.page === undefined ? hiddenBy(selection.quote, false) : [];
  if (isAnywhere && forms.length > 0)
    return { op: 'mask', quote: selection.quote, lines: [], everywhere: anchors(forms) };
  const selected = whole ?? selectedSpan(layout, isAnywhere ? { ...selection, occurrence: 1 } : selection);
  const span = wholeWords(layout.text, selected);
  const quote = sliceOf(layout.text, span);
  if (!/[\p{L}\p{N}]/u.test(quote))
    throw new MinutebookError('bad_args', 'Select at least one word or number to mask.');
  const mask: Mask = { op: 'mask', quote, lines: maskLines(layout, span) };
  if (!edit.everywhere) return mask;
  return { ...mask, everywhere: anchors(hiddenBy(quote, true).filter((other) => overlap(other, span) === 0)) };
}

/** Throws `bad_args` unless the page is waiting for its release. */
export function releaseChange({ record }: LaidOutRecord, page: number, range: MeetingRange): Change {
  const pages = releasablePages(record);
  if (pages.includes(page)) return { op: 'release', ...range, page };
  const others = pages.length > 0 ? `These pages are: ${pages.join(', ')}.` : 'No page of this meeting is.';
  throw new MinutebookError('bad_args', `Page ${page} is not withheld as unchecked. ${others}`);
}
