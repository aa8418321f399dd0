// Recognises the paragraph that opens a list of attendees.
import { labelOf } from '#extractors/languages/attendance/labels.ts';
import type { Span } from '#extractors/text/span.ts';
import type { SourceText } from '../model.ts';

/** Characters at the start of a paragraph that may hold its label. */
const labelReach = 140;

/** `Present:`, or `Chair:` where the list of attendees has no label of its own. */
export function labelKindOf(
  { folded, lexicon, layout }: SourceText,
  { start, end }: Span,
): 'present' | 'office' | null {
  const [printed = ''] = layout.text.slice(start, Math.min(end, start + labelReach)).split(/[:\t\n]/u, 1);
  const label = labelOf(folded.slice(start, start + printed.length), lexicon, false);
  if (label?.kind === 'office') return 'office';
  return label?.kind === 'list' && label.status === 'present' ? 'present' : null;
}
