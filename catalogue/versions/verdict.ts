// Decides whether a later file has replaced an earlier one, or holds another meeting on the same template.
import { rules } from '../links/rules.ts';
import { type Candidate, isNear, yearsApart } from './candidates.ts';
import {
  fieldsApart,
  hasOtherItems,
  hasSameBusiness,
  haveOwnBusiness,
  headersDiffer,
  mayBeOneBody,
  overlapOf,
  supersedes,
  type Version,
} from './comparison.ts';

/** In `doubt`, both count and protect each other, and the check-up asks. */
export type Verdict = 'successor' | 'doubt' | null;

export function verdictOn(candidate: Candidate, earlier: Version, later: Version): Verdict {
  if (candidate.sign === 'pages') return 'successor';
  if (earlier.isPaper !== later.isPaper && !isMisreadAgain(candidate, earlier, later)) return null;
  const [before, now] = [earlier.content(), later.content()];
  if (hasOtherItems(before, now) && hasOtherItems(now, before)) return null;
  if (hasOtherYearOnly(candidate, earlier, later)) return 'successor';
  if (candidate.sign === 'year') return null;
  const { date } = candidate.later;
  return date !== null && date === candidate.earlier.date
    ? onSameDay(candidate, earlier, later)
    : onOtherDay(candidate, earlier, later);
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
  const cameTogether = sign === 'year' && (from.run === to.run || to.isUpload === 1);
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

function onSameDay({ later: { isUpload } }: Candidate, earlier: Version, later: Version): Verdict {
  // An extract may come under the name that all uploads have.
  if (isUpload && later.isExtract() && earlier.content().headings.length > 2) return null;
  if (supersedes(later, earlier, true) ?? supersedes(earlier, later, true)) return 'successor';
  if (!isSimilar(earlier, later) || haveOwnBusiness(earlier, later)) return null;
  // A meeting that is continued repeats its items, and may be misdated, but it starts and ends at other times.
  const isRevised = !headersDiffer(earlier, later) || fieldsApart(earlier, later) <= 1;
  return isRevised && isOneBody(earlier, later) ? 'successor' : 'doubt';
}

/** Also if either has no date. */
function onOtherDay(candidate: Candidate, earlier: Version, later: Version): Verdict {
  const { sign, earlier: from, later: to } = candidate;
  const follows =
    (to.date !== null && earlier.closing.nextMeeting === to.date) ||
    (from.date !== null && later.header.previousMeeting === from.date);
  if (follows || !isSimilar(earlier, later)) return null;
  const { ofShorter, ofLonger, business } = overlapOf(earlier, later);
  const fields = fieldsApart(earlier, later);
  const isCopy = ofLonger >= rules.sameText && fields === 0 && business() >= rules.ampleBusiness;
  const isClose = isNear(from, to);
  if (sign !== 'place') {
    if (!isCopy || !isOneBody(earlier, later)) return null;
    return isClose && !later.isPaper ? 'successor' : 'doubt';
  }
  // The sittings of a hearing on two days in a row can have nearly the same few words.
  const hasBusiness = business() >= rules.minBusiness;
  const isRevised = isClose
    ? hasBusiness && fields <= Number(business() >= rules.ampleBusiness) && ofLonger >= rules.amendedText
    : isCopy && ofShorter >= rules.unchangedText;
  if (isRevised && isOneBody(earlier, later)) return 'successor';
  return (hasBusiness || isClose) && (fields <= 1 || ofLonger >= rules.sameText) ? 'doubt' : null;
}
