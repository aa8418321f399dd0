// Classifies a label as a list of people, an office, the end of a list or unknown.
//
//   Board Members Present:   Til stede:   Referent:   Mødested:

import { partCount } from '#extractors/text/characters.ts';
import {
  findPhrases,
  hasPhrase,
  listMatcher,
  openingOf,
  type PhraseMatcher,
  phraseMatcher,
  wholeIn,
} from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Lexicon, perLexicon } from '../lexicon.ts';
import { isPartyName, nameWordsOf } from '../names/name-words.ts';
import type { ColumnKind, ListOf, ListStatus, Office } from '../word-lists/attendance-words.ts';
import { officeOf, partsOf } from './roles.ts';
import { attendanceThresholds as t } from './thresholds.ts';

export type Label =
  | { readonly kind: 'list'; readonly status: ListStatus; readonly of: ListOf }
  | { readonly kind: 'office'; readonly office: Office }
  | { readonly kind: 'stop'; readonly isUnknown?: boolean };

interface LabelMatchers {
  readonly lists: PhraseMatcher<{ readonly status: ListStatus; readonly of: ListOf }>;
  readonly stops: PhraseMatcher<true>;
  /** "Via Zoom:" says of a list what "(via Zoom)" says of a name. A lone "Zoom:" gives the meeting's link. */
  readonly remote: PhraseMatcher<true>;
  readonly media: PhraseMatcher<true>;
  /** "Valg af medlemmer og suppleanter:" names candidates, not attendees. */
  readonly elections: PhraseMatcher<true>;
  readonly denials: PhraseMatcher<true>;
}

const matchersOf = perLexicon((lexicon): LabelMatchers => {
  const { attendance, meeting, results, general } = lexicon.language;
  const others = meeting.labels.filter(([kind]) => kind !== 'other').flatMap(([, phrases]) => phrases);
  return {
    lists: phraseMatcher(attendance.labels.map(([status, of, phrases]) => [{ status, of }, phrases] as const)),
    stops: listMatcher([...attendance.notAttendance, ...others]),
    remote: listMatcher(attendance.remarks.flatMap(([meaning, phrases]) => (meaning === 'remote' ? phrases : []))),
    media: listMatcher(meeting.media),
    elections: listMatcher(attendance.electing),
    denials: listMatcher([...results.negations, ...general.neither, ...general.denials]),
  };
});

