// Chooses the attachments.
import type { AttachmentAnnotation, HeadingAnnotation } from '../../../annotations/annotation.ts';
import { textKey } from '../../../annotations/quotes.ts';
import { indexAfter } from '../../../annotations/spans.ts';
import type { Verdict } from '../verdicts.ts';
import type { Candidate } from './candidates.ts';
import { accepted, sourced, type Tagging } from './choice.ts';
import { thresholds } from './settings.ts';

/** The rules parse the entry of a list better than the network does, which may take it in pieces. */
export function attachmentsOf(tagging: Tagging, headings: readonly HeadingAnnotation[]): AttachmentAnnotation[] {
  const { layout, lexicon } = tagging.rules.segmented;
  // The last word of "See the attached appendix." names no document.
  const unnamed = new Set(['', ...lexicon.language.attachments.nouns.map(textKey)]);
  const names = accepted(tagging, 'attachment').filter(
    ({ start, end }) => !unnamed.has(textKey(layout.text.slice(start, end))),
  );
  const entryOf = ({ verdict }: Candidate): Verdict | undefined =>
    verdict?.rule === 'attachment-list' ? verdict : undefined;
  const itemOf = ({ start }: Candidate): number => indexAfter(headings, start);
  const withList = new Set(names.filter(entryOf).map(itemOf));
  // The text of an item mostly refers to the documents that its list names.
  const own = names.filter(
    (name) => entryOf(name) || !withList.has(itemOf(name)) || name.probability >= thresholds.unlistedAttachment,
  );
  const entries = Map.groupBy(own, (name) => entryOf(name) ?? name);
  return [...entries].flatMap(([entry, pieces]) => {
    const [best] = pieces.toSorted((a, b) => b.probability - a.probability);
    return best ? [{ ...sourced(best, 'entry' in entry ? entry.entry : undefined), role: 'attachment' }] : [];
  });
}
