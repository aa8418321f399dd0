// Follows the motions of an item in order. A vote or a result belongs to the motion that is open at that point.
//
//   Ek moved to buy a truck.        open: buy
//   Holm moved to table it.         open: buy, table
//   The motion failed 2-5.          open: buy             table: lost
//   The motion carried 5-2.                               buy: carried

import { hull, overlap, united } from '../../../annotations/spans.ts';
import { hasCue } from '../../../assemble/details/words.ts';
import { maxLinkDistance } from '../../../assemble/placement.ts';
import type { Segmented } from '../../../outline/model.ts';
import { asksToReconsider, type Rank, rankNamedIn, rankOfMotion } from '../../../parse/decisions/main-motions.ts';
import { resultMatchers, rulingIn } from '../../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../../parse/decisions/subjectless.ts';
import { outside, type Span, sliceOf } from '../../../text/span.ts';
import { isMotion, isMoved } from '../context.ts';
import type { Event, Proposal, Wording } from './events.ts';
import { matterOf, returnResult } from './hindsight.ts';
import { fateOf, isSettled, leavesMain, type Motion, resultOf } from './motion.ts';
import { type Report, refersBack } from './reports.ts';
import { isPrintedResolution, movesResolution, namesResolution } from './resolutions.ts';

interface Floor {
  readonly all: Motion[];
  /** The last one takes the next result. */
  open: Motion[];
  /** The one that was settled last, until another is put. */
  settled?: Motion | undefined;
  /** The sentences that have suggested a main motion. */
  readonly suggested: Span[];
  readonly segmented: Segmented;
}

/** Characters before the words of a motion in which it is said to be moved. */
export const moverReach = 30;

/** The share of a motion's words that its amended wording keeps. */
const minRepeated = 0.85;
/** Characters between a tally and the sentence that states its result. */
const maxReportGap = 3;
/** The same, where that sentence names the motion, and a part of the tally may lie between. */
const maxNamedGap = 40;
/** The first letters of each longer word, which its forms have in common. */
const stems = /(?<!\p{L})\p{L}{5}/gu;

export function followMotions(events: readonly Event[], segmented: Segmented): Motion[] {
  const floor: Floor = { all: [], open: [], suggested: [], segmented };
  for (const event of events) {
    if (event.type === 'proposal') put(event, floor);
    else if (event.type === 'wording') word(event, floor);
    else settle(event, floor);
  }
  for (const motion of floor.all) returnResult(motion);
  for (const motion of floor.all) motion.matter = matterOf(motion, floor.all, floor.suggested, segmented);
  return floor.all;
}

function put(proposal: Proposal, floor: Floor): void {
  const { start, end, rank, hasMover, isSeconded, isRecalled } = proposal;
  // While a seconded motion is debated, "Holm said that he would make a motion" puts no other.
  const isDebated = floor.open.some((each) => each.isSeconded) && !hasMover && !isSeconded && !isRecalled;
  const isFormal = proposal.isFormal && !(isDebated && rank === 'main');
  // Anything may be proposed in a debate, so a suggestion opens a motion only if it could take another's result.
  if (!isFormal && rank === 'main') {
    floor.suggested.push({ start, end });
    return;
  }
  // "The motion to continue failed." does not say by itself that it is on a postponement.
  const last = floor.open.at(-1);
  if (isRecalled && rank === 'main' && last?.rank === 'postponement' && echoes(proposal, last, floor)) return;
  if (last && movesResolution(proposal, last, floor.all.length === 1, floor.segmented)) {
    last.form = 'moved';
    if (rank === 'main') {
      last.words = { start, end };
      return;
    }
  }
  const known = isRecalled ? floor.open.findLastIndex((each) => each.rank === rank && each.form !== 'stated') : -1;
  if (known >= 0) floor.open = floor.open.slice(0, known + 1);
  else open({ rank, words: { start, end }, form: isFormal ? 'moved' : 'suggested', isSeconded }, floor);
}

