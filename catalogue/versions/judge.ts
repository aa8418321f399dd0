// Decides whether two documents are versions of one meeting. `order.ts` says which of them counts.
import { rules } from '../links/rules.ts';
import { type Candidate, haveOneDay, isNear, yearsApart } from './candidates.ts';
import {
  fieldsApart,
  hasOtherItems,
  hasOwnItem,
  hasSameBusiness,
  haveOwnBusiness,
  headersDiffer,
  mayBeOneBody,
  mayBeOneName,
  overlapOf,
  supersedes,
  type Version,
} from './comparison.ts';
import { matchExtract } from './extracts.ts';
import { byLabels } from './order.ts';

export interface VersionMatch {
  /** Why only one of the two counts. Without a reason both do, and protect each other. */
  readonly reason: string | null;
  /** Of an extract: the same item in the whole minutes. */
  readonly item: string | null;
}

export const replacedReason = 'a later file has replaced it';

const successor: VersionMatch = { reason: replacedReason, item: null };
/** The check-up asks. */
const doubt: VersionMatch = { reason: null, item: null };

/** Why two documents are compared: for how they arrived, because they have one day, or because neither has any. */
export type Occasion = Candidate | 'same day' | 'no day';

/** Null if they are two meetings. `preferred` is the later arrival of a candidate, and otherwise the first in order. */
export function judge(preferred: Version, other: Version, occasion: Occasion): VersionMatch | null {
  const { sign, later } = typeof occasion === 'string' ? {} : occasion;
  if (sign === 'pages') return successor;
  const hasOnePlace = sign === 'place' && !later?.isUpload;
  if (!hasOnePlace && areOfTwoBodies(preferred, other)) return null;
  if (typeof occasion === 'string') return byText(preferred, other, occasion === 'same day');
  return sign === 'print' ? byPrint(preferred, other) : byArrival(occasion, other, preferred);
}

const nameTwoBodies = ({ names }: Version, { names: others }: Version): boolean =>
  names.length > 0 && others.length > 0 && !names.some((name) => others.some((each) => mayBeOneName(each, name)));

/** The catalogue may take two committees with the same members for one body, so this goes by the names alone. */
function areOfTwoBodies(one: Version, other: Version): boolean {
  if (one.isPaper || other.isPaper || !nameTwoBodies(one, other)) return false;
  if (one.isExtract() !== other.isExtract()) return false;
  const [own, others] = [one.content().words, other.content().words];
  if (own.isSubsetOf(others) || others.isSubsetOf(own)) return false;
  // A draft may have the heading of a copied template, and a name that its minutes leave out.
  return (
    decidesOn(one, own.difference(others)) ||
    decidesOn(other, others.difference(own)) ||
    hasOwnItem(one, other) ||
    hasOwnItem(other, one)
  );
}

const decidesOn = ({ content }: Version, words: ReadonlySet<number>): boolean =>
  content().headings.some(({ business }) => !business().decided.isDisjointFrom(words));

function byText(preferred: Version, other: Version, isDated: boolean): VersionMatch | null {
  // A committee's extract is in its council's minutes too, so one that names another body stays with that.
  const isOfBody = preferred.body === other.body || (other.isUnnamed && mayBeOneBody(preferred, other));
  const isOfMinutes = isDated && isOfBody && !preferred.isPaper && !preferred.isExtract() && other.isExtract();
  const match = isOfMinutes && !isOwnSitting(preferred, other) ? matchExtract(preferred, other) : null;
  if (match) return match;
  if (isOfMinutes && other.content().headings.length === 0 && preferred.hasWithheldItems)
    return { reason: 'an extract of a withheld item', item: null };
  const isShortened = (): boolean =>
    preferred.arrival > other.arrival &&
    preferred.isPaper === other.isPaper &&
    supersedes(other, preferred, isDated) !== null;
  if (preferred.isLast && other.isLast) return null;
  const reason = supersedes(preferred, other, isDated) ?? (isShortened() ? 'a later version is shorter' : null);
  return reason === null ? null : { reason, item: null };
}

