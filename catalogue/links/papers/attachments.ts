// Finds the file of each listed attachment. Only a listing and a paper that share a key are compared.
import { type Document, fileNameOf, folderOf, type Listing, namedItem, ownId, titlesOf } from './documents.ts';
import { isOfOtherOrganization, liesApart } from './folders.ts';
import { longNumbersIn, type Match, matches, matchesOf, type PaperNames } from './matcher.ts';
import type { Places } from './meetings.ts';
import { datesDiffer, haveSameDate, isDistinctive, isNamedDraft, type Name, notesDiffer, readName } from './names.ts';

export interface AttachmentLink {
  readonly listing: Listing;
  readonly paper: Document;
  readonly reason: string;
}

interface Candidate extends PaperNames {
  readonly paper: Document;
  readonly home: string | null;
}

export const numberReason = 'its number is listed';

/** The matches that are strong enough for a link. The last two need a paper that lies with the meeting. */
const reasons: Partial<Record<number, string>> = {
  [matches.fileName]: 'its file name is listed',
  [matches.reference]: 'its document number is listed',
  [matches.numberAndName]: 'its number and name are listed',
  [matches.name]: 'its name is listed',
  [matches.title]: 'its title is listed',
  [matches.numberAndPart]: 'its number and a part of its name are listed',
  [matches.number]: numberReason,
};

/** A name that more papers have, none of which lies with the meeting, cannot be told apart. */
const maxNamesakes = 20;

export function linkAttachments(
  listings: readonly Listing[],
  papers: readonly Document[],
  places: Places,
): AttachmentLink[] {
  if (listings.length === 0) return [];
  const index = indexOf(papers.map((paper) => candidateOf(paper, places)));
  const found = listings.flatMap((listing) => {
    const meeting = places.byId.get(listing.meeting);
    if (meeting === undefined) return [];
    const keys = keysOf(listing.name, [...listing.files, ...longNumbersIn(readName(listing.reference ?? ''))]);
    const near = [...keys, `#${listing.name.number}`]
      .flatMap((key) => index.get(`${meeting.key} ${key}`) ?? [])
      .filter(
        (each) => !isOfOtherDay(listing, meeting, each, places) && !isOfOtherFolder(listing, meeting, each, places),
      );
    const all = keys.map((key) => index.get(key) ?? []).filter(({ length }) => length <= maxNamesakes);
    const own = best(listing, near, matches.number, meeting.language);
    const far = own === undefined && all.flat().filter((each) => mayBeFarOff(listing, meeting, each, places));
    const match = far ? best(listing, far, matches.title, meeting.language) : own;
    return match ? [{ listing, meeting, isNear: !far, ...match }] : [];
  });
  return [...Map.groupBy(found, ({ paper }) => paper).values()].flatMap((rivals) =>
    rivals
      .filter((one) => one.rank <= matches.reference || rivals.every((other) => !contests(other, one)))
      .map(({ listing, paper, rank }) => ({ listing, paper, reason: reasons[rank] ?? '' })),
  );
}

function candidateOf(paper: Document, places: Places): Candidate {
  // The name of a file does not describe the later documents in it.
  const name = readName(ownId(paper) === paper.file ? fileNameOf(paper) : '');
  return {
    paper,
    name,
    titles: titlesOf(paper),
    item: namedItem(paper),
    language: paper.language,
    home: places.homeOf(paper),
  };
}

const keysOf = ({ whole, subject }: Name, more: readonly string[] = []): string[] =>
  [...new Set([whole, subject, ...more])].filter((key) => key !== '');

/** Each key by itself, and after the id of the meeting that the paper lies with. */
function indexOf(candidates: readonly Candidate[]): Map<string, Candidate[]> {
  const index = new Map<string, Candidate[]>();
  for (const candidate of candidates) {
    const names = [candidate.name, ...candidate.titles];
    const keys = names.flatMap((name) => keysOf(name, longNumbersIn(name)));
    const numbers = names.flatMap(({ number }) => (number === null ? [] : `#${number}`));
    const local = candidate.home === null ? [] : [...keys, ...numbers].map((key) => `${candidate.home} ${key}`);
    for (const key of new Set([...keys, ...local])) (index.get(key) ?? index.set(key, []).get(key))?.push(candidate);
  }
  return index;
}

