// Links the names in the minutes of one body to people. An entry that fits several people stays unlinked.
import { memoised } from '#catalogue/memoised.ts';
import { byFrequency } from '../frequency.ts';
import { abbreviates, fullness, type NameForm, nameForm } from '../name-forms.ts';
import { nameWords, slug } from '../names.ts';
import { rules } from '../rules.ts';
import { type Draft, draftOf, type Entry, type Linked } from './drafts.ts';
import { mergeMisread, misreadReason } from './misread.ts';
import { calendarOf, meetingCount } from './periods.ts';
import { linkShortNames } from './short-names.ts';
import { mergeVariants } from './variants.ts';

export interface LinkedPerson {
  /** Folded name, followed by the party if two people of the body have this name. */
  readonly key: string;
  readonly name: string;
  readonly entries: readonly Linked[];
}

export interface LinkedPeople {
  readonly people: readonly LinkedPerson[];
  readonly unlinked: readonly Linked[];
}

interface Spelling {
  readonly form: NameForm;
  readonly entries: readonly Entry[];
}

/** Full names become people first. Then names with initials, and last single names, join them or become people too. Misread names follow. */
export function linkPeople(entries: readonly Entry[]): LinkedPeople {
  const calendar = calendarOf(entries.filter(({ mention }) => mention === undefined));
  const unlinked = because(
    'no surname is printed',
    entries.filter(({ name }) => nameForm(name) === null),
  );
  const drafts = spellingsOf(entries).flatMap((spelling) => draftsOf(spelling, unlinked));
  const byMeeting = Map.groupBy(entries, ({ meeting }) => meeting);
  const withFullness = (rank: number): Draft[] =>
    mergeVariants(
      drafts.filter(({ form }) => fullness(form) === rank),
      byMeeting,
    );
  const people = withFullness(2);
  for (const rank of [1, 0]) {
    const short = linkShortNames(withFullness(rank), people, calendar);
    people.push(...short.people);
    unlinked.push(...short.unlinked);
  }
  return { people: withDistinctKeys(mergeMisread(people).map(personOf)), unlinked };
}

const because = (reason: string, entries: readonly Entry[]): Linked[] => entries.map((entry) => ({ entry, reason }));

/** In alphabetical order. */
function spellingsOf(entries: readonly Entry[]): Spelling[] {
  const keys = new Set(entries.map(({ name }) => nameForm(name)?.key));
  // "AJ Holm" is "A.J. Holm" where both are printed.
  const keyOf = memoised((name) => {
    const spaced = nameForm(name.replace(/^\p{Lu}{2,3}(?= \p{Lu}.{0,40}\p{Ll})/u, (run) => [...run].join(' ')))?.key;
    return keys.has(spaced) ? spaced : nameForm(name)?.key;
  });
  return [...Map.groupBy(entries, ({ name }) => keyOf(name)).values()]
    .flatMap((same) => {
      const form = nameForm(same[0]?.name ?? '');
      return form === null ? [] : [{ form, entries: same }];
    })
    .sort((one, other) => (one.form.key < other.form.key ? -1 : 1));
}

/** One draft per name, or per party if namesakes attended one meeting. Entries without a party are then unlinked. */
function draftsOf({ form, entries }: Spelling, unlinked: Linked[]): Draft[] {
  const usual = byFrequency(entries.map(({ name }) => name))[0];
  const reasonOf = ({ name }: Entry): string => {
    if (fullness(form) < 2) return 'the only one of this surname in the body, always printed so';
    return name === usual ? 'same full name' : 'same full name, spelled otherwise';
  };
  const linked = entries.map((entry) => ({ entry, reason: reasonOf(entry) }));
  const partyOf = ({ party }: Entry): string => (party === null ? '' : slug(party));
  const differInParty = (some: readonly Entry[]): boolean => new Set(some.map(partyOf)).size > 1;
  const clashes = differInParty(entries)
    ? [...Map.groupBy(entries, ({ meeting }) => meeting).values()].filter(differInParty)
    : [];
  // In a long series, one such meeting is more likely a misreading than a namesake.
  const isSlip = clashes.length === 1 && meetingCount(entries) > rules.series;
  if (fullness(form) < 2 || clashes.length === 0 || isSlip) return [draftOf(form, linked)];
  const byParty = Map.groupBy(linked, ({ entry }) => partyOf(entry));
  unlinked.push(
    ...because(
      'two people of the body have this name',
      entries.filter((entry) => partyOf(entry) === ''),
    ),
  );
  byParty.delete('');
  return Array.from(byParty, ([party, own]) => draftOf(form, own, party));
}

/** A person is named by the fullest spelling, but in a series not by one that only one meeting prints. */
function personOf({ entries, party }: Draft): LinkedPerson {
  const spellings = spellingsOf(entries.flatMap(({ entry, reason }) => (reason === misreadReason ? [] : entry)));
  const isSeries = spellings.some((one) => meetingCount(one.entries) >= rules.series);
  const [usual, ...others] = spellings
    .filter((one) => !isSeries || meetingCount(one.entries) > 1)
    .sort((one, other) => fullness(other.form) - fullness(one.form) || other.entries.length - one.entries.length);
  const longest = others.reduce(
    (best, other) =>
      best && other.form.key.length > best.form.key.length && abbreviates(best.form, other.form) ? other : best,
    usual,
  );
  // Of its printed forms, one without a title is preferred.
  const names = byFrequency(usual?.entries.map(({ name }) => name) ?? []);
  return {
    key: [longest?.form.key, party].filter(Boolean).join(' '),
    name: names.find((name) => nameWords(name).join(' ') === usual?.form.key) ?? names[0] ?? '',
    entries,
  };
}

/** Two people can be best known by one short name. Each then takes the fullest name that is printed for them. */
function withDistinctKeys(people: readonly LinkedPerson[]): LinkedPerson[] {
  const byKey = Map.groupBy(people, ({ key }) => slug(key));
  const taken = new Set<string>();
  return people.map((person) => {
    const first = person.entries[0]?.entry.name ?? person.name;
    const renamed =
      (byKey.get(slug(person.key))?.length ?? 0) > 1
        ? { key: nameForm(first)?.key ?? person.key, name: first }
        : person;
    let { key } = renamed;
    for (let number = 2; taken.has(slug(key)); number++) key = `${renamed.key} ${number}`;
    taken.add(slug(key));
    return { ...person, key, name: renamed.name };
  });
}
