// Resolves a reference such as "It goes to the finance committee on 6 December" to an item of that meeting.

import { jaccardIndex } from '#extractors/text/similarity.ts';
import { stemOf } from '../search/stems.ts';
import { numberKey } from './cases.ts';
import { nameWords } from './names.ts';
import { rules } from './rules.ts';

/** A possible link target. */
export interface Destination {
  readonly id: string;
  readonly number: string | null;
  readonly title: string;
  readonly caseNumber: string | null;
}

export interface MeetingOnDay {
  readonly id: string;
  readonly body: string;
  readonly items: readonly Destination[];
}

/** A referral or history entry. */
export interface Mention {
  /** The item that contains it. */
  readonly of: Destination;
  readonly language: string;
  /** As printed; null means the same body. */
  readonly body: string | null;
  readonly ownBody: string;
  readonly date: string | null;
  /** Number of the target item, as printed. */
  readonly itemNumber: string | null;
}

export interface Found {
  readonly item: string | null;
  readonly reason: string;
}

/** Finds the target item. `meetingsOn` are the other meetings of the scope on that day. */
export function findMentioned(mention: Mention, meetingsOn: readonly MeetingOnDay[]): Found {
  if (mention.date === null) return { item: null, reason: 'no date is printed' };
  const fitting = meetingsOf(mention, meetingsOn);
  const [meeting] = fitting;
  if (meeting === undefined) return { item: null, reason: 'no such meeting is here' };
  if (fitting.length > 1) return { item: null, reason: 'several meetings fit' };
  return itemIn(meeting, mention);
}

/** Prefers an exact body name; otherwise one name must contain all words of the other. */
function meetingsOf(mention: Mention, meetingsOn: readonly MeetingOnDay[]): readonly MeetingOnDay[] {
  const wanted = bodyKey(mention.body ?? mention.ownBody, mention.language);
  const keyed = meetingsOn.map((meeting) => ({ meeting, key: bodyKey(meeting.body, mention.language) }));
  const same = keyed.filter(({ key }) => key === wanted);
  const chosen =
    same.length > 0 ? same : keyed.filter(({ key }) => containsWords(key, wanted) || containsWords(wanted, key));
  return chosen.map(({ meeting }) => meeting);
}

/** The stemmed name, so that a suffixed article makes no difference. */
export function bodyKey(name: string, language: string): string {
  return nameWords(name)
    .map((word) => stemOf(word, language))
    .join(' ');
}

export function containsWords(longer: string, shorter: string): boolean {
  const words = new Set(longer.split(' '));
  return shorter !== '' && shorter.split(' ').every((word) => words.has(word));
}

function itemIn({ items }: MeetingOnDay, { of, itemNumber }: Mention): Found {
  const number = of.caseNumber === null ? null : numberKey(of.caseNumber);
  const sameCase = items.filter(
    ({ caseNumber }) => number !== null && caseNumber !== null && numberKey(caseNumber) === number,
  );
  const [only] = sameCase;
  if (only !== undefined && sameCase.length === 1) return { item: only.id, reason: 'same body, date and case number' };
  const alike = items
    .filter(({ caseNumber }) => number === null || caseNumber === null || numberKey(caseNumber) === number)
    .map((item) => ({ item, similarity: titleJaccard(item.title, of.title) }))
    .sort((one, other) => other.similarity - one.similarity);
  const [best, next] = alike;
  if (
    best !== undefined &&
    best.similarity >= rules.sameTitle &&
    best.similarity - (next?.similarity ?? 0) >= rules.titleMargin
  )
    return { item: best.item.id, reason: 'same body and date, like title' };
  const numbered = alike.filter(({ item }) => itemNumber !== null && item.number === itemNumber);
  const [there] = numbered;
  if (there !== undefined && numbered.length === 1 && there.similarity >= rules.sameTitleWithNumber)
    return { item: there.item.id, reason: 'same body, date and item number, like title' };
  return { item: null, reason: 'the meeting is here, but none of its items is it for certain' };
}

/** Jaccard similarity of the words of two titles. */
export function titleJaccard(one: string, other: string): number {
  return jaccardIndex(new Set(nameWords(one)), new Set(nameWords(other)));
}