/** The text repeats more words of a motion than of the one that it is aimed at. */
function echoes(text: Span, { words, parent }: Motion, { segmented: { folded } }: Floor): boolean {
  const stemsOf = (span: Span | undefined): Set<string> => new Set(span && sliceOf(folded, span).match(stems));
  const shared = (span: Span | undefined): number => stemsOf(text).intersection(stemsOf(span)).size;
  return shared(words) > shared(parent?.words);
}

/** Without an open motion, "to amend the fee" and "to table the lease" are main motions. */
function open({ rank, ...rest }: Pick<Motion, 'rank' | 'words' | 'form' | 'isSeconded'>, floor: Floor): Motion {
  const isMain = (each: Motion): boolean => each.rank === 'main';
  const parent = (rank === 'undoing' ? floor.all : floor.open).findLast(isMain);
  const isAimed = rank !== 'main' && parent !== undefined;
  const motion: Motion = {
    rank,
    ...rest,
    ...(isAimed && { parent }),
    reports: [],
    replaced: [],
    isReplaced: false,
    decisions: [],
  };
  const reopened = floor.open.find(isSettled);
  if (reopened && rank === 'main' && rest.form === 'moved') reopened.isReplaced = true;
  // "The amendment was carried. … The plan is approved.": the main motion is not printed before its amendments.
  const orphans = floor.all.slice(floor.all.findLastIndex(isMain) + 1);
  if (rank === 'main' && rest.form === 'stated')
    for (const each of orphans)
      if (leavesMain(each) && (!rest.words || each.decisions.length === 0)) each.parent ??= motion;
  const rival = floor.open.find((each) => isMain(each) && each.form === 'moved' && !isSettled(each));
  if (rival && rank === 'main') {
    if (rest.form === 'moved' && isPutAgain(rival, motion, floor)) replace(rival, motion, floor);
    else if (rest.form !== 'stated' || !(rest.words && isMotion(rest.words, floor.segmented))) motion.rival = rival;
  }
  floor.open = rank === 'main' ? [motion] : [...floor.open, motion];
  floor.all.push(motion);
  floor.settled = undefined;
  return motion;
}

/** After its amendments, some minutes print the main motion once more, in its new wording. */
function isPutAgain(first: Motion, second: Motion, { all, segmented }: Floor): boolean {
  if (!first.words || !second.words || !all.some(({ parent }) => parent === first)) return false;
  const wordsOf = (span: Span): Set<string> => new Set(sliceOf(segmented.folded, span).match(/[\p{L}\p{N}]+/gu));
  const earlier = wordsOf(first.words);
  return earlier.intersection(wordsOf(second.words)).size >= minRepeated * earlier.size;
}

function replace(first: Motion, second: Motion, { all }: Floor): void {
  first.isReplaced = true;
  for (const each of all) if (each.parent === first) each.parent = second;
}

/** A decision words the motion that it starts in, gives the result of an earlier one, or opens a matter of its own. */
function word(wording: Wording, floor: Floor): void {
  const { decision, followsMover, isRemark } = wording;
  const { folded, lexicon } = floor.segmented;
  const last = floor.open.at(-1);
  const own = last?.words && overlap(last.words, decision) > 0 ? last : undefined;
  const names = rankNamedIn(sliceOf(folded, wording), lexicon);
  const opened = (): Motion => {
    const rank = followsMover ? (wording.label ?? rankOfMotion(sliceOf(folded, wording), lexicon)) : (names ?? 'main');
    const form = followsMover ? 'moved' : isMoved(decision, floor.segmented, moverReach) ? 'suggested' : 'stated';
    const { open: before } = floor;
    const motion = open({ rank, words: hull([decision]), form }, floor);
    // "Ek moved to pay. The clerk is to write to the firm. Carried.": a remark does not take the motion's vote.
    if (form === 'stated' && rank === 'main' && last?.form === 'moved' && isRemark) floor.open = before;
    return motion;
  };
  (own ?? reportedBy(wording, names, floor) ?? opened()).decisions.push(decision);
}

