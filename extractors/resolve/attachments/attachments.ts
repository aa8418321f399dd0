// Chooses the attachments.

import type { AttachmentAnnotation } from '../../annotations/annotation.ts';
import { textKey } from '../../annotations/quotes.ts';
import { indexAfter } from '../../annotations/spans.ts';
import type { Candidate } from '../../sources/tagger/decode/candidates.ts';
import { accepted, type Outlined, sameVerdict, sourced } from '../../sources/tagger/decode/choice.ts';
import type { Verdict } from '../../sources/tagger/verdicts.ts';
import { constrained, type Reading, type Resolved } from '../constraints.ts';

/** In an item with a list of attachments, a name outside the list needs this probability. */
const minUnlisted = 0.6;

export function resolveAttachments(context: Outlined): Resolved<AttachmentAnnotation> {
  return constrained(proposedAttachments(context), {}, context);
}

/** The rules parse the entry of a list better than the network does, which may take it in pieces. */
function proposedAttachments(tagging: Outlined): Reading<AttachmentAnnotation>[] {
  const { headings } = tagging;
  const { layout, lexicon } = tagging.rules.segmented;
  // The last word of "See the attached appendix." names no document.
  const unnamed = new Set(['', ...lexicon.language.attachments.nouns.map(textKey)]);
  const names = accepted(tagging, 'attachment', ({ rule }) => rule === 'attachment-list').filter(
    ({ start, end }) => !unnamed.has(textKey(layout.text.slice(start, end))),
  );
  const entryOf = ({ verdict }: Candidate): Verdict | undefined =>
    verdict?.rule === 'attachment-list' ? verdict : undefined;
  const itemOf = ({ start }: Candidate): number => indexAfter(headings, start);
  const withList = new Set(names.filter(entryOf).map(itemOf));
  // The text of an item mostly refers to the documents that its list names.
  const own = names.filter((name) => entryOf(name) || !withList.has(itemOf(name)) || name.probability >= minUnlisted);
  const entries = Map.groupBy(own, (name) => entryOf(name) ?? name);
  return [...entries].flatMap(([entry, pieces]) => {
    const [best] = pieces.toSorted((a, b) => b.probability - a.probability);
    return best
      ? [
          {
            ...sourced(best, 'entry' in entry ? entry.entry : sameVerdict(best)?.entry),
            candidate: best,
            role: 'attachment',
          },
        ]
      : [];
  });
}
