// Compares two documents of one organization and day: are they versions of each other, or parts of one meeting?
import { extraWords, isMisspelled } from '../links/bodies/name-similarity.ts';
import { titleJaccard } from '../links/item-references.ts';
import { nameWords, slug } from '../links/names.ts';
import { rules } from '../links/rules.ts';

/** The word pairs of an item with its sub-items. */
export interface Business {
  readonly shingles: ReadonlySet<number>;
  readonly title: ReadonlySet<number>;
  /** The single words of its decisions. */
  readonly decided: ReadonlySet<number>;
}

export interface Heading {
  readonly id: string;
  readonly number: string | null;
  readonly title: string;
  readonly caseNumber: string | null;
  readonly isClosed: boolean;
  business(): Business;
}

export interface Content {
  readonly headings: readonly Heading[];
  /** The word pairs of its items, each as a number. */
  readonly shingles: ReadonlySet<number>;
  /** Their words, without figures. */
  readonly words: ReadonlySet<number>;
  /** The numbers in their text, such as amounts, dates and references. */
  readonly figures: ReadonlySet<string>;
}

/** What is slow to read is a function, because most documents of a day are never compared. */
export interface Version {
  readonly id: string;
  readonly body: string | null;
  /** The name of its body in the record, and the one that it prints if a person has given another. */
  readonly names: readonly string[];
  /** The words of its title, which may name a committee that was not read as its body. */
  readonly title: string;
  /** It has no body, or one that meets on no other day: the name may be misread. */
  readonly isStray: boolean;
  /** It prints no name of a body, so it may have got its body from the folder that it lies in. */
  readonly isUnnamed: boolean;
  /** Its body, and the others of a joint meeting. */
  bodies(): ReadonlySet<string>;
  readonly isAgenda: boolean;
  readonly isPaper: boolean;
  /** It is minutes with a single item. */
  isExtract(): boolean;
  /** Only in public output. */
  readonly hasWithheldItems: boolean;
  /** Only in public output: the full catalogue has it as the last version of whole minutes, so it is no copy of another. */
  readonly isLast: boolean;
  /** Lower for a corrected or approved version than for a draft. */
  readonly statusRank: number;
  /** Sorts by the import that first brought its file. */
  readonly arrival: string;
  /** A time is empty if it is unknown. */
  readonly file: Readonly<Record<'path' | 'createdAt' | 'savedAt', string>> & {
    readonly failedPages: number;
    readonly isScan: boolean;
    readonly isRestricted: boolean;
  };
  /** Different values of these indicate two meetings. */
  readonly header: Readonly<Record<'startTime' | 'number' | 'classification' | 'previousMeeting', string | null>> & {
    /** Those in its title. A number in words is often not read: "the One Hundred and Thirty-Fifth Meeting". */
    readonly ordinals: readonly string[];
  };
  /** These differ between two meetings too, but also between the parts of one. */
  readonly closing: Readonly<Record<'endTime' | 'nextMeeting', string | null>>;
  attendees(): ReadonlySet<string>;
  content(): Content;
  /** The word pairs that its body also prints on other days. */
  standing(): ReadonlySet<number>;
}

export function supersedes(preferred: Version, other: Version, isDated: boolean): string | null {
  const isSameBody = preferred.body === other.body;
  if (!isSameBody && !mayBeOneBody(preferred, other)) return null;
  const [own, others] = [preferred.content(), other.content()];
  if (hasOtherItems(own, others) || haveOwnBusiness(preferred, other)) return null;
  const shared = others.shingles.intersection(own.shingles).size;
  const holds = (share: number): boolean => shared >= share * Math.max(1, others.shingles.size);
  const isSameText = holds(rules.sameText) && shared >= rules.sameText * own.shingles.size;
  if (isSameText && hasSameBusiness(preferred, other, rules.containedText)) return 'same text';
  const isPlaced = isDated && (preferred.body ?? other.body) !== null;
  if (!isPlaced) return null;
  const fields = fieldsApart(preferred, other);
  if (!other.isAgenda && fields > 0)
    return fields === 1 && isSameBody && isAmended(preferred, other) ? 'same text, but for one field' : null;
  const matched = matchedTitles(own, others);
  if (other.isAgenda && matched >= rules.sameItems * others.headings.length) return 'agenda of the meeting';
  // An extract for a committee is in its council's minutes too, so a copy under another name must be about as long.
  const isContained = holds(rules.containedText) && (isSameBody || shared >= rules.containedText * own.shingles.size);
  // A badly read copy may have only the beginnings of the titles.
  const sharesTitle = (): boolean =>
    matched > 0 ||
    others.headings.some(
      ({ title }) => title.includes(' ') && own.headings.some((each) => each.title.startsWith(`${title} `)),
    );
  if (isContained && sharesTitle() && hasSameBusiness(preferred, other, rules.sameBusiness))
    return 'its text is in the preferred version';
  const isRevised =
    (isSameBody || mayBeMisfiled(preferred, other)) &&
    shared >= rules.revisedText * Math.min(others.shingles.size, own.shingles.size) &&
    matched >= rules.sameItems * Math.max(1, others.headings.length, own.headings.length);
  return isRevised && hasSameBusiness(preferred, other, rules.sameBusiness) ? 'same items, revised text' : null;
}

