// Reads whom a sentence reports as absent, in any word order.
//
//   Cllr Ek had sent an apology as he was away.     There were apologies from Ann Holm and Bo Ek.
//   Ann Holm apologised on behalf of Bo Ek.         Ann Holm, Ida Lund (Bo Ek excused)
import { byStart, disjoint } from '#extractors/annotations/spans.ts';
import { statesPresence } from '#extractors/languages/attendance/labels.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { NameSpan } from '#extractors/languages/names/names.ts';
import type { AbsenceMeaning } from '#extractors/languages/word-lists/presence-words.ts';
import type { SourceText } from '#extractors/outline/model.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, longestAt, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { placedIn, type Span } from '#extractors/text/span.ts';
import { isNegated } from '../empty-fields.ts';
import { isInBracket, peopleBeside } from './name-ends.ts';

export interface Absence {
  readonly status: Exclude<AbsenceMeaning, 'other'>;
  /** The words that report it. */
  readonly cue: Span;
  /** The brackets that it is printed in, with what they hold. */
  readonly bracket: Span | null;
  readonly people: readonly NameSpan[];
  /** The text after the cue that goes on naming absentees, if they follow it. */
  readonly rest: Span | null;
  /** Those who only pass on the apologies. */
  readonly speakers: readonly NameSpan[];
}

/** Characters on either side of the cue in which its people are sought. */
const reach = 600;

const matchersOf = perLexicon(({ language: { presence, general, results } }) => ({
  absences: phraseMatcher(presence.absences),
  away: listMatcher(presence.away),
  onBehalf: listMatcher(presence.onBehalf),
  denials: listMatcher([...results.negations, ...general.none.filter((word) => /^\p{L}/u.test(word))]),
  that: listMatcher(general.that),
  clauses: listMatcher([...general.that, ...general.and]),
}));

/** In printed order. Of overlapping phrases, the longest counts. */
function cuesIn(sentence: Span, { folded, lexicon }: SourceText): (Span & { meaning: AbsenceMeaning })[] {
  const matches = findPhrases(matchersOf(lexicon).absences, folded.slice(sentence.start, sentence.end));
  return disjoint(matches.toSorted((a, b) => b.end - b.start - (a.end - a.start)))
    .map((match) => ({ ...placedIn(match, sentence), meaning: match.meaning }))
    .map((cue) => {
      // "without apology"
      const [, word = ''] =
        /(\p{L}{1,9}) $/u.exec(folded.slice(Math.max(sentence.start, cue.start - 11), cue.start)) ?? [];
      return cue.meaning === 'excused' && word === lexicon.language.presence.without[0]
        ? { ...cue, meaning: 'absent' as const }
        : cue;
    })
    .sort(byStart);
}

/** "apologised for the late agenda": the words look like those for an absence, but report none. */
export function isOtherApology(words: Span, source: SourceText): boolean {
  const cues = cuesIn(words, source);
  return cues.length > 0 && cues.every(({ meaning }) => meaning === 'other');
}

