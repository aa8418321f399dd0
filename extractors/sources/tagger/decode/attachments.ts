// Chooses the attachments.
import type { AttachmentAnnotation } from '../../../annotations/annotation.ts';
import { textKey } from '../../../annotations/quotes.ts';
import { accepted, sourced, type Tagging } from './choice.ts';

/** The rules parse the entry of a list better than the network does, which may take it in pieces. */
export function attachmentsOf(tagging: Tagging): AttachmentAnnotation[] {
  const { layout, lexicon } = tagging.rules.segmented;
  // The last word of "See the attached appendix." names no document.
  const unnamed = new Set(['', ...lexicon.language.attachments.nouns.map(textKey)]);
  const names = accepted(tagging, 'attachment').filter(
    ({ start, end }) => !unnamed.has(textKey(layout.text.slice(start, end))),
  );
  const entries = Map.groupBy(names, (name) => (name.verdict?.rule === 'attachment-list' ? name.verdict : name));
  return [...entries].flatMap(([entry, pieces]) => {
    const [best] = pieces.toSorted((a, b) => b.probability - a.probability);
    return best ? [{ ...sourced(best, 'entry' in entry ? entry.entry : undefined), role: 'attachment' }] : [];
  });
}
