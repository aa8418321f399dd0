// Detects labels of the meeting header that resemble headings: date, location, attendance, office or agenda.
//
//   Mødested: Byrådssalen      Referent: A. Holm      Present      Agenda
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { phraseBook, wholeIn } from '../../text/phrase.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import type { Candidate } from './heading.ts';

const labels = perLexicon(({ language: { meeting, attendance, items } }: Lexicon) =>
  phraseBook([
    ['field', meeting.labels.flatMap(([, phrases]) => phrases)],
    ['people', attendance.labels.flatMap(([, , phrases]) => phrases)],
    ['people', attendance.offices.flatMap(([, phrases]) => phrases)],
    ['field', [...items.contents, ...items.agenda]],
  ]),
);

/**
 * Whether the folded words are exactly such a label. Labels for people need a following colon, because
 * "Management" may be an item title.
 */
export function isHeadLabel(words: string, after: string, lexicon: Lexicon): boolean {
  const bare = words.replace(/[\s:.]{1,9}$/u, '');
  const found = bare.length <= longest ? wholeIn(labels(lexicon), bare) : null;
  return found !== null && (found.meaning === 'field' || /^\s?:/u.test(after));
}

/** `Apologies`, `In attendance`: folded words that head a list of people, with or without a colon. */
export function headsPeople(words: string, lexicon: Lexicon): boolean {
  const bare = words.replace(/[\s:.]{1,9}$/u, '');
  return bare.length <= longest && wholeIn(labels(lexicon), bare) !== null;
}

/**
 * `CONVENE: The meeting was called to order at 7:05 p.m.`: mostly lowercase words follow, so this is not a
 * list of names.
 */
export function leadsSentence(after: string): boolean {
  const words = after.match(/\p{L}{2,40}/gu) ?? [];
  const lowercase = words.filter((word) => /^\p{Ll}/u.test(word));
  return words.length >= t.leadText && lowercase.length > t.smallWords * words.length;
}

/**
 * `CLERK: …`, `SUPERVISOR: …`, `ASSESSOR: …`: consecutive officers' reports are items. Returns the header
 * labels except uppercase ones between headings of the same style.
 */
export function withoutRowHeads(
  all: readonly Candidate[],
  labels: ReadonlySet<Candidate>,
  none: ReadonlySet<Candidate>,
): Set<Candidate> {
  const headings = all.filter((candidate) => isInRow(candidate) && !labels.has(candidate) && !none.has(candidate));
  const [first, last] = [headings[0]?.at ?? Infinity, headings.at(-1)?.at ?? -1];
  const isBetween = (candidate: Candidate) => isInRow(candidate) && candidate.at > first && candidate.at < last;
  return new Set([...labels].filter((candidate) => !isBetween(candidate)));
}

function isInRow({ mark, runIn, style }: Candidate): boolean {
  return mark === null && runIn && style.caps;
}

/** Longest label (characters). */
const longest = 60;