/** The share of each text that the other has too, and how many of those word pairs are not standing wording. */
export function overlapOf(one: Version, other: Version): { ofShorter: number; ofLonger: number; business(): number } {
  const [own, others] = [one.content().shingles, other.content().shingles];
  const shared = own.intersection(others);
  return {
    ofShorter: shared.size / Math.max(1, Math.min(own.size, others.size)),
    ofLonger: shared.size / Math.max(1, own.size, others.size),
    business: () => shared.difference(one.standing()).difference(other.standing()).size,
  };
}

function isAmended(preferred: Version, other: Version): boolean {
  const { ofShorter, ofLonger, business } = overlapOf(preferred, other);
  return (
    ofShorter >= rules.amendedText &&
    // Two sittings on one day may repeat an item, and their headers tell them apart.
    ofLonger >= (headersDiffer(preferred, other) ? rules.amendedText : rules.containedText) &&
    business() >= rules.someBusiness &&
    hasSameBusiness(preferred, other, rules.amendedText)
  );
}

/**
 * Two committees may share their evening, their members and their routine items. Minutes whose headings name different
 * meetings are therefore one only if their business is.
 */
export function haveOwnBusiness(one: Version, other: Version): boolean {
  if (one.isPaper || other.isPaper) return false;
  const namesOtherBody = one.body !== other.body && !one.isUnnamed && !other.isUnnamed;
  if (!namesOtherBody)
    return (
      one.statusRank === other.statusRank &&
      !isSameTitle(one.title, other.title) &&
      hasOwnItem(one, other, true) &&
      hasOwnItem(other, one, true)
    );
  if (one.isStray || other.isStray || !one.bodies().isDisjointFrom(other.bodies()))
    return hasOwnItem(one, other) && hasOwnItem(other, one);
  // Both meet on other days too, so neither name is misread.
  return hasOwnItem(one, other) || hasOwnItem(other, one) || overlapOf(one, other).business() < rules.minBusiness;
}

/** The other lacks most of the words that only this item of `one` has, and with `byTitle` also its title. */
export function hasOwnItem(one: Version, other: Version, byTitle = false): boolean {
  const [{ headings }, others] = [one.content(), other.content()];
  return headings.some((heading) => {
    if (byTitle && others.headings.some(({ title }) => isSameTitle(title, heading.title))) return false;
    const lacking = heading.business().shingles.difference(others.shingles).size;
    if (lacking < rules.ownItemPairs) return false;
    const isRoutine = (pair: number): boolean =>
      headings.some((each) => each !== heading && each.business().shingles.has(pair));
    const shared = [...heading.business().shingles.intersection(others.shingles)].filter((pair) => !isRoutine(pair));
    return shared.length <= rules.revisedText * (shared.length + lacking);
  });
}

/** A committee and its council may treat the same cases on one day, so equal text alone does not show a misread name. */
export function mayBeOneBody(one: Version, other: Version): boolean {
  if (headersDiffer(one, other)) return false;
  if (one.isStray !== other.isStray || one.body === null || other.body === null) return true;
  if (mayBeMisfiled(one, other) || !one.bodies().isDisjointFrom(other.bodies())) return true;
  const [own, others] = [one.attendees(), other.attendees()];
  return own.size >= rules.sameAttendees && own.symmetricDifference(others).size === 0;
}

/** One of the two names no body, and their attendance does not show that they are of different ones. */
function mayBeMisfiled(one: Version, other: Version): boolean {
  if (![one, other].some(({ isUnnamed, body }) => isUnnamed && body !== null)) return false;
  const [own, others] = [one.attendees(), other.attendees()];
  return 2 * own.intersection(others).size >= Math.min(own.size, others.size);
}

/**
 * The minutes of any two meetings of a body share its standing titles and formulas. Versions also share their figures,
 * and at least `share` of the remaining wording.
 */
