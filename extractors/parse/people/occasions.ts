// Detects a remark on attendance that is about another meeting, a single vote or a single item.
//
//   Bo Ek was excused at the April meeting.        Ann Holm was absent for the vote.
import { spansIn } from '#extractors/annotations/spans.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';

const matchersOf = perLexicon(({ language: { attendance, meeting, presence } }) => ({
  meetings: listMatcher([...attendance.otherMeetings, ...meeting.next]),
  meeting: listMatcher(meeting.meetings),
  votes: listMatcher(attendance.singleVotes),
  items: listMatcher(presence.singleItems),
  absences: listMatcher(presence.absences.flatMap(([, phrases]) => phrases)),
}));

export const isAboutVote = (folded: string, lexicon: Lexicon): boolean => hasPhrase(matchersOf(lexicon).votes, folded);
export const isAboutItem = (folded: string, lexicon: Lexicon): boolean => hasPhrase(matchersOf(lexicon).items, folded);

/** What the sentence around a name is about, if not this meeting as a whole. */
export function occasionOf(
  name: Span,
  { layout, folded, lexicon, head }: Segmented,
): 'meeting' | 'vote' | 'item' | null {
  const [block] = spansIn(layout.blocks, name);
  const [sentence] = block ? spansIn(sentencesIn(layout.text, block, lexicon), name) : [];
  if (!sentence) return null;
  const words = `${folded.slice(sentence.start, name.start)} ${folded.slice(name.end, sentence.end)}`;
  const { meetings, meeting, votes, items, absences } = matchersOf(lexicon);
  // A month before a capitalised word may be a given name.
  const hasOtherMonth = [...sliceOf(layout.text, sentence).matchAll(/\p{L}{3,12}(?!\p{L}| \p{Lu})/gu)]
    .map(([word]) => word.toLowerCase())
    .some((word) => lexicon.calendar.months.has(word) && words.includes(word) && !sliceOf(folded, head).includes(word));
  if (hasPhrase(meetings, words) || (hasOtherMonth && hasPhrase(meeting, words))) return 'meeting';
  if (hasPhrase(votes, words)) return 'vote';
  // A bracket, or the text after the label of a list, may be about one of its other people.
  const [shared = ''] = words.replaceAll(/\([^()]{0,80}\)/gu, '').split(/:\s/u, 1);
  return hasPhrase(items, shared) && hasPhrase(absences, shared) ? 'item' : null;
}
