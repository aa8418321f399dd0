// Groups the documents of one organization and day into meetings, and chooses those that count.

import { arePartsOfOne, areTwoSittings, headersDiffer, mayBeOneBody, supersedes, type Version } from './comparison.ts';
import { inReadingOrder, matchExtract } from './extracts.ts';
import type { Said } from './replacing.ts';

/** The columns of the table `meetings` that say how a document stands to the others of its meeting. */
export interface VersionLink {
  readonly supersededBy: string | null;
  readonly meetingKey: string;
  readonly reason: string | null;
  /** Another meeting of its body and day, if one of the two may be misdated or a version after all. */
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

/** How a document repeats one that counts. Without a reason, both count. */
interface Repetition {
  readonly preferred: Version;
  readonly reason: string | null;
  readonly item: string | null;
}

const declaredCopy = 'a user says that it is a copy';

/** A document that counts, and the first such document of its meeting. */
interface Kept {
  readonly document: Version;
  readonly first: Version;
  readonly rival: Version | undefined;
  readonly item: string | null;
}

/** Takes the documents in order of preference. Unless body and date are known, only close copies are linked. */
export function linkVersions(
  documents: readonly Version[],
  isDated: boolean,
  { areCopies, areApart }: Said,
): Map<string, VersionLink> {
  const kept: Kept[] = [];
  const copies = new Map<Version, Repetition>();
  for (const document of ranked(documents)) {
    const before = [...kept.map((other) => other.document), ...copies.keys()];
    const toldApart = before
      .filter(({ id }) => areApart(id, document.id))
      .map((other) => copies.get(other)?.preferred ?? other);
    const open = kept.filter((other) => !toldApart.includes(other.document));
    const found = open.flatMap((other) => repetitionOf(other.document, document, isDated) ?? []);
    const twin = before.find(({ id }) => areCopies(id, document.id));
    const declared = twin && { preferred: copies.get(twin)?.preferred ?? twin, reason: declaredCopy, item: null };
    const copy = [...(declared ? [declared] : []), ...found].find(
      ({ preferred, reason }) => reason !== null && !toldApart.includes(preferred),
    );
    if (copy) {
      copies.set(document, copy);
      continue;
    }
    const own = open.filter((other) => isDated && document.body !== null && other.document.body === document.body);
    const host =
      kept.find((other) => other.document === found[0]?.preferred) ??
      own.find((other) => arePartsOfOne(other.document, document)) ??
      own.find((other) => isExtractBeside(other.document, document));
    const rival = host || document.isPaper ? undefined : own.find((other) => !areTwoSittings(other.document, document));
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

function repetitionOf(preferred: Version, other: Version, isDated: boolean): Repetition | null {
  // A committee's extract is in its council's minutes too, so one that names another body stays with that.
  const isOfBody = preferred.body === other.body || (other.isUnnamed && mayBeOneBody(preferred, other));
  const isOfMinutes = isDated && isOfBody && !preferred.isPaper && !preferred.isExtract() && other.isExtract();
  const match = isOfMinutes && !isOwnSitting(preferred, other) ? matchExtract(preferred, other) : null;
  if (match) return { preferred, ...match };
  if (isOfMinutes && other.content().headings.length === 0 && preferred.hasWithheldItems)
    return { preferred, reason: 'an extract of a withheld item', item: null };
  const isShortened = (): boolean =>
    preferred.arrival > other.arrival &&
    preferred.isPaper === other.isPaper &&
    supersedes(other, preferred, isDated) !== null;
  if (preferred.isLast && other.isLast) return null;
  const reason = supersedes(preferred, other, isDated) ?? (isShortened() ? 'a later version is shorter' : null);
  return reason === null ? null : { preferred, reason, item: null };
}

/** A number or an earlier date in an extract may be that of its case, unless it stands in a heading with attendees. */
function isOwnSitting(main: Version, extract: Version): boolean {
  const header = { ...extract.header, number: null, previousMeeting: null, ordinals: [] };
  return headersDiffer(main, extract.attendees().size > 0 ? extract : { ...extract, header });
}

const isExtractBeside = (main: Version, other: Version): boolean =>
  !main.isPaper && other.isExtract() && !isOwnSitting(main, other);

/** A document with at most this share of the longest version's items is an extract. With more, headings were missed. */
const maxExtractShare = 0.5;

/** An approved extract must not displace the complete draft, nor a copy with a misread body its equal. */
function ranked(documents: readonly Version[]): Version[] {
  const ranks = new Map(
    [...Map.groupBy(documents, ({ body }) => body).values()].flatMap((own) => {
      const lengths = own.map((each) => (own.length > 1 ? each.content().headings.length : 1));
      const longest = Math.max(...lengths);
      return own.map(
        (each, i) =>
          [
            each,
            each.isPaper ? 2 + Number(each.isAgenda) : Number((lengths[i] ?? 0) <= maxExtractShare * longest),
          ] as const,
      );
    }),
  );
  return documents.toSorted(
    (one, other) =>
      (ranks.get(one) ?? 0) - (ranks.get(other) ?? 0) ||
      one.statusRank - other.statusRank ||
      Number(one.isStray) - Number(other.isStray),
  );
}
