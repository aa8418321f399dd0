// Finds the item of the whole minutes that an extract repeats, and orders the extracts of a meeting.
import { slug } from '../links/names.ts';
import { rules } from '../links/rules.ts';
import { type Heading, isSameTitle, type Version } from './comparison.ts';

/** The `version_reason` of an extract that has no words beyond those of its item. */
export const exactExtract = 'an extract with the text of its item';

export interface ExtractMatch {
  /** The id of the item. */
  readonly item: string;
  /** Why only the minutes count. Null if they only name the item, as the open edition does with closed business. */
  readonly reason: string | null;
}

const shareIn = (part: ReadonlySet<number>, whole: ReadonlySet<number>): number =>
  part.intersection(whole).size / Math.max(1, part.size);

/** Undefined if either lacks the field. */
function agree(one: Heading, other: Heading, field: 'number' | 'caseNumber'): boolean | undefined {
  const [own, others] = [one[field], other[field]];
  return own === null || others === null ? undefined : slug(own) === slug(others);
}

/** Null if the minutes have no such item. */
export function matchExtract(minutes: Version, extract: Version): ExtractMatch | null {
  const [own] = extract.content().headings;
  // Public output has nothing left to compare of a closed extract.
  if (own === undefined) return null;
  const business = own.business();
  const scored = minutes.content().headings.map((heading) => {
    const [isSameNumber, isSameCase] = [agree(own, heading, 'number'), agree(own, heading, 'caseNumber')];
    // Open minutes may give a closed item nothing but its number.
    const isNamed =
      isSameNumber !== false &&
      isSameCase !== false &&
      ((isSameNumber && (isSameCase || heading.isClosed)) || isSameTitle(heading.title, own.title));
    const other = heading.business();
    const share = shareIn(business.shingles, other.shingles);
    // A heading or a number may be misread in either file, and then the text must show that the item is the same.
    const isPrinted =
      share >= rules.sameText &&
      (isSameNumber || business.title.isSubsetOf(other.shingles)) &&
      extract.content().figures.isSubsetOf(minutes.content().figures);
    return { heading, other, share, isNamed, isPrinted };
  });
  const [best] = scored
    .filter(({ isNamed, isPrinted }) => isNamed || isPrinted)
    .sort((one, other) => Number(other.isNamed) - Number(one.isNamed) || other.share - one.share);
  if (best === undefined) return null;
  const { heading, other, share } = best;
  // A copy of the whole minutes in which only one heading was found has the text of the other items too.
  const rest = minutes.content().shingles.difference(other.shingles);
  if (shareIn(rest, business.shingles) >= rules.containedText) return null;
  if (share === 1) return { item: heading.id, reason: exactExtract };
  const isRepeated = share >= rules.containedText || shareIn(business.decided, other.decided) >= rules.containedText;
  return { item: heading.id, reason: isRepeated ? 'an extract of an item of the minutes' : null };
}

const numbers = new Intl.Collator('en', { numeric: true });

/** The whole minutes keep their order and come first. Extracts follow by number, and those without one by title. */
export function inReadingOrder(parts: readonly Version[]): Version[] {
  const extracts = parts.filter((part) => part.isExtract()).sort(compareExtracts);
  return [...parts.filter((part) => !part.isExtract()), ...extracts];
}

function compareExtracts(one: Version, other: Version): number {
  const [own, others] = [one, other].map((part) => part.content().headings[0]);
  // "§ 9" comes before "10.", and "4.2" before "4.10".
  const keyOf = (heading?: Heading): string =>
    heading?.number?.match(/\d+|(?<!\p{L})\p{L}(?!\p{L})/gu)?.join('.') ?? '';
  const [key, otherKey] = [keyOf(own), keyOf(others)];
  return (
    Number(key === '') - Number(otherKey === '') ||
    numbers.compare(key, otherKey) ||
    Number(own === undefined) - Number(others === undefined) ||
    numbers.compare(own?.title ?? '', others?.title ?? '') ||
    (one.id < other.id ? -1 : 1)
  );
}
