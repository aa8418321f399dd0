// Matches the names in votes, dissent and elections to the attendance of their meeting.

import { withinOneEdit } from '#extractors/text/similarity.ts';
import { digestOf, type LinkEdit } from '../edits/repository.ts';
import {
  fullness,
  hasSwappedLetters,
  isClipped,
  isMistyped,
  isRespelled,
  type NameForm,
  nameForm,
  omitsPart,
  standsFor,
} from '../name-forms.ts';
import { type Entry, isVisitor } from './drafts.ts';

/**
 * For each mention, the entry that stands for it in linking: the only attendee whom the name fits, otherwise the first
 * mention of that name and party in the meeting. So a member who is missing from the attendance is still found.
 */
export function entriesOfMentions(
  mentions: readonly Entry[],
  attendance: readonly Entry[],
  edits: readonly LinkEdit[],
): Map<Entry, Entry> {
  const attendees = Map.groupBy(attendance, ({ meeting }) => meeting);
  // What a user has said about a name outranks its initials.
  const targets = edits.flatMap((edit) => (edit.subject === 'person' ? edit.targets : []));
  const edited = new Set(targets.flatMap(({ spellings }) => spellings));
  const isEdited = ({ name }: Entry): boolean => edited.has(digestOf(name));
  const everListed = new Set(attendance.map(({ name }) => nameForm(name)?.key));
  const entryOf = (mention: Entry): Entry => {
    const listed = attendees.get(mention.meeting) ?? [];
    const isSlip = !isEdited(mention) && !everListed.has(nameForm(mention.name)?.key);
    return attendeeOf(mention, listed, isSlip) ?? (isEdited(mention) ? mention : byInitials(mention, listed));
  };
  const entries = new Map<Entry, Entry>();
  for (const found of Map.groupBy(mentions, ({ meeting, name }) => `${meeting} ${digestOf(name)}`).values()) {
    // An election is the best evidence that a name is a person's, and a motion the weakest.
    const same = found.toSorted((one, other) => rankOf(one) - rankOf(other));
    const withParty = same.filter(({ party }) => party !== null);
    for (const mention of same) {
      const first = withParty.find(({ party }) => party === (mention.party ?? party)) ?? same[0] ?? mention;
      entries.set(mention, entries.get(first) ?? entryOf(first));
    }
  }
  return entries;
}

/** "AQ" is the one attendee who is printed with these initials, otherwise the one whose name has them. */
function byInitials(mention: Entry, attendees: readonly Entry[]): Entry {
  const letters = mention.name.replaceAll(/\. ?/gu, '');
  if (!/^\p{Lu}{2,4}$/u.test(letters)) return mention;
  const own = attendees.filter(({ party }) => party !== letters);
  const printed = own.filter(({ initials }) => initials === letters);
  const fitting = own.filter(({ name }) => name.match(/(?<!\p{L})\p{Lu}/gu)?.join('') === letters);
  const [only, second] = printed.length > 0 || own.length < attendees.length ? printed : fitting;
  return only && !second ? only : mention;
}

const rankOf = ({ mention = 'mover' }: Entry): number => ['elected', 'voter', 'mover'].indexOf(mention);

/** The safest first. */
const tests: readonly ((mention: NameForm, listed: NameForm) => boolean)[] = [
  (mention, listed) => mention.key === listed.key,
  (mention, listed) => standsFor(mention, listed) || (fullness(mention) === 2 && omitsPart(mention, listed)),
  (mention, listed) => fullness(listed) > 0 && standsFor(listed, mention),
  (mention, listed) => standsFor(listed, mention) || (fullness(listed) === 2 && omitsPart(listed, mention)),
  (mention, listed) => mention.key.split(' ').sort().join() === listed.key.split(' ').sort().join(),
  (mention, listed) => isClipped(mention, listed) || isClipped(listed, mention) || isRespelled(mention, listed),
  (mention, listed) => isMistyped(mention, fullness(mention) === 0 ? { ...listed, given: [] } : listed),
];

/** Letters from which a name with one typing error is still recognised among the few people of a meeting. */
const minMistyped = 5;

/** One letter is added, lost, changed or swapped, but neither in a first name nor at the start. */
function hasTypingError(mention: NameForm, listed: NameForm): boolean {
  const isNear = (one: string, other: string): boolean =>
    Math.max(one.length, other.length) >= minMistyped &&
    one[0] === other[0] &&
    (withinOneEdit(one, other) || hasSwappedLetters(one, other));
  return (
    (fullness(mention) === 0 || mention.given.join() === listed.given.join()) && isNear(mention.family, listed.family)
  );
}

/** `isSlip` is true if no list of the body has this name. */
function attendeeOf({ name, party, mention }: Entry, attendees: readonly Entry[], isSlip: boolean): Entry | undefined {
  const form = nameForm(name);
  // Someone who is elected need not be present, so a similar name among the attendees is weaker evidence.
  const fitting = (mention === 'elected' ? tests.slice(0, 3) : isSlip ? [...tests, hasTypingError] : tests)
    .values()
    .map((test) =>
      attendees.filter((attendee) => {
        const listed = nameForm(attendee.name);
        return form === null || listed === null ? attendee.name === name : test(form, listed);
      }),
    )
    .find(({ length }) => length > 0);
  const narrowings = [
    (attendee: Entry): boolean => party !== null && attendee.party === party,
    (attendee: Entry): boolean => mention !== 'elected' && !isVisitor(attendee),
  ];
  return [fitting ?? [], ...narrowings.map((narrows) => (fitting ?? []).filter(narrows))].find(
    ({ length }) => length === 1,
  )?.[0];
}
