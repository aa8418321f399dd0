// Finds the names that rest on a weak reading, and may not be those of people.
import type { Person } from '../edits/people.ts';
import { nameForm } from '../name-forms.ts';
import { nameWords } from '../names.ts';
import { rules } from '../rules.ts';
import { type Entry, entriesOf } from './drafts.ts';
import { dayCount, meetingCount } from './periods.ts';

/** Letters of a surname. In a scan, a shorter last word is more often an initial or a speck. */
const minSurname = 3;

/** The confidence of an entry on which the tagger and the form of its list agree. */
export const sureEntry = 0.9;

/** A longer name has often run into a title or an employer. */
const maxNameWords = 3;

const hasGivenName = ({ name }: Entry): boolean => (nameForm(name)?.given.length ?? 0) > 0;

/** A template repeats its misreadings, so recurring supports only a member's name, and only if it has the usual form. */
export function supportTest(
  attendance: readonly Entry[],
  voters: ReadonlySet<Entry>,
): (person: Person, isMember: boolean) => boolean {
  const isSeries = meetingCount(attendance) > rules.series;
  const printsGivenNames = 2 * attendance.filter(hasGivenName).length > attendance.length;
  const isSure = (entry: Entry): boolean =>
    voters.has(entry) || ((entry.confidence ?? 0) >= sureEntry && nameWords(entry.name).length <= maxNameWords);
  const hasSecondSign = (entry: Entry): boolean => voters.has(entry) || Boolean(entry.title ?? entry.party);
  return (person, isMember) => {
    const entries = entriesOf(person);
    if (person.isEdited || entries.some(({ isConfirmed }) => isConfirmed)) return true;
    // A member whom a series lists only once is more likely a visitor, or another member misspelled.
    if (dayCount(entries) === 1)
      return entries.some(isSure) && (!isSeries || (!isMember && entries.some(hasSecondSign)));
    return entries.some(isSure) || (isMember && (!printsGivenNames || entries.some(hasGivenName)));
  };
}

/**
 * "Mre Jo", or "Oskar" among full names: what OCR has left of a name in one meeting. Or "OCMW" among full names, or
 * "Harbour Master" where more meetings have these words in a title. A name that votes regularly is a person's.
 */
export function fragmentTest(attendance: readonly Entry[], voters: ReadonlySet<Entry>): (person: Person) => boolean {
  const printsGivenNames = 2 * attendance.filter(hasGivenName).length > attendance.length;
  const isShort = ({ name }: Entry): boolean => (nameForm(name)?.family.length ?? 0) < minSurname;
  const printsInitials = 2 * attendance.filter(isShort).length > attendance.length;
  const isPartial = (entry: Entry): boolean =>
    (isShort(entry) && !printsInitials) || (printsGivenNames && !hasGivenName(entry));
  const spaced = (text: string): string => ` ${nameWords(text).join(' ')} `;
  const titles = Array.from(
    Map.groupBy(attendance, ({ title }) => title ?? ''),
    ([title, holders]) => ({ words: spaced(title), holders }),
  );
  const isTitle = (entries: readonly Entry[]): boolean => {
    if (entries.some(({ title, party, mention }) => title || party || mention)) return false;
    const name = spaced(entries[0]?.name ?? '');
    const holders = titles.flatMap((title) => (title.words.includes(name) ? title.holders : []));
    return meetingCount(holders) > meetingCount(entries);
  };
  return (person) => {
    const entries = entriesOf(person);
    const isAcronym = printsGivenNames && entries.every(({ name }) => /^\p{Lu}{4,5}$/u.test(name));
    const isMisread = meetingCount(entries) === 1 && entries.every((each) => each.isScanned && isPartial(each));
    const votes = dayCount(entries.filter((entry) => voters.has(entry))) >= rules.series;
    return !person.isEdited && (isMisread || (!votes && (isAcronym || isTitle(entries))));
  };
}
