// Recognises a note about a private meeting that was held before the one that the minutes record.
//
//   At 6.30 pm the Chair welcomed the surveyor to a private meeting. She explained the plans.   ← closed
//   MINUTES OF THE MEETING OF THE COUNCIL                                                       ← open from here
//   Present: …

import { closedWordsIn, linesOf, titleWords } from '#extractors/languages/closures/harmless.ts';
import { accessPhrases, lexiconFor } from '#extractors/languages/closures/phrases.ts';
import type { Signal } from '#extractors/languages/closures/signals.ts';
import { namesTime } from '#extractors/languages/closures/times.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { fold } from '#extractors/text/folding.ts';
import {
  findPhrases,
  hasPhrase,
  listMatcher,
  phraseMatcher,
  startsWithPhrase,
  wholeIn,
} from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { clockTime } from './announcements.ts';
import { referencedItems } from './item-references.ts';
import type { Source } from './source.ts';

/** Lines from a meeting's title to its attendance. */
const maxHeaderLines = 6;

const phrases = perLexicon(({ language: { meeting, attendance } }) => ({
  meetings: listMatcher(meeting.meetings),
  attendance: phraseMatcher(attendance.labels.map((row) => [true, row.filter(Array.isArray).flat()])),
}));

/** True if the sentence reports a private meeting that was over when this one began. `signal` is what it seems to say. */
export function isHeldBeforehand(sentence: string, signal: Signal | null, language: string): boolean {
  const folded = fold(sentence);
  const [when] = findPhrases(accessPhrases('beforehand'), folded);
  if (!when || !isReport(folded, signal, language)) return false;
  const isNamed = namesPrivateMeeting(folded, language);
  if (signal?.kind !== 'closing') return isNamed || when.start === 0 || when.end === folded.length - 1;
  // Not "Before the meeting went into closed session", nor "Before the meeting, the public were excluded".
  return (when.start > signal.at || folded[when.end] === ',') && isNamed;
}

/** The text of the note, if the sentence of the header's `line` belongs to one. It ends where the minutes begin. */
export function noteAround(source: Source, line: Span, sentence: Span, signal: Signal | null): Span | null {
  const { text, header, record } = source;
  const lexicon = lexiconFor(record.language);
  const lines = linesOf(text).map((span) => ({
    ...span,
    folded: fold(text.slice(span.start, span.end).slice(0, 200)),
  }));
  const isAttendance = ({ folded }: { folded: string }): boolean =>
    startsWithPhrase(phrases(lexicon).attendance, folded) !== null;
  const hasBegun = lines.some((other) => other.start < line.start && isAttendance(other));
  const title = lines.find(
    ({ start, folded }, i) =>
      !hasBegun &&
      start > line.start &&
      startsWithPhrase(titleWords(lexicon), folded) !== null &&
      (start < header.end || lines.slice(i, i + maxHeaderLines).some(isAttendance)),
  );
  const printed = sliceOf(text, sentence);
  const note = { start: line.start, end: title ? title.start - 1 : line.end };
  if (isHeldBeforehand(printed, signal, record.language)) return title || line.start > 0 ? note : null;
  const isNarrative = signal?.kind === 'mention' && clockTime.test(fold(printed));
  const folded = fold(printed);
  const isNote =
    isNarrative && isReport(folded, signal, record.language) && namesPrivateMeeting(folded, record.language);
  return title && isNote && note.end > sentence.end ? note : null;
}

/** "Venue: Town hall. Closed meeting at 4.30 pm" tells visitors when to stay away, and not which items are closed. */
export function isTimeInVenue({ text, record }: Source, sentence: Span, listed: Signal | null): boolean {
  const { labels } = meetingMatchers(lexiconFor(record.language));
  const folded = fold(sliceOf(text, sentence));
  if (listed?.kind === 'whole-document' || listed?.kind === 'closing') return false;
  // A time before the marker, or beyond its brackets, is that of this meeting.
  const [marked = ''] = folded.slice(listed?.at ?? closedWordsIn(folded, record.language)[0]?.start).split(/[)\]]/u);
  if (!namesTime(marked, record.language) || referencedItems(folded, record).length > 0) return false;
  const [row = '', above = ''] = text.slice(0, sentence.end).split('\n').reverse();
  return (startsWithPhrase(labels, fold(row)) ?? wholeIn(labels, fold(above).replace(/:$/u, '')))?.meaning === 'place';
}

/** A whole sentence that neither decides to close the meeting nor describes the document. */
function isReport(folded: string, signal: Signal | null, language: string): boolean {
  if (!folded.endsWith('.') || (signal && signal.kind !== 'mention' && signal.kind !== 'closing')) return false;
  const lead = folded.slice(0, Math.max(0, ...closedWordsIn(folded, language).map(({ end }) => end)) || undefined);
  const { that } = lexiconFor(language).language.general;
  return (
    !hasPhrase(accessPhrases('ownMeeting'), folded) &&
    !hasPhrase(accessPhrases('intended'), lead) &&
    !lead.split(' ').some((word) => that.includes(word))
  );
}

/** "private meeting", "séance à huis clos" */
function namesPrivateMeeting(folded: string, language: string): boolean {
  const meetings = findPhrases(phrases(lexiconFor(language)).meetings, folded);
  return findPhrases(accessPhrases('closedWords'), folded).some((word) =>
    meetings.some(({ start, end }) => start <= word.end + 1 && word.start - 1 <= end),
  );
}
