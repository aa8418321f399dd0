// Detects the words right beside a name that make it an absentee's.
//
//   In the absence of the mayor, ~Bo Ek~, Ida Lund presided.      I ~Bo Ek~s fravær …      … in place of ~Bo Ek~.
import { officesIn } from '#extractors/languages/attendance/roles.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { SourceText } from '#extractors/outline/model.ts';
import { standsIn } from '#extractors/parse/people/absences.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, listMatcher, longestAt, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Coordination } from './coordinations.ts';
import { nameSpanOf } from './names.ts';

/** Characters of a cue and the titles between it and the name. */
const reach = 80;

const matchersOf = perLexicon(({ language: { presence } }) => ({
  absence: listMatcher(presence.absence),
  absentee: listMatcher(presence.absentee),
  displaced: listMatcher(presence.displaced),
}));

/** Someone else must be the subject. In "In the absence of the mayor, Bo Ek presided", he is not away. */
export function isAbsentee(list: Coordination, sentence: Span, source: SourceText): boolean {
  const { layout, lexicon } = source;
  const opens = /^\p{L}{1,7} (?:[\p{L}.]{1,20} ){0,2}$/u.test(layout.text.slice(sentence.start, list.start));
  if (opens && list.people.length === 1 && genitiveEnd(list, source) !== undefined) return true;
  const between = titlesAfter(matchersOf(lexicon).absentee, list, source);
  const [first] = list.people;
  if (between === undefined || !first) return false;
  return !standsIn({ start: list.start - between.length, end: list.start }, nameSpanOf(first), sentence.end, source);
}

export const isDisplaced = (list: Coordination, source: SourceText): boolean =>
  titlesAfter(matchersOf(source.lexicon).displaced, list, source) !== undefined;

/** What stands between a cue and the names, if it is only an article, an office and titles. */
function titlesAfter(
  cues: PhraseMatcher<true>,
  { lead, start }: Coordination,
  { layout, folded, lexicon }: SourceText,
): string | undefined {
  const from = Math.max(lead.start, start - reach);
  return findPhrases(cues, folded.slice(from, start))
    .map((cue) => layout.text.slice(from + cue.end, start).replaceAll('\n', ' '))
    .find((between) => {
      const match =
        /^[ '](?:\p{Ll}{1,3}[ ']){0,2}(?:(\p{Ll}{4,20})(?:, (?:\p{Ll}{2,4} )?| ))?(?:\p{Lu}[\p{L}.-]{0,20},? ){0,4}$/u.exec(
          between,
        );
      return match && (!match[1] || between.includes(',') || officesIn(fold(match[1]), lexicon).length > 0);
    });
}

/** "Bo Ek|'s absence", "Bo Ek|s fravær": where the name ends. The network may have taken the ending into it. */
export function genitiveEnd(name: Span, { layout: { text }, folded, lexicon }: SourceText): number | undefined {
  const from = name.end - 2;
  const [whole, stem = ''] = /^(.{0,2}?)(?:['’]s?|s) /u.exec(text.slice(from, name.end + 3)) ?? [];
  const noun = from + (whole?.length ?? 0);
  const isBefore = whole !== undefined && longestAt(matchersOf(lexicon).absence, folded, noun, noun + reach) > noun;
  return isBefore ? from + stem.length : undefined;
}