/** A number or an earlier date in an extract may be that of its case, unless it stands in a heading with attendees. */
export function isOwnSitting(main: Version, extract: Version): boolean {
  const header = { ...extract.header, number: null, previousMeeting: null, ordinals: [] };
  return headersDiffer(main, extract.attendees().size > 0 ? extract : { ...extract, header });
}

/** They print one day and one body, although a person has given one of them another. */
function byPrint(later: Version, earlier: Version): VersionMatch | null {
  if (later.isPaper || earlier.isPaper || later.isExtract() !== earlier.isExtract()) return null;
  const [one, other] = [withoutDates(later), withoutDates(earlier)];
  const hasOneName = one.names.some((name) => other.names.includes(name));
  const printed = hasOneName ? { ...other, body: one.body } : other;
  return (supersedes(one, printed, true) ?? supersedes(printed, one, true)) ? successor : null;
}

function byArrival(candidate: Candidate, earlier: Version, later: Version): VersionMatch | null {
  if (earlier.isPaper !== later.isPaper && !isMisreadAgain(candidate, earlier, later)) return null;
  const [before, now] = [earlier.content(), later.content()];
  if (hasOtherItems(before, now) && hasOtherItems(now, before)) return null;
  if (hasOtherYearOnly(candidate, earlier, later)) return successor;
  return haveOneDay(candidate) ? onSameDay(candidate, earlier, later) : onOtherDay(candidate, earlier, later);
}

/** A person has corrected the kind of the earlier file. An agenda is left out: its minutes can have nearly its text. */
const isMisreadAgain = ({ sign, earlier: from, later: to }: Candidate, earlier: Version, later: Version): boolean =>
  sign === 'place' &&
  from.isKindGiven > to.isKindGiven &&
  !earlier.isAgenda &&
  overlapOf(earlier, later).ofLonger >= rules.sameText;

/** An annual meeting on a fixed day may repeat its wording, but hardly its business, its times and its attendance too. */
function hasOtherYearOnly({ sign, earlier: from, later: to }: Candidate, earlier: Version, later: Version): boolean {
  if (
    yearsApart(from, to) === 0 ||
    earlier.closing.nextMeeting === to.date ||
    later.header.previousMeeting === from.date
  )
    return false;
  if (earlier.isPaper || !isOneBody(withoutDates(earlier), withoutDates(later))) return false;
  const { ofLonger, business } = overlapOf(earlier, later);
  // Uploads come one by one, so their order is no sign of a correction.
  const cameTogether = sign === 'text' && (from.run === to.run || to.isUpload === 1);
  return (
    ofLonger >= rules.unchangedText &&
    business() >= (cameTogether ? rules.ampleBusiness : rules.someBusiness) &&
    earlier.header.startTime === later.header.startTime &&
    fieldsApart(withoutDates(earlier), withoutDates(later)) === 0 &&
    earlier.attendees().symmetricDifference(later.attendees()).size === 0
  );
}

/** The year of the previous and the next meeting may be taken from its own. */
const withoutDates = (version: Version): Version => ({
  ...version,
  header: { ...version.header, previousMeeting: null },
  closing: { ...version.closing, nextMeeting: null },
});

const isOneBody = (one: Version, other: Version): boolean => one.body === other.body || mayBeOneBody(one, other);

function isSimilar(earlier: Version, later: Version): boolean {
  const { ofShorter, ofLonger } = overlapOf(earlier, later);
  return (
    ofShorter >= rules.containedText &&
    ofLonger >= rules.revisedText &&
    hasSameBusiness(later, earlier, rules.sameBusiness)
  );
}

