// Groups the documents of one organization and day into meetings, and chooses those that count.

import { arePartsOfOne, areTwoSittings, supersedes, type Version } from './comparison.ts';
import { inReadingOrder } from './extracts.ts';
import { isOwnSitting, judge, type VersionMatch } from './judge.ts';
import { orderOf, unorderedReason } from './order.ts';
import type { Said } from './replacing.ts';

/** The columns of the table `meetings` that say how a document stands to the others of its meeting. */
export interface VersionLink {
  readonly supersededBy: string | null;
  readonly meetingKey: string;
  readonly reason: string | null;
  /** Another meeting of its day, if one of the two may be misdated or a version after all. */
  readonly rival: string | null;
  readonly part: number | null;
  readonly isExtract: boolean;
  readonly extractOf: string | null;
}

/** The link of a document that is alone in its meeting. */
export function soleLink(id: string, isPaper: boolean): VersionLink {
  const none = { supersededBy: null, reason: null, rival: null, isExtract: false, extractOf: null };
  return { ...none, meetingKey: id, part: isPaper ? null : 1 };
}

/** How a document repeats one that counts. */
type Repetition = VersionMatch & { readonly preferred: Version };

const declaredCopy = 'a user says that it is a copy';

/** A document that counts, and the first such document of its meeting. */
interface Kept {
  readonly document: Version;
  readonly first: Version;
  readonly rival: Version | undefined;
  readonly item: string | null;
}

/** Unless body and date are known, only close copies are linked. */
export function linkVersions(
  documents: readonly Version[],
  isDated: boolean,
  { areCopies, areApart }: Said,
): Map<string, VersionLink> {
  const kept: Kept[] = [];
  const copies = new Map<Version, Repetition>();
  const { sorted, areUnordered } = orderOf(documents);
  for (const document of sorted) {
    const before = [...kept.map((other) => other.document), ...copies.keys()];
    const toldApart = before
      .filter(({ id }) => areApart(id, document.id))
      .map((other) => copies.get(other)?.preferred ?? other);
    const open = kept.filter((other) => !toldApart.includes(other.document));
    const found = open.flatMap(({ document: preferred }): Repetition | [] => {
      const verdict = judge(preferred, document, isDated ? 'same day' : 'no day');
      return verdict ? { ...verdict, preferred } : [];
    });
    const twin = before.find(({ id }) => areCopies(id, document.id));
    const declared = twin && { preferred: copies.get(twin)?.preferred ?? twin, reason: declaredCopy, item: null };
    const copy = [...(declared ? [declared] : []), ...found].find(
      ({ preferred, reason }) => reason !== null && !toldApart.includes(preferred),
    );
    if (copy) {
      const isOpen = copy !== declared && copy.item === null && areUnordered(copy.preferred, document);
      copies.set(document, isOpen ? { ...copy, reason: unorderedReason } : copy);
      continue;
    }
    const own = open.filter((other) => isDated && document.body !== null && other.document.body === document.body);
    const host =
      kept.find((other) => other.document === found[0]?.preferred) ??
      own.find((other) => arePartsOfOne(other.document, document)) ??
      own.find((other) => isExtractBeside(other.document, document));
    // Only the names of their bodies and a few words have kept these apart.
    const isAlike = ({ document: other }: Kept): boolean =>
      isDated && !other.isPaper && !other.isLast && supersedes(other, document, true) !== null;
    const rival =
      host || document.isPaper
        ? undefined
        : (own.find((other) => !areTwoSittings(other.document, document)) ?? open.find(isAlike));
    kept.push({ document, first: host?.first ?? document, rival: rival?.document, item: found[0]?.item ?? null });
  }
  const links = new Map([...Map.groupBy(kept, ({ first }) => first).values()].flatMap(partLinks));
  for (const [{ id }, { preferred, reason, item }] of copies) {
    const { meetingKey = preferred.id, isExtract = false, extractOf = null } = links.get(preferred.id) ?? {};
    links.set(id, {
      supersededBy: preferred.id,
      meetingKey,
      reason,
      rival: null,
      part: null,
      isExtract: isExtract || item !== null,
      extractOf: item ?? extractOf,
    });
  }
  return links;
}

/** The links of the documents that count for one meeting. */
function partLinks(kept: readonly Kept[]): [string, VersionLink][] {
  const minutes = kept.map(({ document }) => document).filter(({ isPaper }) => !isPaper);
  const parts = minutes.length > 1 ? inReadingOrder(minutes) : minutes;
  return kept.map(({ document, first, rival, item }) => {
    const meetingKey = (parts[0] ?? first).id;
    const link = {
      supersededBy: null,
      meetingKey,
      reason: document.id === meetingKey ? null : 'other items of the same meeting',
      rival: rival?.id ?? null,
      part: parts.indexOf(document) + 1 || null,
      isExtract: parts.length > 1 && document.isExtract(),
      extractOf: item,
    };
    return [document.id, link];
  });
}

const isExtractBeside = (main: Version, other: Version): boolean =>
  !main.isPaper && other.isExtract() && !isOwnSitting(main, other);