/** Undefined if no paper fits, and null if several fit equally well. */
function best(
  listing: Listing,
  candidates: readonly Candidate[],
  maxRank: Match,
  language: string,
): { paper: Document; rank: number } | null | undefined {
  const ranked = [...new Set(candidates)].map((each) => ({
    ...each,
    rank: matchesOf(listing, each, language).next().value ?? Infinity,
  }));
  const rank = Math.min(...ranked.map((each) => each.rank));
  if (rank > maxRank) return undefined;
  const preferences: ((each: Candidate) => boolean)[] = [
    ({ item }) => item !== null,
    ({ paper }) => !isNamedDraft(paper.path),
    ({ name }) => name.whole === listing.name.whole,
    ({ paper }) => ownId(paper) === paper.preferred,
  ];
  const equals = preferences.reduce(
    (left, isPreferred) => (left.some(isPreferred) ? left.filter(isPreferred) : left),
    ranked.filter((each) => each.rank === rank),
  );
  // One paper may be there both as a PDF and as its original.
  const stems = new Set(equals.map(({ paper, name }) => `${folderOf(paper.path)}/${name.whole}`));
  const pdfs = equals.filter(({ paper }) => /\.pdf$/iu.test(paper.path));
  const [first, ...others] = stems.size === 1 && pdfs.length === 1 ? pdfs : equals;
  return first && others.every(({ paper }) => ownId(paper) === ownId(first.paper))
    ? { paper: first.paper, rank }
    : null;
}

/** The folder for a year may have the minutes of one meeting, and the reports to all of them. */
function isOfOtherDay(listing: Listing, meeting: Document, { paper, name }: Candidate, places: Places): boolean {
  const isListedSo = listing.files.includes(name.whole) || name.whole === listing.name.whole;
  if (isListedSo || haveSameDate(name, listing.name, meeting.language) || places.meetingOf(paper)) return false;
  const days = places.namedDays(paper);
  return days.length > 0 && !days.includes(meeting.date ?? '');
}

/** Any folder may have an "Appendix 1". */
function isOfOtherFolder(listing: Listing, meeting: Document, { paper, name }: Candidate, places: Places): boolean {
  if (listing.files.includes(name.whole) || (isDistinctive(listing.name) && name.subject !== '')) return false;
  return !places.meetingOf(paper) && liesApart(paper, meeting, `${listing.itemTitle ?? ''} ${listing.printed}`);
}

/** A paper that does not lie with the meeting needs a name of its own, and must not belong to another. */
function mayBeFarOff(listing: Listing, meeting: Document, { paper, name, home }: Candidate, places: Places): boolean {
  if (listing.files.includes(name.whole) && home === null) return true;
  if (home !== null || !isDistinctive(listing.name) || isOfOtherOrganization(paper, meeting)) return false;
  const days = places.namedDays(paper);
  return days.length === 0 || days.includes(meeting.date ?? '') || name.whole === listing.name.whole;
}

interface Claim {
  readonly listing: Listing;
  readonly meeting: Document;
  readonly rank: number;
  readonly isNear: boolean;
}

/** Each meeting may have its "Treasurer's report", and each item its "Appendix 1". */
function contests(other: Claim, one: Claim): boolean {
  if (other.meeting.key !== one.meeting.key) return !one.isNear;
  if (other === one || other.meeting !== one.meeting) return false;
  const [own, others] = [one.listing.name, other.listing.name];
  const isRepeated =
    own.subject === others.subject && isDistinctive(own) && !notesDiffer(own, others) && !datesDiffer(own, others);
  return other.rank < one.rank || (other.rank === one.rank && !isRepeated);
}
