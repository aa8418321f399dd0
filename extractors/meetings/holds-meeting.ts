// Tells minutes from a README or an index page that only describes them. In doubt, a text holds a meeting.

import { labelOf } from '../languages/attendance/labels.ts';
import { findAllDates } from '../languages/dates/old-dates.ts';
import { lexicons } from '../languages/languages.ts';
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { fold } from '../text/folding.ts';
import { hasPhrase, listMatcher } from '../text/phrases/matcher.ts';
import { mentions } from './cues.ts';

/** A meeting shows itself within so many lines. */
const maxLines = 2_000;
/** A dated text with a meeting's title needs so many numbered items, or else so many lines of its own. */
const minBody = { items: 2, lines: 40 } as const;
const fileName = /\w\.[a-z]{2,4}(?![\p{L}.])/u;

const deciding = perLexicon(({ language: { decisions } }) =>
  listMatcher([...decisions.formal, ...decisions.soft, ...decisions.bare, ...decisions.openings]),
);

interface Signs {
  readonly hasAttendance: boolean;
  readonly hasDecision: boolean;
  /** Numbered items, or many lines. */
  readonly hasBody: boolean;
}

export const holdsMeeting = (printed: readonly string[]): boolean => readingsOf(printed).some(() => true);

/** In the language that shows the most. Null if the text holds no meeting. */
export function signsOfMeeting(printed: readonly string[]): Signs | null {
  const count = (signs: Signs): number => Object.values(signs).filter(Boolean).length;
  return [...readingsOf(printed)].sort((one, other) => count(other) - count(one))[0] ?? null;
}

function readingsOf(printed: readonly string[]): IteratorObject<Signs> {
  const lines = printed
    .slice(0, maxLines)
    .map((line) => fold(line.trim()))
    .filter((line) => !fileName.test(line));
  return lexicons.values().flatMap((lexicon) => readingsIn(lines, lexicon));
}

function readingsIn(lines: readonly string[], lexicon: Lexicon): Signs[] {
  // The entries of an index each have a date or a year.
  const { dated = [], body = [] } = Object.groupBy(lines, (line) =>
    findAllDates(line, lexicon).length > 0 ? 'dated' : /\b\d{4}\b/u.test(line) ? 'other' : 'body',
  );
  const hasTitle = lines.some((line) => mentions('titles', line, lexicon));
  const hasAttendance = body.some((line) => labelOf(line.split(':', 1)[0] ?? '', lexicon, false)?.kind === 'list');
  const hasDecision = body.some((line) => hasPhrase(deciding(lexicon), line));
  const items = body.filter((line) => /^(?:§ ?\d|\d{1,3}[.)] )/u.test(line));
  const hasBody = items.length >= minBody.items || body.length >= minBody.lines;
  // No sign is enough alone, and a title with a date may be a link.
  const signs = [hasTitle, dated.length > 0, hasAttendance, hasDecision, hasBody].filter(Boolean);
  return signs.length > 2 || (hasAttendance && hasDecision) ? [{ hasAttendance, hasDecision, hasBody }] : [];
}