/** "Ek moved to sell the boat. ~The motion was lost.~", "That the plan be adopted. ~CARRIED~" */
function reportedBy(wording: Wording, names: Rank | undefined, floor: Floor): Motion | undefined {
  const { decision, followsMover, isTally, confirms } = wording;
  const { folded, lexicon } = floor.segmented;
  const { settled } = floor;
  const isReported =
    decision.proposed === 'rejected' &&
    settled?.reports.some(
      ({ vote, start, end }) => vote?.result === 'fail' && start < decision.start && decision.end <= end,
    );
  if (settled?.form === 'moved' && !followsMover && (confirms || isReported)) return settled;
  const last = floor.open.at(-1);
  if (wording.isVoted && last?.form === 'moved' && last.words && !followsMover && !names)
    if (!/\p{L}/u.test(folded.slice(hull([last.words, ...last.decisions]).end, decision.start))) return last;
  // "Berg proposed to defer the sale. ~The deferral was rejected.~"
  const isDelayLost = last?.rank === 'postponement' && !last.parent && decision.proposed === 'rejected' && !names;
  if (isDelayLost && last.words && last.decisions.length === 0 && !followsMover && echoes(decision, last, floor))
    if (!/\p{L}/u.test(folded.slice(last.words.end, decision.start))) return last;
  if (followsMover || !(isTally || refersBack(decision, floor.segmented))) return undefined;
  const motion = targetOf({ ...hull([decision]), type: 'report', names }, floor);
  // "Ek moved not to object. Carried. ~NO OBJECTION~"
  if (!motion && settled?.form === 'moved' && !names && isNextTo(settled, decision, folded))
    return lacksSubject(sliceOf(folded, decision), lexicon) && !isTally ? settled : undefined;
  const first = motion?.decisions.at(-1);
  if (!motion || !first || motion.form !== 'stated') return motion;
  if (isTally) return motion.reports.some(({ vote, end }) => vote && end <= decision.start) ? undefined : motion;
  // Without a mover, the text before must be next to it, and must not be a result or another decision.
  const isBare = (span: Span): boolean => lacksSubject(sliceOf(folded, span), lexicon);
  const gap = outside({ start: first.end, end: decision.start }, united(motion.reports), folded);
  const isAdjacent = gap.every((each) => !/\p{L}/u.test(sliceOf(folded, each)));
  const isRuling = rulingIn(sliceOf(folded, decision), lexicon) !== null;
  const isLabelled = decision.candidate?.verdict?.rule === 'decision-label';
  const isSameLabel = decision.candidate?.verdict === first.candidate?.verdict;
  return isAdjacent && !isBare(first) && (isBare(decision) || isRuling) && (!isLabelled || isSameLabel)
    ? motion
    : undefined;
}

function settle(report: Report, floor: Floor): void {
  const { settled } = floor;
  const isRival =
    settled &&
    (settled.rank === 'main' ? settled.form !== 'stated' && fateOf(settled) === 'lost' : leavesMain(settled));
  if (report.hasOwnMatter && !isRival) return;
  // "The amendment is agreed to. For: 4. Against: 16.": those were the words that were put to the vote.
  if (settled && isOverruled(settled, report, floor)) {
    settled.reports = [];
    floor.open.push(settled);
  }
  const motion = abandoned(report, floor) ?? targetOf(report, floor) ?? unworded(report, floor);
  // "BE IT RESOLVED that … After a debate, the resolution was tabled."
  const isDropped = report.result !== undefined && report.result.fate !== 'carried';
  if (isDropped && isPrintedResolution(motion) && namesResolution(report, floor.segmented)) motion.form = 'moved';
  const isAgain = motion !== floor.settled && isSettled(motion);
  if (isAgain && !report.isOnlyMovers) motion.replaced.push(...motion.reports.splice(0));
  motion.reports.push(report);
  if (report.isOnlyMovers) return;
  const at = floor.open.indexOf(motion);
  if (at >= 0 || floor.open[0]?.rival === motion) floor.open = floor.open.slice(0, Math.max(at, 0));
  floor.settled = motion;
  const { parent, rival, words } = motion;
  if (rival && motion.form === 'moved' && (fateOf(motion) === 'lost' || fateOf(motion) === 'withdrawn'))
    floor.open = [rival];
  if (!parent || !words || fateOf(motion) !== 'carried') return;
  if (motion.rank === 'undoing' && asksToReconsider(sliceOf(floor.segmented.folded, words), floor.segmented.lexicon))
    floor.open = [parent];
}

