// Finds the statement that the meeting of a page of minutes was not held.
//
//   Minutes of the Regular Meeting
//   The meeting was canceled.          ← above the bare headings of its agenda
//   1. Roll Call

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Item } from '#schemas/record.ts';
import { kindMatchers } from './matchers.ts';

/** Characters at the top that may hold the statement. */
const searchedLength = 1_500;
/** Characters of the longest statement, with its reason. */
const maxLineLength = 200;
/** Words of a statement that has no room to name another meeting: "The meeting was cancelled." */
const maxPlainWords = 4;

interface Signs {
  /** It lists those present, or reports business. */
  readonly isAttended: boolean;
  /** Other lines of the items have a text. */
  readonly hasNotes: boolean;
}

/**
 * True if a line says so, and nothing else was decided. A meeting with either sign was probably held, and may mention
 * any other. There, only a statement about "the meeting" counts, in the header or as the first decision.
 */
export function isCancelled(body: string, items: readonly Item[], signs: Signs, lexicon: Lexicon): boolean {
  const { cancelled, sittings } = kindMatchers(lexicon);
  const { next, previous } = meetingMatchers(lexicon);
  // The statement itself may be taken for a heading, but it has no number.
  const firstItem = (items[0]?.evidence[0]?.start ?? Infinity) + (items[0]?.number ? 0 : 1);
  const facts = items.flatMap(({ decisions, votes }) => [...decisions, ...votes]);
  const verdict = items[0]?.sections.find(({ role }) => role === 'decision')?.evidence ?? [];
  const folded = fold(body.slice(0, searchedLength));
  return findPhrases(cancelled, folded).some(({ start, end: last }) => {
    const end = body.indexOf('\n', start);
    const line: Span = { start: body.lastIndexOf('\n', start) + 1, end: end < 0 ? body.length : end };
    const [words, isInHead] = [folded.slice(line.start, last), line.start < firstItem];
    const isOwn = (isInHead || verdict.some((each) => overlaps(each, line))) && opensWithMeeting(words, lexicon);
    const isPlain = isInHead && !signs.isAttended && wordCount(sliceOf(folded, line)) <= maxPlainWords;
    if (line.end - line.start > maxLineLength || ((signs.isAttended || signs.hasNotes) && !isOwn && !isPlain))
      return false;
    if (hasPhrase(next, words) || hasPhrase(previous, words)) return false;
    const lead = folded.slice(line.start, start);
    const isStamp = isInHead && (!/\p{L}/u.test(lead) || /[(*–-] ?$/u.test(lead));
    // An agenda system repeats the statement under each item.
    const isStatement = (span: Span): boolean => overlaps(span, line) || sliceOf(body, span) === sliceOf(body, line);
    const isIdle = facts.every(({ evidence }) => evidence.some(isStatement));
    return isIdle && (isStamp || hasPhrase(sittings, sliceOf(folded, line)));
  });
}

/** "The meeting was cancelled", "Mødet blev ikke afholdt", unlike "The meeting with the county was cancelled". */
function opensWithMeeting(statement: string, lexicon: Lexicon): boolean {
  const [first = '', second = ''] = statement.split(' ');
  const subject = lexicon.language.meeting.articles.includes(first) ? second : first;
  return (
    wholeIn(meetingMatchers(lexicon).titleWords, subject)?.meaning === 'meeting' &&
    wordCount(statement) <= maxPlainWords
  );
}
