// Tells the name of private minutes that an item takes up from the heading of private minutes that begin.
//
//   2. Minutes of the Private Council Meeting       2. Minutes of the Private Council Meeting
//   Moved by Quill that they be adopted.            Moved by Quill that the claim be settled.   ← closed from here

import { detailWords } from '#extractors/assemble/details/words.ts';
import { blanked } from '#extractors/languages/closures/harmless.ts';
import { accessPhrases, lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import { mentions } from '#extractors/meetings/cues.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { findDates } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, openingOf, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { approvals } from './session-end.ts';
import type { ItemText } from './source.ts';

/** "Public forum (15 minutes)" is not about minutes. */
const duration = /\(\d{1,3} \p{L}{1,20}\)/u;

const agendaNames = perLexicon(({ language }) => listMatcher(language.items.agenda));

const namesMinutes = (text: string, lexicon: Lexicon): boolean => mentions('minutes', fold(text), lexicon);
const hasMinutesAsSubject = (text: string, lexicon: Lexicon): boolean =>
  hasPhrase(regionMatchers(lexicon).minutes, fold(text).split(' ', 1)[0] ?? '');
/** "Dagsordenen blev godkendt.", unlike "Referatet var udsendt med dagsordenen og blev godkendt." */
const isAboutAgenda = (text: string, lexicon: Lexicon): boolean =>
  mentions('agenda', fold(text), lexicon) ||
  (hasPhrase(agendaNames(lexicon), fold(text)) && !hasMinutesAsSubject(text, lexicon));
const beginsWithMinutes = (text: string, lexicon: Lexicon): boolean =>
  namesMinutes(text.split(' ', 1)[0] ?? '', lexicon);
const approves = (text: string, lexicon: Lexicon): boolean => hasPhrase(approvals(lexicon), fold(text));
const moves = (text: string, lexicon: Lexicon): boolean => hasPhrase(detailWords(lexicon).moving, fold(text));
const impliesMinutes = (text: string): boolean => hasPhrase(accessPhrases('minutesImplied'), `${fold(text)}.`);
const isSentence = (text: string): boolean => text.trimEnd().endsWith('.');
/** What follows a name on its line, after a colon or a date. */
const afterName = (text: string): string => /[:\d] ([^:\d]{1,80})$/u.exec(text)?.[1] ?? '';

/**
 * The `phrase` heads no closed part if it says itself what became of the minutes, or a numbered item about minutes goes
 * on to do so. After the item's own text, it may begin the next minutes, unless the item only lists minutes and their
 * results. `index` is its place in `sentences`, -1 for the title.
 */
export function namesEarlierMinutes(
  phrase: string,
  { number, title }: ItemText['item'],
  sentences: readonly string[],
  index: number,
  language: string,
): boolean {
  const lexicon = lexiconFor(language);
  if (!/\d/u.test(number ?? '') || !beginsWithMinutes(phrase, lexicon)) return false;
  if (!namesClosedMeeting(phrase)) return index < 0 && isOnlyResultOfMinutes(sentences, lexicon);
  const isAboutMinutes = namesMinutes(title.replace(duration, ''), lexicon);
  if (reportsResult(phrase, isAboutMinutes, lexicon)) return true;
  if (!isAboutMinutes) return false;
  const [earlier, later] = [sentences.slice(0, Math.max(0, index)), sentences.slice(index + 1)];
  const hasResult = [afterName(phrase), later[0] ?? ''].some((text) => isPlainResult(text, lexicon));
  if (!earlier.some((text) => approves(text, lexicon) || isSentence(text)))
    return hasResult || isTakenUp(later, lexicon);
  // "That the following minutes be adopted:"
  const lead = earlier.findLastIndex((text) => text.trimEnd().endsWith(':') && approves(text, lexicon));
  return hasResult && sentences.slice(lead + 1).every((text) => isListEntry(text, lexicon));
}

/**
 * The title of closed minutes, unlike "Closed session", may also be the footer or the source of the text above it. The
 * name of a body shows such a title only if no item follows.
 */
export function mayNameTextAbove(phrase: string, isLastItem: boolean, language: string): boolean {
  const [folded, lexicon] = [fold(phrase), lexiconFor(language)];
  if (beginsWithMinutes(phrase, lexicon) || findDates(folded, lexicon.calendar).length > 0) return true;
  return isLastItem && hasPhrase(meetingMatchers(lexicon).names, folded);
}

/** "Referat af lukket møde", unlike "Sekretessprotokoll", which does not point to another meeting. */
function namesClosedMeeting(phrase: string): boolean {
  const [folded, parts] = [fold(phrase), accessPhrases('closedParts')];
  const name = folded.slice(0, findPhrases(parts, folded)[0]?.end);
  return hasPhrase(parts, name.replace(/^\S{1,80}/u, ''));
}

/** "Protokollet godkändes." and nothing else. */
function isOnlyResultOfMinutes(sentences: readonly string[], lexicon: Lexicon): boolean {
  const text = sentences.join(' ');
  return hasMinutesAsSubject(text, lexicon) && isPlainResult(text.split(' ').slice(1).join(' '), lexicon);
}

/**
 * "…, 6 April 1987, were approved.", unlike a heading that ends in "to be approved." or "were approved as follows.", or
 * runs on into its text. Below other business, a single word such as "approved" is the stamp of a heading.
 */
function reportsResult(phrase: string, isAboutMinutes: boolean, lexicon: Lexicon): boolean {
  const folded = fold(phrase);
  if (!isSentence(phrase) || hasPhrase(accessPhrases('hypothetical'), folded)) return false;
  const name = [...findPhrases(accessPhrases('closedParts'), folded), ...findDates(folded, lexicon.calendar)];
  const verb = /^[\s,.]*(?=\p{Ll})/u.exec(blanked(phrase, name))?.[0].length ?? -1;
  const isStillDue = (end: number): boolean => hasPhrase(detailWords(lexicon).substance, folded.slice(verb, end));
  const isStamp = !isAboutMinutes && !folded.slice(verb).includes(' ');
  const endsSentence = (end: number): boolean => {
    const rest = folded.slice(end, -1).trim();
    return rest === '' || wholeIn(accessPhrases('resultEndings'), rest) !== null;
  };
  return findPhrases(decisionMatchers(lexicon).formal, folded).some(
    ({ start, end }) => start <= verb && verb < end && !isStamp && !isStillDue(end) && endsSentence(end),
  );
}

/** "Noted.", "Received and filed." */
function isPlainResult(text: string, lexicon: Lexicon): boolean {
  const [, words = ''] = /^((?:\p{L}{1,20} ){0,2}\p{L}{1,20})\.$/u.exec(fold(text.trim())) ?? [];
  return wholeIn(decisionMatchers(lexicon).outcomes, words) !== null;
}

/** The name of some minutes, a plain result, or both. */
function isListEntry(text: string, lexicon: Lexicon): boolean {
  if (!namesMinutes(text, lexicon)) return isPlainResult(text, lexicon);
  return !isSentence(text) || isPlainResult(afterName(text), lexicon);
}

/** The next sentence names minutes, or is a motion or an approval that is about nothing else. */
function isTakenUp(later: readonly string[], lexicon: Lexicon): boolean {
  const [next = '', second = ''] = later;
  if (namesMinutes(next, lexicon)) return true;
  if (isAboutAgenda(next, lexicon) || hasOtherMatter(next, lexicon)) return false;
  // "No comments.", unlike "The tenant had no comments."
  if (openingOf(accessPhrases('minutesImplied'), `${fold(next).replace(/^\p{L}{1,20}: /u, '')}.`)) return true;
  // The wording of a motion may follow the names of its movers.
  return moves(next, lexicon) ? !hasOtherMatter(second, lexicon) : approves(next, lexicon);
}

/** "Moved that the claim be settled" and "Agreed to settle the claim", unlike "Moved that they be adopted". */
function hasOtherMatter(text: string, lexicon: Lexicon): boolean {
  const folded = fold(text);
  if (namesMinutes(text, lexicon) || impliesMinutes(text)) return false;
  const decided = findPhrases(approvals(lexicon), folded);
  return findPhrases(detailWords(lexicon).substance, folded).some(
    ({ start, end }) =>
      /\p{L}/u.test(folded.slice(end)) &&
      (start === 0 || moves(text, lexicon) || decided.some((verb) => verb.start < start && start <= verb.end + 2)),
  );
}