function onSameDay({ later: { isUpload } }: Candidate, earlier: Version, later: Version): VersionMatch | null {
  // An extract may come under the name that all uploads have.
  if (isUpload && later.isExtract() && earlier.content().headings.length > 2) return null;
  if (supersedes(later, earlier, true) ?? supersedes(earlier, later, true)) return successor;
  if (!isSimilar(earlier, later) || haveOwnBusiness(earlier, later)) return null;
  // A meeting that is continued repeats its items, and may be misdated, but it starts and ends at other times.
  const isRevised = !headersDiffer(earlier, later) || fieldsApart(earlier, later) <= 1;
  return isRevised && isOneBody(earlier, later) ? successor : doubt;
}

/** Also if either has no date. */
function onOtherDay(candidate: Candidate, earlier: Version, later: Version): VersionMatch | null {
  const { sign, earlier: from, later: to } = candidate;
  const isAnnounced = to.date !== null && earlier.closing.nextMeeting === to.date;
  if ((from.date !== null && later.header.previousMeeting === from.date) || !isSimilar(earlier, later)) return null;
  const [isClose, verdict] = [isNear(from, to), byBusiness(candidate, earlier, later)];
  if (sign === 'text' || isAnnounced || verdict === successor) return verdict;
  const { ofShorter, ofLonger, business } = overlapOf(earlier, later);
  const fields = fieldsApart(earlier, later);
  const isCopy = ofLonger >= rules.sameText && fields === 0 && business() >= rules.ampleBusiness;
  if (sign !== 'place') {
    if (!isCopy || !isOneBody(earlier, later)) return verdict;
    return isClose && !later.isPaper ? successor : doubt;
  }
  // The sittings of a hearing on two days in a row can have nearly the same few words.
  const hasBusiness = business() >= rules.minBusiness;
  const isRevised = isClose
    ? hasBusiness && fields <= Number(business() >= rules.ampleBusiness) && ofLonger >= rules.amendedText
    : isCopy && ofShorter >= rules.unchangedText;
  if (isRevised && isOneBody(earlier, later)) return successor;
  return (hasBusiness || isClose) && (fields <= 1 || ofLonger >= rules.sameText) ? doubt : null;
}

/** Their dates speak for two meetings, so only the same business makes them one. A matter may return word for word. */
function byBusiness({ earlier: from, later: to }: Candidate, earlier: Version, later: Version): VersionMatch | null {
  if (later.isPaper || later.isExtract() || !isOneBody(earlier, later)) return null;
  const { ofShorter, ofLonger, business } = overlapOf(earlier, later);
  if (ofLonger < rules.sameText) return null;
  // Less will do if other meetings have shown what the template is.
  const isTemplateKnown = later.standing().size >= rules.someBusiness;
  const isAmple = business() >= (isTemplateKnown ? rules.someBusiness : rules.ampleBusiness);
  const [isRevision, fields] = [byLabels(earlier, later) !== 0, fieldsApart(earlier, later)];
  if (fields > Number(isAmple && isRevision)) return null;
  if (!isAmple) return isRevision && ofLonger >= rules.unchangedText && business() >= rules.someBusiness ? doubt : null;
  // A clerk may begin the next minutes from a copy, and change little but its names and sums.
  const [before, now] = [earlier.content(), later.content()];
  const isUnchanged =
    !nameTwoBodies(earlier, later) &&
    ofShorter >= rules.unchangedText &&
    before.figures.symmetricDifference(now.figures).size === 0 &&
    (from.name === to.name || before.words.isSubsetOf(now.words) || now.words.isSubsetOf(before.words));
  const isPastNext = [earlier, later].some(({ closing }) => (closing.nextMeeting ?? '~') <= (to.date ?? ''));
  const isAttendedAlike = earlier.attendees().symmetricDifference(later.attendees()).size === 0;
  return isRevision && isUnchanged && fields === 0 && isAttendedAlike && !isPastNext ? successor : doubt;
}

/** Tells the versions of a meeting from two meetings, whatever their dates and bodies are. */
export const haveOneBusiness = (one: Version, other: Version): boolean =>
  overlapOf(one, other).ofShorter >= rules.sameText &&
  hasSameBusiness(one, other, rules.containedText) &&
  !(hasOwnItem(one, other, true) && hasOwnItem(other, one, true));
