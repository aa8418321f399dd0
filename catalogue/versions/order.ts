// Says which of a meeting's versions counts, and when nothing tells.
import path from 'node:path';
import { revisionOf } from '../links/papers/names.ts';
import { fieldsApart, type Version } from './comparison.ts';

/** The `version_reason` of a version that may as well be the last. Neither is public until a person has chosen. */
export const unorderedReason = 'it came with the preferred version, and nothing tells which is later';

/** A document with at most this share of the longest version's items is an extract. With more, headings were missed. */
const maxExtractShare = 0.5;
/** Files that were saved within so many milliseconds may only have been copied one after the other. */
const copyingTime = 3_600_000;

/** Negative if `one` is the later. The times that the two files have must not contradict each other. */
function byTimes({ file: one }: Version, { file: other }: Version): number {
  const saved = Date.parse(other.savedAt) - Date.parse(one.savedAt);
  const created = Date.parse(other.createdAt) - Date.parse(one.createdAt);
  return (Math.abs(saved) > copyingTime ? Math.sign(saved) : 0) + (Math.sign(created) || 0);
}

/** Negative if `one` counts rather than `other`. The length of a text says nothing. */
export const byPrecedence = (one: Version, other: Version): number =>
  one.statusRank - other.statusRank ||
  Number(one.isStray) - Number(other.isStray) ||
  one.file.failedPages - other.file.failedPages ||
  Number(one.file.isScan) - Number(other.file.isScan) ||
  Number(one.arrival < other.arrival) - Number(one.arrival > other.arrival) ||
  revisionOf(other.file.path) - revisionOf(one.file.path) ||
  byTimes(one, other);

/** The same by status, delivery and name alone, which say that one is meant as a revision. */
export const byLabels = (one: Version, other: Version): number =>
  one.statusRank - other.statusRank ||
  Number(one.arrival < other.arrival) - Number(one.arrival > other.arrival) ||
  revisionOf(other.file.path) - revisionOf(one.file.path);

/** An approved extract must not displace the complete draft, nor a copy with a misread body its equal. */
export function orderOf(documents: readonly Version[]): {
  sorted: Version[];
  areUnordered(one: Version, other: Version): boolean;
} {
  const ranks = new Map<Version, number>();
  for (const own of Map.groupBy(documents, ({ body }) => body).values()) {
    const lengthOf = (each: Version): number => (own.length > 1 ? each.content().headings.length : 1);
    const longest = Math.max(...own.map(lengthOf));
    for (const each of own)
      ranks.set(each, each.isPaper ? 2 + Number(each.isAgenda) : Number(lengthOf(each) <= maxExtractShare * longest));
  }
  const compare = (one: Version, other: Version): number =>
    // Without their closed items, whole minutes may look no longer than an extract.
    Number(other.isLast) - Number(one.isLast) ||
    (ranks.get(one) ?? 0) - (ranks.get(other) ?? 0) ||
    byPrecedence(one, other);
  return {
    sorted: documents.toSorted(compare),
    areUnordered: (one, other) =>
      one.arrival !== '' && !one.isPaper && compare(one, other) === 0 && areRevisions(one, other),
  };
}

/** False for copies, for one document in two formats, and for an open and a closed edition. */
function areRevisions(one: Version, other: Version): boolean {
  const [own, others] = [one, other].map(({ file }) => path.posix.parse(file.path.toLowerCase()));
  if ((own?.name === others?.name && own?.ext !== others?.ext) || one.file.isRestricted || other.file.isRestricted)
    return false;
  return (
    openText(one).symmetricDifference(openText(other)).size > 0 ||
    one.attendees().symmetricDifference(other.attendees()).size > 0 ||
    fieldsApart(one, other) > 0
  );
}

function openText({ content }: Version): ReadonlySet<number> {
  const { headings, shingles } = content();
  const open = headings.flatMap(({ isClosed, business }) => (isClosed ? [] : [...business().shingles]));
  return headings.length > 0 ? new Set(open) : shingles;
}