export function absencesIn(sentence: Span, source: SourceText): Absence[] {
  const { layout, folded, lexicon } = source;
  const cues = cuesIn(sentence, source);
  let taken = sentence.start;
  return cues.flatMap(({ meaning: status, ...cue }, i): Absence[] => {
    const bracket = bracketAround(cue, sentence, layout.text);
    const before = { start: Math.max(taken, cue.start - reach, bracket ? bracket.start + 1 : 0), end: cue.start };
    const end = Math.min(cues[i + 1]?.start ?? sentence.end, cue.end + reach, bracket ? bracket.end - 1 : Infinity);
    taken = cue.end;
    const isLabel = /^\s?:/u.test(layout.text.slice(cue.end, cue.end + 2));
    if (status === 'other' || isLabel || isDenied(before, source)) return [];
    // "Ann Holm was seated for ~absent~ member Bo Ek."
    const isAttribute =
      status === 'absent' &&
      lexicon.language.presence.onBehalf.includes(
        folded
          .slice(before.start, cue.start - 1)
          .split(' ')
          .at(-1) ?? '',
      );
    // "Present were Ann Holm and Ida Lund, ~excused~ was Bo Ek."
    const isInverted =
      layout.text[cue.start - 2] === ',' &&
      /^ \p{Ll}{2,5} \p{Lu}/u.test(layout.text.slice(cue.end, cue.end + 8)) &&
      statesPresence(folded.slice(before.start, before.end), lexicon);
    const subjects = isAttribute || isInverted ? [] : subjectsIn(before, source);
    const objects = objectsIn({ start: cue.end, end }, subjects.length > 0, source);
    const [first, last] = [objects[0], objects.at(-1)];
    // "Bo Ek took the chair ~in the absence of~ the mayor."
    const isOfAnother =
      lexicon.language.details.prepositions.includes(folded.slice(cue.start, cue.end).split(' ')[0] ?? '') &&
      longestAt(matchersOf(lexicon).onBehalf, folded, cue.end + 1, end) > cue.end + 1;
    if (!first && isOfAnother) return [];
    if (!first || !last) return [{ status, cue, bracket, people: subjects, rest: null, speakers: [] }];
    taken = last.span.end;
    const rest = { start: first.span.start, end };
    // "In the absence of Ann Holm, ~Bo Ek~ took the minutes."
    const isSubject =
      lexicon.language.details.prepositions.includes(folded.slice(sentence.start, cue.end).split(' ')[0] ?? '') &&
      layout.text.slice(last.span.start - 2, last.span.start) === ', ' &&
      (/^ \p{Ll}/u.test(layout.text.slice(taken, taken + 2)) || (objects.length === 2 && hasVerb(taken, source)));
    const office = { start: cue.end, end: first.nameSpan.start };
    const isStandIn = isOfAnother && cue.start === sentence.start && standsIn(office, first.nameSpan, end, source);
    if (isStandIn) return [];
    const isMixed = isSubject || statesPresence(folded.slice(last.span.end, end), lexicon);
    // "…, and Bo Ek arrived late": the last name begins another clause.
    const opensClause =
      isSubject || (isMixed && objects.length > 1 && /^ \p{Ll}/u.test(layout.text.slice(taken, taken + 2)));
    const people = opensClause ? objects.slice(0, -1) : objects;
    return [{ status, cue, bracket, people, rest: isMixed ? null : rest, speakers: subjects }];
  });
}

/**
 * "In the absence of the mayor, ~Bo Ek~, his deputy, presided": after an office, the name has a verb of its own. Without
 * the comma it may be the mayor's, if another name follows before the `end`. `office` is the text between cue and name.
 */
export function standsIn(office: Span, name: Span, end: number, { layout, folded, lexicon }: SourceText): boolean {
  const [words, rest] = [folded.slice(office.start, office.end), layout.text.slice(name.end, end)];
  // The verb may be on the next line.
  const after = layout.text.slice(name.end, name.end + reach);
  const [, aside = '', verb] = /^((?: \([^()]{1,40}\))?(?:, [^,]{1,40},)?)\s(\p{Ll}{1,30})/u.exec(after) ?? [];
  // Unlike "his deputy", "who was unwell" is said of the absentee.
  if (!verb || lexicon.language.meeting.articles.includes(verb) || hasPhrase(matchersOf(lexicon).away, fold(aside)))
    return false;
  const hasArticle = words.split(' ', 3).some((word) => lexicon.language.meeting.articles.includes(word));
  return words.includes(',') || (hasArticle && !/\p{Lu}\S{0,20} \p{Lu}/u.test(rest));
}

/** "…, the deputy, Bo Ek, ~took~ the chair" */
function hasVerb(end: number, { layout, lexicon }: SourceText): boolean {
  const [, word] = /^, (\p{Ll}{4,30})[ .]/u.exec(layout.text.slice(end, end + 34)) ?? [];
  return word !== undefined && !lexicon.language.general.functionWords.includes(word);
}

function bracketAround(cue: Span, sentence: Span, text: string): Span | null {
  const before = { start: Math.max(sentence.start, cue.start - reach), end: cue.start };
  const start = before.start + text.slice(before.start, before.end).lastIndexOf('(');
  const length = text.slice(cue.end, Math.min(sentence.end, cue.end + reach)).indexOf(')');
  return isInBracket(text, before) && start >= before.start && length >= 0
    ? { start, end: cue.end + length + 1 }
    : null;
}

/** "No apologies", "was not excused" */
function isDenied({ start, end }: Span, { folded, lexicon }: SourceText): boolean {
  const [words = ''] = /(?:\p{L}{1,20} ){1,2}$/u.exec(folded.slice(Math.max(start, end - 42), end)) ?? [];
  return hasPhrase(matchersOf(lexicon).denials, words);
}