/** Classifies a folded label without its colon; `loose` allows surrounding words. */
export function labelOf(label: string, lexicon: Lexicon, loose: boolean): Label | null {
  const inner = label.replace(/^[\s[("*•●▪■◦○‣-]{1,9}|[\s:.)\]*-]{1,9}$/gu, '');
  const plain = inner.includes('(') ? inner.replace(/\s?\(\d{1,3}$/u, '') : inner;
  const bare = plain.includes('.') ? plain.replace(/\.\p{L}$/u, '$&.') : plain;
  if (bare === '' || bare.length > t.labelCharacters || partCount(bare) > t.labelWords) return null;
  const { lists, stops, remote, media, elections } = matchersOf(lexicon);
  const whole = wholeIn(lists, bare)?.meaning;
  const office = officeOf(bare, lexicon) ?? (loose ? electedOffice(bare, lexicon) : null);
  if (office && isOfficeLabel(office)) return { kind: 'office', office };
  if (isJointLabel(bare, lexicon)) return { kind: 'list', status: 'present', of: 'people' };
  if (whole) return { kind: 'list', ...whole };
  if (wholeIn(stops, bare)) return { kind: 'stop' };
  if (wholeIn(remote, bare) && !wholeIn(media, bare)) return { kind: 'list', status: 'remote', of: 'people' };
  const inside = loose && !/[,.;]\s/u.test(bare) ? looseMatch(bare, lexicon) : null;
  if (inside && hasPhrase(elections, bare)) return { kind: 'stop' };
  return inside ? { kind: 'list', ...inside } : null;
}

const electedOf = perLexicon(({ language: { attendance, details } }) => ({
  electing: listMatcher(details.electing),
  offices: phraseMatcher(attendance.meetingOffices),
}));

/** "Elected as teller:" is the label of that office of the meeting. */
function electedOffice(label: string, lexicon: Lexicon): Office | null {
  const { electing, offices } = electedOf(lexicon);
  const words = label.split(' ');
  const office = words.length === 3 ? wholeIn(offices, words[2] ?? '') : null;
  return office && wholeIn(electing, words[0] ?? '') ? office.meaning : null;
}

/** "Present and absent" names two statuses. Its list is read as that of those present, with the absences that it states. */
export function isJointLabel(label: string, lexicon: Lexicon): boolean {
  const parts = partsOf(label, lexicon);
  const lists =
    parts.length > 1 ? parts.flatMap((part) => wholeIn(matchersOf(lexicon).lists, part)?.meaning ?? []) : [];
  return (
    lists.some(({ status, of }) => status === 'present' && (of === 'people' || of === 'members')) &&
    lists.some(({ status }) => status === 'absent' || status === 'excused')
  );
}

/** `Labour: Ann Holm, Bo Ek`: a party or its letter heads a group within the list. */
export function partyLabel(label: string, lexicon: Lexicon): Label | null {
  return /^\p{L}$/u.test(label) || isPartyName(label, nameWordsOf(lexicon))
    ? { kind: 'list', status: 'same', of: 'members' }
    : null;
}

const presenceOf = perLexicon(({ language: { attendance } }) =>
  listMatcher([
    ...attendance.labels.flatMap(([status, of, phrases]) => (status === 'present' && of === 'people' ? phrases : [])),
    ...attendance.remarks.flatMap(([meaning, phrases]) =>
      meaning === 'present' || meaning === 'arrival' ? phrases : [],
    ),
  ]),
);

/** "Staff present" does; "Staff" only names a group. */
export function statesPresence(label: string, lexicon: Lexicon): boolean {
  return hasPhrase(presenceOf(lexicon), label);
}

/** The places of the words that say so. */
export const presenceIn = (folded: string, lexicon: Lexicon): Span[] => findPhrases(presenceOf(lexicon), folded);

const publicPartsOf = perLexicon(({ language }) =>
  listMatcher(language.items.ritual.flatMap(([kind, phrases]) => (kind === 'question' ? phrases : []))),
);

/** Whether a folded line heads a part of the meeting in which the public speaks: "Public comment". */
export function isForPublic(line: string, lexicon: Lexicon): boolean {
  return (
    line.length <= t.labelCharacters && openingOf(publicPartsOf(lexicon), line.replace(/^[\d.\s]{1,9}/u, '')) !== null
  );
}

const mannersOf = perLexicon(({ language }) => listMatcher(language.presence.inPerson));

/** Whether a folded label only says how people took part: "In person", unlike "Present" or "Roll call". */
export function statesManner(label: string, lexicon: Lexicon): boolean {
  return wholeIn(mannersOf(lexicon), label.trim().replace(/ ?(?:\(\d{1,3}\))? ?:?$/u, '')) !== null;
}

const columnsOf = perLexicon(({ language }) => phraseMatcher(language.attendance.columns));

/** What the column below a folded head holds. */
export function columnKindOf(head: string, lexicon: Lexicon): ColumnKind | null {
  return head.length > t.labelCharacters
    ? null
    : (wholeIn(columnsOf(lexicon), head.replace(/[\s:.…]{1,5}$/u, ''))?.meaning ?? null);
}

/** A label with other words around it, unless the word before denies it. Groups and rosters are too common as words. */
function looseMatch(bare: string, lexicon: Lexicon): { status: ListStatus; of: ListOf } | null {
  const { lists, denials } = matchersOf(lexicon);
  const padded = `${bare} `;
  const isDenied = (start: number): boolean =>
    findPhrases(denials, padded).some(({ end }) => padded.slice(end, start) === ' ');
  const specific = findPhrases(lists, padded).find(
    ({ meaning, start }) => meaning.status !== 'same' && meaning.of !== 'roster' && !isDenied(start),
  );
  return specific?.meaning ?? null;
}

function isOfficeLabel(office: Office): boolean {
  return office !== 'member' && office !== 'staff' && office !== 'guest' && office !== 'substitute';
}