export function hasSameBusiness(preferred: Version, other: Version, share: number): boolean {
  const [own, others] = [preferred.content(), other.content()];
  if (others.shingles.isSubsetOf(own.shingles)) return true;
  const figures = Math.min(own.figures.size, others.figures.size);
  if (figures >= rules.minFigures && own.figures.intersection(others.figures).size < rules.sameFigures * figures)
    return false;
  const standing = preferred.standing().union(other.standing());
  const [business, otherBusiness] = [own.shingles.difference(standing), others.shingles.difference(standing)];
  // A short document with nothing but standing wording is no evidence that a longer one is about the same.
  const size = business.size < rules.minBusiness ? otherBusiness.size : Math.min(business.size, otherBusiness.size);
  if (Math.max(business.size, otherBusiness.size) < rules.minBusiness) return !headersDiffer(preferred, other);
  return business.intersection(otherBusiness).size >= share * Math.max(1, size);
}

function matchedTitles(own: Content, other: Content): number {
  return other.headings.filter(({ title }) =>
    own.headings.some((heading) => titleJaccard(title, heading.title) >= rules.sameTitle),
  ).length;
}

/** Extracts on similar cases can be almost all boilerplate, so their headings decide before their text. */
export function hasOtherItems(preferred: Content, other: Content): boolean {
  const [only, second] = other.headings;
  if (areDisjoint(preferred, other, 'number')) return true;
  if (only === undefined || second !== undefined) return false;
  return (
    areDisjoint(preferred, other, 'caseNumber') ||
    !preferred.headings.some(({ title }) => isSameTitle(title, only.title))
  );
}

/** Allows added words and misread letters, but not a replaced word or number: "Sale of 4 Elm Road", "Sale of 6 Elm Road". */
export function isSameTitle(one: string, other: string): boolean {
  return (
    extraWords(nameWords(one), nameWords(other), (left, right) => left === right || isMisspelled(left, right)) !== null
  );
}

const stemLength = 4;

/** Like `isSameTitle`, for the names of bodies. It also allows other endings: "Byråd", "Byrådsmøde". */
export function mayBeOneName(one: string, other: string): boolean {
  const startsAlike = (left: string, right: string): boolean =>
    left === right || (right.length >= stemLength && left.startsWith(right.slice(0, stemLength)));
  const isSame = (left: string, right: string): boolean =>
    startsAlike(left, right) || startsAlike(right, left) || isMisspelled(left, right);
  return extraWords(nameWords(one), nameWords(other), isSame) !== null;
}

function areDisjoint(one: Content, other: Content, field: 'number' | 'caseNumber'): boolean {
  const valuesOf = ({ headings }: Content): Set<string> =>
    new Set(headings.flatMap((heading) => heading[field] ?? []).map(slug));
  const [values, others] = [valuesOf(one), valuesOf(other)];
  return values.size > 0 && others.size > 0 && values.isDisjointFrom(others);
}

function differ(one: string | null, other: string | null): boolean {
  return one !== null && other !== null && one !== other;
}

/** How many fields both print, with different values. The ordinals of a title are another form of the number. */
function differingFields<Fields extends Version['header' | 'closing']>(own: Fields, other: Fields): number {
  const differing = Object.entries(own).filter(([key, value]: [string, string | null | readonly string[]]) => {
    const others = Reflect.get(other, key) as typeof value;
    if (value === null || others === null) return false;
    const [one, two] = [new Set([value].flat()), new Set([others].flat())];
    return !one.isSubsetOf(two) && !two.isSubsetOf(one);
  });
  return new Set(differing.map(([key]) => (key === 'ordinals' ? 'number' : key))).size;
}

export const fieldsApart = (one: Version, other: Version): number =>
  differingFields(one.header, other.header) + differingFields(one.closing, other.closing);

export const headersDiffer = (one: Version, other: Version): boolean => differingFields(one.header, other.header) > 0;

/** Two documents that both number several items from 1, or have the same standing items, are two meetings. */
export function arePartsOfOne(main: Version, other: Version): boolean {
  if (headersDiffer(main, other)) return false;
  const [own, others] = [main.content(), other.content()];
  const [first, second] = others.headings;
  if (other.isAgenda) return true;
  if (own.headings.length <= 1 || second === undefined) return own.headings.length + others.headings.length > 0;
  return first?.number !== own.headings[0]?.number && matchedTitles(own, others) <= 1;
}

/** They are of different kinds or start at different times. An agenda is no rival of minutes. */
export function areTwoSittings(
  { header: own, isAgenda }: Version,
  { header: other, isAgenda: isOtherAgenda }: Version,
): boolean {
  const minutesOf = (time: string | null): number => Date.parse(`2000-01-01T${time}Z`) / 60_000;
  const isApart = Math.abs(minutesOf(own.startTime) - minutesOf(other.startTime)) >= rules.sittingMinutes;
  return isAgenda || isOtherAgenda || isApart || differ(own.classification, other.classification);
}
