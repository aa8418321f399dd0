// Derives a person's role from printed titles and the enclosing list.
//
//   Ashley Holm, Vice President, Director      → vice-chair
//   In attendance: Mrs E Ek (Chief Executive) → staff

import { fold } from '#extractors/text/folding.ts';
import {
  firstPhrase,
  hasUnkeyedPhrase,
  listMatcher,
  phraseMatcher,
  wholeIn,
} from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import type { AttendanceRole } from '#schemas/record.ts';
import { type Lexicon, perLexicon } from '../lexicon.ts';
import type { ListOf, Office } from '../word-lists/attendance-words.ts';

/** A role and whether it is printed or only follows from the list. */
export interface RoleInfo {
  readonly role: AttendanceRole;
  readonly explicit: boolean;
  /** Holds an office that presides where there is no chair: mayor, supervisor. */
  readonly presiding: boolean;
}

/** Precedence when a person has several roles. */
export const rolePrecedence: readonly AttendanceRole[] = [
  ...(['chair', 'secretary', 'vice-chair', 'keeper-of-minutes', 'teller', 'substitute'] as const),
  ...(['member', 'staff', 'guest', 'unknown'] as const),
];

const officesOf = perLexicon(({ language }) => phraseMatcher(language.attendance.offices));
const addressOf = perLexicon(({ language }) =>
  listMatcher([...language.attendance.honorifics, ...language.presence.couples]),
);
const wordsOf = perLexicon(({ language }) => phraseMatcher(language.attendance.titleWords));

/** Fast pre-check: false if the folded text cannot name an office. */
function mayNameOffice(folded: string, lexicon: Lexicon): boolean {
  const [offices, keys] = [officesOf(lexicon), wordKeys(folded)];
  return offices.hasKeyedCandidate(keys) || hasUnkeyedPhrase(offices, keys);
}

/** "Mr", "Dr.": an honorific, not an office. */
export function isFormOfAddress(title: string, lexicon: Lexicon): boolean {
  return wholeIn(addressOf(lexicon), title) !== null;
}

/** The first office of a folded label that consists only of offices. */
export function officeOf(label: string, lexicon: Lexicon): Office | null {
  if (officesIn(label, lexicon).length === 0) return null;
  const parts = partsOf(label, lexicon).filter((part) => part !== '');
  const offices = parts.map((part) => officesIn(part, lexicon)[0]);
  return offices.every((office) => office !== undefined) ? (offices[0] ?? null) : null;
}

const andOf = perLexicon(({ language }) => language.general.and.map((word) => ` ${word} `));

/** Between slashes, commas, brackets and the words for "and". */
export function partsOf(title: string, lexicon: Lexicon): string[] {
  const parts = andOf(lexicon).reduce<string[]>(
    (list, word) => list.flatMap((part) => part.split(word)),
    title.split(/[/,;&(]/u),
  );
  return parts.map((part) => part.replace(/^[\s("'-]{1,9}|[\s)"'.:-]{1,9}$/gu, ''));
}

/** Cache of offices by title and lexicon: several rules look up the same few titles. */
const known = perLexicon(() => new Map<string, readonly Office[]>());

/** Bounds the cache to a few hundred kilobytes. */
const maxCacheEntries = 2000;

/** Given a whole title, folded, returns the offices it names: "president/chair" → chair. */
export function officesIn(title: string, lexicon: Lexicon): readonly Office[] {
  const titles = known(lexicon);
  const before = titles.get(title);
  if (before) return before;
  const offices = readOffices(title, lexicon);
  if (titles.size >= maxCacheEntries) titles.clear();
  titles.set(title, offices);
  return offices;
}

function readOffices(title: string, lexicon: Lexicon): Office[] {
  if (!mayNameOffice(title, lexicon)) return [];
  const offices = officesOf(lexicon);
  const bare = [...new Set([title.replace(/^[\s("'-]{1,9}|[\s)"'.:-]{1,9}$/gu, ''), ...partsOf(title, lexicon)])];
  const named = bare.filter((part) => mayNameOffice(part, lexicon));
  return named.flatMap((part) => (wholeIn(offices, part) ?? wholeIn(offices, `${part}.`))?.meaning ?? []);
}

/** Returns the role for a person's titles and list, and whether it is explicit. */
export function roleInfoOf(titles: readonly string[], of: ListOf, lexicon: Lexicon): RoleInfo {
  const folded = titles.map(fold);
  const offices = folded.flatMap((title) => officesIn(title, lexicon));
  const presiding = offices.includes('presiding') && of !== 'staff' && of !== 'guests';
  const role = rolePrecedence.find((candidate) => offices.includes(candidate) && counts(candidate, of));
  if (role && role !== 'member') return { role, explicit: true, presiding };
  if (role === 'member' || presiding) return { role: 'member', explicit: of === 'people', presiding };
  return { role: wordRole(folded, of, lexicon) ?? listRole(of), explicit: false, presiding };
}

/** Whether a role named by a title holds in this list: a guest who chairs something else is a guest. */
function counts(role: AttendanceRole, of: ListOf): boolean {
  if (of === 'guests') return role === 'secretary' || role === 'staff';
  if (of === 'staff') return role === 'secretary';
  if (of === 'members' || of === 'roster') return role !== 'staff' && role !== 'guest';
  return true;
}

/** Precedence of the roles implied by title words. */
const rolesInWords = ['staff', 'guest', 'member'] as const;

/** Staff and guests among people are detected from a word of their title: "manager", "observer". */
function wordRole(titles: readonly string[], of: ListOf, lexicon: Lexicon): AttendanceRole | null {
  if (of !== 'people' && of !== 'guests') return null;
  const found = titles.flatMap((title) => firstPhrase(wordsOf(lexicon), title) ?? []);
  const roles = found.map(({ meaning }) => meaning);
  const role = rolesInWords.find((candidate) => roles.includes(candidate)) ?? null;
  return of === 'guests' ? (role === 'staff' ? role : null) : role;
}

function listRole(of: ListOf): AttendanceRole {
  if (of === 'staff') return 'staff';
  if (of === 'guests') return 'guest';
  return of === 'substitutes' ? 'substitute' : 'member';
}