/** "Ek proposed a new fee. There was no seconder.": so the suggestion was a motion. */
function abandoned({ names = 'main', isAbandoned }: Report, floor: Floor): Motion | undefined {
  const words = floor.suggested.at(-1);
  if (!words || !isAbandoned || names !== 'main') return undefined;
  const isLatest = floor.all.every((each) => (each.words?.end ?? 0) <= words.start);
  const isDebated = floor.open.some(({ form }) => form === 'moved');
  return isLatest && !isDebated ? open({ rank: names, words, form: 'moved' }, floor) : undefined;
}

function isOverruled(motion: Motion, report: Report, { segmented }: Floor): boolean {
  const { words, reports } = motion;
  const isOnlyWorded = words && reports.every((each) => !each.vote && overlap(each, words) > 0);
  const isLost = report.vote?.result === 'fail' && !report.names && isNextTo(motion, report, segmented.folded);
  return Boolean(isOnlyWorded) && isLost && fateOf(motion) === 'carried';
}

/** The motion whose result this is, if that has been put. */
function targetOf(report: Report, floor: Floor): Motion | undefined {
  const { open, settled, segmented } = floor;
  const last = open.at(-1);
  if (
    settled?.reports.length &&
    completes(report, settled, segmented) &&
    !(last?.words && overlap(last.words, report) > 0)
  )
    return settled;
  const { names } = report;
  const isNamed = ({ rank }: Motion): boolean => rank === names || (names === 'procedural' && rank === 'postponement');
  const motion = names ? open.findLast(isNamed) : last;
  if (motion?.form === 'stated' && motion.rival && report.isOnMotion) return motion.rival;
  if (!motion) return names === 'amendment' ? amendmentMeant(report, floor) : undefined;
  // A plain statement awaits no result, so only a vote next to it is its own.
  const end = Math.max(motion.words?.end ?? 0, ...motion.decisions.map((each) => each.end));
  return motion.form === 'stated' && !names && report.start - end > maxLinkDistance ? undefined : motion;
}

/** While no amendment is open, "the amendment" is the one that was just voted on, or the matter of the open motion. */
function amendmentMeant(report: Report, { open, settled, segmented }: Floor): Motion | undefined {
  const isJustVoted = settled?.rank === 'amendment' && settled.reports.length > 0 && !resultOf(settled) && !report.vote;
  if (isJustVoted && report.start - hull(settled.reports).end <= maxNamedGap) return settled;
  // "Ek moved to approve the amendment to the lease. The amendment was approved."
  const last = open.at(-1);
  const { amendments } = resultMatchers(segmented.lexicon);
  const isMatter = last?.form === 'moved' && last.words && hasCue(amendments, segmented.folded, last.words);
  return isMatter && settled?.parent !== last ? last : undefined;
}

/** "For: 1. Against: 3. The amendment was lost.": a motion has one vote and one sentence on its result. */
function completes(report: Report, motion: Motion, { folded }: Segmented): boolean {
  const { start, end } = hull(motion.reports);
  const isNear = isNextTo(motion, report, folded);
  const [before, now] = [fateOf(motion), fateOf({ reports: [report] })];
  const isSecond = report.vote
    ? motion.reports.some(({ vote, isOnlyMovers }) => vote && !isOnlyMovers)
    : report.start >= end && resultOf(motion);
  const isOther = report.names && (report.names === 'main') !== (motion.rank === 'main');
  return isNear && report.end > start && !isSecond && !isOther && (!before || !now || before === now);
}

function isNextTo({ reports }: Motion, { start }: Span, folded: string): boolean {
  return !/\p{L}/u.test(folded.slice(hull(reports).end + maxReportGap, start));
}

/** "An amendment was lost.", "The substantive motion was carried.": a result is all that is printed of this motion. */
function unworded({ names = 'main' }: Report, floor: Floor): Motion {
  const { open: before } = floor;
  const motion = open({ rank: names, form: 'stated' }, floor);
  floor.open = before;

  return motion;
}
