// Decides which documents of one body and day are versions of each other, and which are parts of one meeting.
import { extraWords, isMisspelled } from './bodies/name-similarity.ts';
import { titleJaccard } from './item-references.ts';
import { nameWords, slug } from './names.ts';
import { rules } from './rules.ts';

interface Heading {
  readonly number: string | null;
  readonly title: string;
  readonly caseNumber: string | null;
}

export interface Version {
  readonly id: string;
  readonly isAgenda: boolean;
  /** Start time, number and classification. Different values indicate two meetings. */
  readonly header: readonly (string | null)[];
  readonly headings: readonly Heading[];
  /** The word pairs of its items. */
  readonly shingles: ReadonlySet<string>;
}

export interface VersionLink {
  readonly supersededBy: string | null;
  readonly meetingKey: string;
  readonly reason: string | null;
}

/** Takes the documents in order of preference. Unless body and date are known, only close copies are linked. */
export function linkVersions(documents: readonly Version[], isIdentified: boolean): Map<string, VersionLink> {
  const longest = Math.max(...documents.map(({ headings }) => headings.length));
  // An approved extract must not displace the complete draft.
  const rank = ({ isAgenda, headings }: Version): number => (isAgenda ? 2 : Number(2 * headings.length <= longest));
  const kept: { document: Version; meetingKey: string }[] = [];
  const links = new Map<string, VersionLink>();
  for (const document of documents.toSorted((one, other) => rank(one) - rank(other))) {
    const [copy] = kept.flatMap(({ document: preferred, meetingKey }) => {
      const reason = supersedes(preferred, document, isIdentified);
      return reason === null ? [] : [{ supersededBy: preferred.id, meetingKey, reason }];
    });
    const main = isIdentified ? kept.find((other) => arePartsOfOne(other.document, document)) : undefined;
    const meetingKey = main?.meetingKey ?? document.id;
    links.set(
      document.id,
      copy ?? { supersededBy: null, meetingKey, reason: main ? 'other items of the same meeting' : null },
    );
    if (copy === undefined) kept.push({ document, meetingKey });
  }
  return links;
}

function supersedes(preferred: Version, other: Version, isIdentified: boolean): string | null {
  if (hasOtherItems(preferred, other)) return null;
  const shared = other.shingles.intersection(preferred.shingles).size;
  if (shared >= rules.sameText * Math.max(1, other.shingles.size, preferred.shingles.size)) return 'same text';
  if (!isIdentified || (!other.isAgenda && headersDiffer(preferred, other))) return null;
  const matched = other.headings.filter(({ title }) =>
    preferred.headings.some((heading) => titleJaccard(title, heading.title) >= rules.sameTitle),
  ).length;
  if (other.isAgenda && matched >= rules.sameItems * other.headings.length) return 'agenda of the meeting';
  if (shared >= rules.containedText * Math.max(1, other.shingles.size) && matched > 0)
    return 'its text is in the preferred version';
  const isRevised = shared >= rules.revisedText * Math.min(other.shingles.size, preferred.shingles.size);
  return isRevised && matched >= rules.sameItems * Math.max(1, other.headings.length, preferred.headings.length)
    ? 'same items, revised text'
    : null;
}

/** Extracts on similar cases can be almost all boilerplate, so their headings decide before their text. */
function hasOtherItems(preferred: Version, other: Version): boolean {
  const [only, second] = other.headings;
  if (areDisjoint(preferred, other, 'number')) return true;
  if (only === undefined || second !== undefined) return false;
  return (
    areDisjoint(preferred, other, 'caseNumber') ||
    !preferred.headings.some(({ title }) => isSameTitle(title, only.title))
  );
}

/** Allows added words and misread letters, but not a replaced word or number: "Sale of 4 Elm Road", "Sale of 6 Elm Road". */
function isSameTitle(one: string, other: string): boolean {
  return (
    extraWords(nameWords(one), nameWords(other), (left, right) => left === right || isMisspelled(left, right)) !== null
  );
}

function areDisjoint(one: Version, other: Version, field: 'number' | 'caseNumber'): boolean {
  const valuesOf = ({ headings }: Version): Set<string> =>
    new Set(headings.flatMap((heading) => heading[field] ?? []).map(slug));
  const [values, others] = [valuesOf(one), valuesOf(other)];
  return values.size > 0 && others.size > 0 && values.isDisjointFrom(others);
}

function headersDiffer(one: Version, other: Version): boolean {
  return one.header.some((value, index) => value !== null && (other.header[index] ?? value) !== value);
}

/** Two documents that both number several items from 1 are two meetings. */
function arePartsOfOne(main: Version, other: Version): boolean {
  if (headersDiffer(main, other)) return false;
  const [first, second] = other.headings;
  return (
    other.isAgenda || main.headings.length <= 1 || second === undefined || first?.number !== main.headings[0]?.number
  );
}