/** The people before the cue, with at most a verb between them: "Bo Ek had also sent", "Bo Ek, who is ill, was". */
function subjectsIn(before: Span, { layout: { text }, folded, lexicon }: SourceText): NameSpan[] {
  const printed = text.slice(before.start, before.end);
  const verb = /(?:,? \p{Ll}[\p{Ll}'’]{0,20}){0,4},? (?:\p{Ll}['’])?$/u.exec(printed);
  if (!verb) return [];
  const { that, clauses } = matchersOf(lexicon);
  const isClause = (words: string): boolean => statesPresence(words, lexicon) || hasPhrase(clauses, words);
  // "Ann Holm and Bo Ek, ~no~ members being absent"
  if (verb[0].startsWith(', ') && isNegated(fold(verb[0].split(' ')[1] ?? ''), lexicon)) return [];
  const aside = /, \p{Ll}{2,20}(?: [^ ,;:()]{1,30}){3,14}(?=,(?: \p{Ll}{1,20}){1,3} $)/u.exec(printed);
  const end = before.start + (aside && !isClause(fold(aside[0])) ? aside : verb).index;
  if (isClause(folded.slice(before.start + verb.index, before.end))) return [];
  // "The Clerk noted that ~Bo Ek~"
  const reported = findPhrases(that, folded.slice(before.start, end)).findLast((each) =>
    /^ \p{Lu}/u.test(printed.slice(each.end, each.end + 2)),
  );
  const named = peopleBeside(text, { start: before.start + (reported ? reported.end + 1 : 0), end }, 'right', lexicon);
  const gapBefore = (i: number): string => folded.slice(named[i - 1]?.nameSpan.end, named[i]?.span.start);
  const from = named.findLastIndex((_, i) => i > 0 && statesPresence(gapBefore(i), lexicon));
  if (from > 0) return named.slice(from);
  const lead = folded.slice(before.start, named[0]?.span.start ?? end);
  // "The meeting was opened by Ann Holm, ~Bo Ek~ being absent."
  const isObject = !reported && /^[^:]{0,200} \p{Ll}{2,4} $/u.test(text.slice(before.start, named[0]?.span.start));
  if (isObject && named.length === 2 && gapBefore(1).trim() === ',') return named.slice(1);
  const continuesList = /:\s{0,2}$/u.test(lead) || statesPresence(lead.split(/[,;]/u).at(-1) ?? '', lexicon);
  // "Present were Ann Holm and Ida Lund, Bo Ek was away": the list ends with the name after its "and".
  const { and } = lexicon.language.general;
  const closing = named.findIndex((_, i) => i > 0 && and.includes(gapBefore(i).replace(',', '').trim()));
  // "…, while Bo Ek": another word leads on from there.
  const [, link] =
    /^[,;] (\p{Ll}{2,20}) $/u.exec(
      closing < 0 || !named[closing + 1]
        ? ''
        : text.slice(named[closing]?.nameSpan.end, named[closing + 1]?.nameSpan.start),
    ) ?? [];
  if (!continuesList && !(link && !and.includes(link) && statesPresence(lead, lexicon))) return named;
  return closing < 0 ? [] : named.slice(closing + 1);
}

/** The people after the cue. If it has a subject, a word such as "from" must lead to them. */
function objectsIn(after: Span, hasSubject: boolean, { layout: { text }, folded, lexicon }: SourceText): NameSpan[] {
  const printed = text.slice(after.start, after.end);
  const peopleFrom = (start: number): NameSpan[] => peopleBeside(text, { start, end: after.end }, 'left', lexicon);
  if (!hasSubject) {
    const [lead] = /^(?:[ ,:]{1,3}\p{Ll}[\p{Ll}'’.]{0,20}){0,9}[ ,:\t]{1,3}(?=\p{Lu})/u.exec(printed) ?? [];
    return lead && !statesPresence(lead, lexicon) ? peopleFrom(after.start + lead.length) : [];
  }
  const [verb = ''] = /^(?: \p{Ll}{1,20}){1,6} /u.exec(printed) ?? [];
  for (const [i, { index }] of [...verb.matchAll(/ /gu)].entries()) {
    const start = after.start + index + 1;
    const end = longestAt(matchersOf(lexicon).onBehalf, folded, start, after.end);
    const people = end > start ? peopleFrom(end) : [];
    // Further from the cue, a name without a title is more often a place: "for his absence from Port Ash".
    const isPerson = people[0] && (i < 2 || people[0].titles.length > 0);
    if (isPerson && !text.slice(end, people[0]?.nameSpan.start).includes(',')) return people;
  }
  return [];
}
