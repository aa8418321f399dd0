import { byStart } from '#extractors/annotations/spans.ts';
import { labelOf, presenceIn, statesPresence } from '#extractors/languages/attendance/labels.ts';
import { isFormOfAddress, officesIn } from '#extractors/languages/attendance/roles.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { isNegated } from '#extractors/parse/empty-fields.ts';
import { type Absence, absencesIn } from '#extractors/parse/people/absences.ts';
import { opensSentence, type Sentence } from '#extractors/parse/people/list-ends.ts';
import { occasionOf } from '#extractors/parse/people/occasions.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import { fold } from '#extractors/text/folding.ts';
import {
  findPhrases,
  hasPhrase,
  listMatcher,
  longestAt,
  type PhraseMatcher,
} from '#extractors/text/phrases/matcher.ts';
import { outside, overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { findTimes } from '#extractors/text/times.ts';
import { isAbsentee, isDisplaced } from './absentees.ts';
import { type Coordination, isProse } from './coordinations.ts';

/**
 * `attended`: despite a negation or a word for absence. `doubted`: such a word is about them, but proves nothing.
 * `denied`: something else is negated. `silent`: nothing is said of their presence. `listed`: the clause does not decide.
 */
export type Finding = 'present' | 'attended' | 'absent' | 'excused' | 'doubted' | 'denied' | 'silent' | 'listed';

/** Words on either side of the names that can say whether they came. */
const reach = 12;
/** Characters of the titles between a cue and a name. */
const titleReach = 40;
/** Letters of "were", "did" or "var". */
const maxAuxiliary = 4;

export const presenceMatchers = perLexicon(({ language: { presence, general, meeting, decisions, results } }) => ({
  plain: listMatcher([
    ...[
      presence.attending,
      presence.away,
      presence.auxiliaries,
      presence.but,
      presence.likewise,
      presence.displaced,
    ].flat(),
    ...meeting.meetings,
  ]),
  everybody: listMatcher(decisions.everybody),
  links: listMatcher([...general.and, ...presence.but]),
  besides: listMatcher(presence.besides),
  denials: listMatcher(results.negations),
  absences: listMatcher(presence.absences.flatMap(([, phrases]) => phrases)),
  attending: listMatcher(presence.attending),
  onBehalf: listMatcher(presence.onBehalf),
  away: listMatcher(presence.away),
  without: listMatcher(presence.without),
  likewise: listMatcher(presence.likewise),
  representedBy: listMatcher(presence.representedBy),
}));

export const isAway = (status: string | undefined): status is 'absent' | 'excused' =>
  status === 'absent' || status === 'excused';

/** `previous` is the finding of the list before it, to which "as were" and "were not" refer. */
export function findingOf(
  list: Coordination,
  sentence: Sentence,
  previous: Finding | undefined,
  source: Segmented,
): Finding {
  const { layout, folded, lexicon } = source;
  const { away, without, likewise } = presenceMatchers(lexicon);
  const { lead, predicate } = clauseOf(list, isProse(sentence, source), source);
  const [printed, words] = [`${lead} ${predicate}`, fold(`${lead} ${predicate}`)];
  const isFirst = list.lead.start === sentence.start && !sentence.endsList;
  const isLabelled = /:(?!\d)/u.test(lead) || (isFirst && !opensSentence(list.start, source));
  const absence = absencesIn(sentence, source).find((each) => isAbout(list, each, source));
  const isExcepted = endsWith(without, list.lead, source) && !isNegated(fold(lead), lexicon);
  if (occasionOf(list, source)) return 'listed';
  const named = namedAbsence(list, sentence, source);
  if (named) return named;
  // "Bo Ek, who was ~absent~ in April, was present."
  const isInAside = absence !== undefined && /^,[^,]{0,80}$/u.test(folded.slice(list.end, absence.cue.start));
  const isBack =
    isInAside &&
    statesPresence(fold(predicate), lexicon) &&
    saysNothingElse(predicate, lexicon) &&
    !isNegated(fold(predicate), lexicon);
  if (isBack || comesAfterAll(predicate, lexicon)) return 'attended';
  if (!isExcepted && isPresentBesideOthers(lead, predicate, lexicon)) return 'attended';
  if (absence && isAway(absence.status)) {
    // The last name may begin another clause ("…, and Bo Ek took the chair"), or the first go on a list of those present.
    const isUnclear = absence.cue.start < list.start ? /^ \p{Ll}/u.test(predicate) : isLabelled;
    return isUnclear ? 'listed' : absence.status;
  }
  const label = lead.trimEnd().endsWith(':') ? labelOf(fold(lead).trim(), lexicon, false) : null;
  // "Present: Ann Holm; members absent: ~Bo Ek~"
  if (label?.kind === 'list' && isAway(label.status) && !isFirst) return label.status;
  // "All were present but ~Bo Ek~ declared an interest."
  if (isExcepted && saysAttending(fold(lead), lexicon) && /^ \p{Ll}/u.test(layout.text.slice(list.end, list.end + 2)))
    return 'listed';
  if (isExcepted) return exceptionOf(sliceOf(folded, sentence), list.start - sentence.start, lexicon);
  if (isLabelled && !lead.includes(':') && hasPhrase(away, words)) return 'doubted';
  if (isLabelled) return statesPresence(fold(lead), lexicon) && !isNegated(words, lexicon) ? 'present' : 'listed';
  const verbs = (printed.match(/(?<![\p{L}'’-])\p{Ll}[\p{L}'’]{1,30}/gu) ?? []).map((word) => fold(word));
  // "ej tjänstgörande" says that a deputy was present.
  if (presenceIn(words, lexicon).some((each) => isNegated(sliceOf(words, each), lexicon))) return 'listed';
  const isOwnDenial = isNegated(fold(predicate), lexicon) && saysAttending(fold(predicate), lexicon);
  if (isNegated(words, lexicon)) return denialOf(isOwnDenial ? predicate : printed, verbs, previous, lexicon);
  const remarks = remarksIn(printed, { start: 0, end: printed.length }, lexicon).map(({ meaning }) => meaning);
  const isGone = hasPhrase(away, words) || remarks.some(isAway);
  if (saysAttending(words, lexicon) || !remarks.every(isAway)) return isGone ? 'doubted' : 'present';
  if (isGone && !isSaidOfNames(lead, predicate, lexicon)) return list.people.length > 1 ? 'doubted' : 'denied';
  if (isGone) return remarks.includes('excused') ? 'excused' : 'absent';
  if (isAway(previous) && hasPhrase(likewise, fold(lead))) return previous;
  return verbs.length > 0 && isProse(sentence, source) && !layout.text.slice(sentence.start, list.start).includes(':')
    ? 'silent'
    : 'listed';
}

/** "In the absence of ~Bo Ek~", "Ida Lund attended in place of ~Bo Ek~". She may also be elected in his place. */
function namedAbsence(list: Coordination, sentence: Span, source: Segmented): Finding | undefined {
  const words = sliceOf(source.folded, sentence);
  if (/:(?!\d)/u.test(words) || !isProse(sentence, source)) return undefined;
  if (isAbsentee(list, sentence, source)) return 'absent';
  if (!isDisplaced(list, source)) return undefined;
  // "in place of ~Bo Ek~, who attended by Zoom"
  if (source.layout.text[list.end] === ',' && saysAttending(sliceOf(source.folded, list.predicate), source.lexicon))
    return undefined;
  const lead = source.layout.text.slice(sentence.start, list.start);
  return saysAttending(words, source.lexicon) && saysNothingElse(lead, source.lexicon) ? 'absent' : 'denied';
}

/** For the names at `at` in a folded sentence. "Apart from" may also mean "besides", or follow "nobody". */
function exceptionOf(sentence: string, at: number, lexicon: Lexicon): Finding {
  const before = sentence.slice(0, at);
  if (isNegated(before, lexicon)) return saysAttending(before, lexicon) ? 'attended' : 'denied';
  return saysAttending(sentence, lexicon) && hasPhrase(presenceMatchers(lexicon).everybody, sentence)
    ? 'absent'
    : 'doubted';
}

/** "were present ~and the Clerk was absent~", "Present were Bo Ek and Ida Lund ~with none absent~": the rest is about others. */
function isPresentBesideOthers(lead: string, predicate: string, lexicon: Lexicon): boolean {
  const { links, besides, denials, away, absences } = presenceMatchers(lexicon);
  // "erschienen ohne Entschuldigung ~nicht~" is one clause.
  const ends = hasPhrase(denials, fold(predicate)) ? [links] : [links, besides];
  const [cut] = ends.flatMap((cues) => findPhrases(cues, fold(predicate))).sort(byStart);
  if (!cut) return false;
  const own = `${lead} ${predicate.slice(0, cut.start)}`;
  const words = fold(own);
  const isPlain = !isNegated(words, lexicon) && !hasPhrase(away, words) && !hasPhrase(absences, words);
  return isPlain && saysAttending(words, lexicon) && saysNothingElse(own, lexicon);
}

/** "were unable to attend in person and joined by Zoom": the last part of the predicate outweighs the first. */
function comesAfterAll(predicate: string, lexicon: Lexicon): boolean {
  const words = fold(predicate);
  const link = findPhrases(presenceMatchers(lexicon).links, words).at(-1);
  if (!link || !saysAttending(words.slice(0, link.start), lexicon)) return false;
  const remarks = remarksIn(predicate, { start: link.end, end: predicate.length }, lexicon);
  const last = words.slice(link.end);
  const saysHow = findTimes(last).length > 0 || remarks.some(({ meaning }) => meaning === 'remote');
  // "and ~had tried to~ join by Zoom", "and ~will~ join": its verb must come first.
  const isDone = findPhrases(presenceMatchers(lexicon).attending, last).some(
    ({ start }) => !/ \S{1,30} ./u.test(last.slice(0, start + 1)),
  );
  return saysHow && (isDone || statesPresence(last, lexicon)) && !isNegated(last, lexicon);
}

/** Whether a sentence without a label has a word for an absence, or denies an attendance, up to the clause of its `last` names. */
export function mayReportAbsence(sentence: Span, last: Span, source: Segmented): boolean {
  const { folded, lexicon } = source;
  if (!/^(?:[^:]|:\d){1,600}\.$/u.test(sliceOf(folded, sentence))) return false;
  const span = { start: sentence.start, end: last.end + folded.slice(last.end, sentence.end).search(/[,;]|$/u) };
  const words = sliceOf(folded, span).replaceAll(/\([^()]{0,80}\)/gu, '');
  return (
    absencesIn(span, source).some(({ status, bracket }) => isAway(status) && !bracket) ||
    hasPhrase(presenceMatchers(lexicon).away, words) ||
    (isNegated(words, lexicon) && saysAttending(words, lexicon))
  );
}

/** As printed, without brackets. The predicate ends with its clause, but may follow an aside. */
function clauseOf(
  { lead, predicate }: Coordination,
  isSentence: boolean,
  { layout: { text }, lexicon }: Segmented,
): { lead: string; predicate: string } {
  const plain = (span: Span): string =>
    text
      .slice(span.start, span.end)
      .replaceAll(/ ?\([^()]{0,80}\)/gu, '')
      .replaceAll('\n', ' ');
  const [, aside = '', main = ''] = /^(?:,([^,;]{0,80})(?:,|\.?$))?([^,;]{0,120})/u.exec(plain(predicate)) ?? [];
  // "…, but joined by Zoom."
  const [, further = ''] = /^[^,;]{1,120},( [^,;]{1,60})/u.exec(plain(predicate)) ?? [];
  const goesOn = lexicon.language.presence.but.includes(further.split(' ')[1] ?? '');
  // "…, neither of whom attended."
  const said = (goesOn ? main + further : main) || (isSentence && !aside.includes(':') ? aside : '');
  const before = plain(lead).split(' ').slice(-reach).join(' ').split(/[,;]/u).at(-1) ?? '';
  // "~Neither~ the Chairman, Bo Ek, nor …"
  const opening = plain(lead).split(' ', 2);
  const isDenied = opening.some((word) => lexicon.language.general.neither.includes(fold(word)));
  return { lead: isDenied ? plain(lead) : before, predicate: said.split(' ').slice(0, reach).join(' ') };
}

function isAbout(list: Coordination, { bracket, people, cue }: Absence, { folded, lexicon }: Segmented): boolean {
  if (bracket) return false;
  if (people.length > 0) return people.some(({ nameSpan }) => overlaps(nameSpan, list));
  // "Bo Ek took the chair in the absence of the mayor."
  if (
    longestAt(presenceMatchers(lexicon).onBehalf, folded, cue.end + 1, list.predicate.end) > cue.end + 1 &&
    cue.start > list.start
  )
    return false;
  const between = folded.slice(Math.min(cue.end, list.end), Math.max(cue.start, list.start));
  return [list.lead, list.predicate].some((each) => overlaps(each, cue)) && !/[,;:]/u.test(between);
}

const saysAttending = (words: string, lexicon: Lexicon): boolean =>
  statesPresence(words, lexicon) || hasPhrase(presenceMatchers(lexicon).attending, words);

/** All its lowercase words are about attendance, or auxiliaries and titles. A reporting clause before "that" is left out. */
function saysNothingElse(printed: string, lexicon: Lexicon): boolean {
  const words = fold(printed);
  const { functionWords, that } = lexicon.language.general;
  const known = [...findPhrases(presenceMatchers(lexicon).plain, words), ...presenceIn(words, lexicon)];
  const all = Array.from(printed.matchAll(/(?<![\p{L}'’-])\p{Ll}[\p{L}'’]{0,30}/gu), ({ 0: word, index }) => ({
    word,
    start: index,
    end: index + word.length,
  }));
  const reported = all.findLastIndex(({ word }) => that.includes(word));
  return all
    .slice(reported + 1)
    .every(
      (each) =>
        known.some((span) => overlaps(span, each)) ||
        functionWords.includes(each.word) ||
        isNegated(fold(each.word), lexicon) ||
        isFormOfAddress(fold(each.word), lexicon) ||
        officesIn(fold(each.word), lexicon).length > 0,
    );
}

/** "was ~away~ on holiday", unlike "took the chair as the Chairman was ~away~": only auxiliaries lead to the word. */
function isSaidOfNames(lead: string, predicate: string, lexicon: Lexicon): boolean {
  const saysAway = (printed: string): boolean =>
    hasPhrase(presenceMatchers(lexicon).away, fold(printed)) ||
    remarksIn(printed, { start: 0, end: printed.length }, lexicon).some(({ meaning }) => isAway(meaning));
  const words = predicate.trim().split(' ');
  const cueEnd = words.findIndex((_, at) => saysAway(words.slice(0, at + 1).join(' ')));
  if (cueEnd < 0) return saysNothingElse(lead, lexicon);
  const cueStart = words.findLastIndex((_, at) => saysAway(words.slice(at, cueEnd + 1).join(' ')));
  const between = words.slice(0, cueStart).join(' ');
  // "had been unwell ~and thanked~ them"
  const rest = words.slice(cueEnd + 1).join(' ');
  const [link] = findPhrases(presenceMatchers(lexicon).links, fold(rest));
  const goesOn = link?.start === 0 && !saysNothingElse(rest, lexicon);
  return (
    !goesOn &&
    !/\p{Lu}/u.test(between) &&
    saysNothingElse(between, lexicon) &&
    !hasPhrase(presenceMatchers(lexicon).links, fold(between))
  );
}

/** `verbs` are the lowercase words of the clause. */
function denialOf(printed: string, verbs: readonly string[], previous: Finding | undefined, lexicon: Lexicon): Finding {
  const { links, likewise } = presenceMatchers(lexicon);
  const words = fold(printed);
  // "attended but did not vote" denies something else.
  const parts = outside({ start: 0, end: words.length }, findPhrases(links, words), words).map((each) =>
    sliceOf(printed, each),
  );
  const attending = parts.filter((each) => saysAttending(fold(each), lexicon));
  const denied = attending.filter((each) => isNegated(fold(each), lexicon));
  // "did not arrive until 7.20"
  if (denied.length > 0 && (denied.length < attending.length || denied.some((each) => /\d/u.test(each))))
    return 'listed';
  // "did not take part in the vote", "attended a conference and could not get back"
  if (!attending.every((each) => saysNothingElse(each, lexicon))) return denied.length > 0 ? 'doubted' : 'denied';
  if (attending.length > 0) return denied.length > 0 ? 'absent' : 'attended';
  // Only an auxiliary refers back to the presence, unlike "Bo Ek ~stemte~ ikke."
  const [verb = '', another] = verbs.filter((word) => !isNegated(word, lexicon) && !hasPhrase(links, word));
  if (another || verb.length > maxAuxiliary) return 'denied';
  return previous === 'present' ? 'absent' : isAway(previous) && hasPhrase(likewise, words) ? previous : 'denied';
}

/** Only titles stand between the cue and the name. */
export function endsWith(cues: PhraseMatcher<true>, { start, end }: Span, { layout, folded }: Segmented): boolean {
  const from = Math.max(start, end - 2 * titleReach);
  return findPhrases(cues, folded.slice(from, end)).some((cue) =>
    /^:? (?:\p{Ll}{2,4} (?=\p{Lu}))?(?:\p{Lu}[\p{L}.-]{0,20} ){0,3}$/u.test(
      layout.text.slice(from + cue.end, end).replaceAll('\n', ' '),
    ),
  );
}
