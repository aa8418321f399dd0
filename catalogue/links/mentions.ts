// Matches the names in ballots, dissent and elections to the attendance of their meeting.
import { abbreviates, nameForm } from './name-forms.ts';
import { nameWords } from './names.ts';
import type { Entry } from './people.ts';

/**
 * For each mention, the entry that stands for it in linking: the only attendee whom the name fits, otherwise the first
 * mention of that name and party in the meeting. So someone who is missing from the attendance still becomes a person.
 */
export function entriesOfMentions(mentions: readonly Entry[], attendance: readonly Entry[]): Map<Entry, Entry> {
  const attendees = Map.groupBy(attendance, ({ meeting }) => meeting);
  const entries = new Map<Entry, Entry>();
  for (const same of Map.groupBy(mentions, ({ meeting, name }) => `${meeting} ${nameWords(name)}`).values()) {
    const withParty = same.filter(({ party }) => party !== null);
    for (const mention of same) {
      const first = withParty.find(({ party }) => party === (mention.party ?? party)) ?? same[0] ?? mention;
      entries.set(mention, attendeeOf(first, attendees.get(first.meeting) ?? []) ?? first);
    }
  }
  return entries;
}

function attendeeOf({ name, party }: Entry, attendees: readonly Entry[]): Entry | undefined {
  const words = nameWords(name);
  const exact = attendees.filter((attendee) => nameWords(attendee.name).join() === words.join());
  const fitting = exact.length > 0 ? exact : attendees.filter((attendee) => mayStandFor(name, attendee.name));
  const found = fitting.length > 1 ? fitting.filter((attendee) => party !== null && attendee.party === party) : fitting;
  return found.length === 1 ? found[0] : undefined;
}

/** True if `short` is `full` itself, its surname or first name, or an abbreviation of it. */
export function mayStandFor(short: string, full: string): boolean {
  const [one, other] = [short, full].map((name) => nameForm(nameWords(name)));
  if (!one || !other) return false;
  return one.given.length === 0 ? [other.family, other.given[0]].includes(one.family) : abbreviates(one, other);
}
