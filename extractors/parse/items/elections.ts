// Detects an item that is headed as an election.

import { spansIn } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { listParts } from '#extractors/languages/names/names.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { hasPhrase, listMatcher, openingOf } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';

const electing = perLexicon(({ language }) => listMatcher(language.attendance.electing));
const offices = perLexicon(({ language: { attendance } }) =>
  listMatcher([...attendance.meetingOffices, ...attendance.offices].flatMap(([, names]) => names)),
);
const nobody = perLexicon(({ language }) => listMatcher([...language.details.nothing, ...language.decisions.bare]));

/** True where the item, or its parent, is headed as an election. */
export function isElection(item: ItemSegment, { items, folded, lexicon }: Segmented): boolean {
  const parent = items.find(({ id }) => id === item.parent);
  const titles = [item, parent].flatMap((one) => (one ? [folded.slice(one.title.start, one.title.end).trim()] : []));
  return titles.some((title) => openingOf(electing(lexicon), title) !== null);
}

/** "Valg af dirigent: Alma": the names, if they are all that follows the title of an election to an office. */
export function electedByTitle(title: Span, item: Span, { layout, folded, lexicon, kind }: Segmented): Span | null {
  const [lead = ''] = folded.slice(title.start, title.end).split(':', 1);
  if (kind === 'agenda' || !hasPhrase(electing(lexicon), lead) || !hasPhrase(offices(lexicon), lead)) return null;
  const lineEnd = spansIn(layout.blocks, title).at(-1)?.end ?? item.end;
  const names = trimmed(layout.text, {
    start: title.start + lead.length + 1,
    end: /^: /u.test(folded.slice(title.start + lead.length)) ? Math.min(item.end, lineEnd) : item.end,
  });
  const words = layout.text.slice(names.start, names.end);
  if (!/^\p{Lu}[\p{L} .,'-]{1,80}$/u.test(words) || hasPhrase(nobody(lexicon), sliceOf(folded, names))) return null;
  const parts = listParts(layout.text, names, lexicon);
  return parts.length > 0 && parts.every((part) => part.kind === 'person') ? names : null;
}
