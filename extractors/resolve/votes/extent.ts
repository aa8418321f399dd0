// Constraints on where votes are: one for each motion and each tally, and none where no vote was held.

import { barredSpans } from '#extractors/annotations/regions.ts';
import { hull, indexAfter, sharedLength, spansIn, united } from '#extractors/annotations/spans.ts';
import { eraOf } from '#extractors/assemble/era.ts';
import { maxLinkDistance } from '#extractors/assemble/placement.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { rulingIn } from '#extractors/parse/decisions/rulings.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import type { VoteCounts } from '#extractors/parse/votes/counts.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { printedVotesIn } from '#extractors/parse/votes/printed-votes.ts';
import { namesSupporters, type VoteFacts } from '#extractors/parse/votes/vote-facts.ts';
import { namesOnlyMovers } from '#extractors/parse/votes/vote-text.ts';
import { mostlyAttend } from '#extractors/parse/votes/votes.ts';
import { firstPhrase, hasPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { quotingRoles } from '#extractors/validation/unexplained.ts';
import { itemAround } from '../decisions/context.ts';
import {
  isCounted,
  outside,
  read,
  scopeOf,
  statementsAround,
  textOf,
  type Vote,
  type VoteContext,
  wordsOf,
} from './context.ts';

/** The confidence of a vote that only the parser has found. */
export const parsedConfidence = 0.7;
/** From this confidence, a vote stands without a known word of voting or a motion before it. */
const likelyVote = 0.7;
/** From this confidence, a vote stands beside words for another time. */
const sureVote = 0.9;
/** Characters of a motion that is printed between the names of its movers and its result. */
const maxMotionLength = 3000;

/** "Moved by Ek, seconded by Holm. … All approved." may give two candidates, of which the first has no result. */
export function oneVotePerMotion(votes: readonly Vote[], context: VoteContext): Vote[] {
  const { headings } = context;
  const isFar = (last: Vote, vote: Vote): boolean => vote.start - last.end > maxLinkDistance;
  const isAboveMotion = (last: Vote): boolean =>
    context.rules.segmented.layout.text[last.end] === '\n' && namesOnlyMovers(textOf(last), read(last, context).facts);
  const isResultOf = (last: Vote, vote: Vote): boolean => {
    const { held, mover, seconder } = read(last, context).facts;
    if (held || !(mover ?? seconder)) return false;
    if (isFar(last, vote) && (!isAboveMotion(last) || vote.start - last.end > maxMotionLength)) return false;
    const since = statementsAround(vote, context).filter(({ unit }) => unit.end > last.start && unit.start < vote.end);
    const isNew = ({ kind, unit }: Statement): boolean =>
      kind === 'dropped' ||
      (unit.start >= last.end && (kind === 'motion' || (kind === 'seconding' && seconder !== null)));
    return last.result !== 'fail' && !since.some(isNew) && !read(vote, context).facts.mover;
  };
  // "For the plan: 10⏎Against the plan: 20⏎The motion was thus lost."
  const concludes = (last: Vote, vote: Vote): boolean => {
    const [before, own] = [read(last, context).facts, read(vote, context).facts];
    const between = context.rules.segmented.layout.text.slice(last.end, vote.start);
    const isBare = own.result !== null && !own.mover && !isCounted(own);
    const isTally = (wordsOf(last, context).match(/\d{1,6}/gu) ?? []).length > 1 && !before.mover;
    return isBare && isTally && last.result === vote.result && before.result === null && !/\p{L}/u.test(between);
  };
  const kept: Vote[] = [];
  for (const vote of votes) {
    const last = kept.at(-1);
    const isSame = last?.candidate?.verdict !== undefined && last.candidate.verdict === vote.candidate?.verdict;
    if (!last || indexAfter(headings, last.start) !== indexAfter(headings, vote.start)) kept.push(vote);
    else if (isSame || isResultOf(last, vote) || concludes(last, vote)) {
      const passages = !isSame && isFar(last, vote) && { passages: united([...textOf(last), ...textOf(vote)]) };
      const confidence = Math.max(last.confidence, vote.confidence);
      kept.splice(-1, 1, { ...vote, ...hull([last, vote]), ...passages, confidence });
    } else kept.push(vote);
  }
  return kept;
}

/** "Abstained: V.⏎Background": the label of the next section is no voter. */
export function voteEndsBeforeLabel(votes: readonly Vote[], { rules: { segmented } }: VoteContext): Vote[] {
  const labels = segmented.items.flatMap(({ sections }) => sections.flatMap(({ heading }) => heading ?? []));
  return votes.map((vote) => {
    const label = spansIn(labels, vote).find(({ start, end }) => start > vote.start && end >= vote.end);
    if (!label) return vote;
    const { end } = trimmed(segmented.layout.text, { start: vote.start, end: label.start });
    const kept = textOf(vote).filter(({ start }) => start < end);
    return { ...vote, end, passages: kept.map((each) => ({ start: each.start, end: Math.min(each.end, end) })) };
  });
}

/** "Nays: none⏎3) Adjournment": the number of the next item, or of the page, is no count. */
export function voteEndsWithItem(votes: readonly Vote[], context: VoteContext): Vote[] {
  const footer = context.regions?.find(({ kind }) => kind === 'footer');
  const { text } = context.rules.segmented.layout;
  return votes.map((vote) => {
    const limit = Math.min(itemAround(vote, context).end, footer?.start ?? Infinity);
    const own = textOf(vote);
    if (hull(own).end <= limit || vote.start >= limit) return vote;
    const passages = own.flatMap(({ start, end }) =>
      start < limit ? trimmed(text, { start, end: Math.min(end, limit) }) : [],
    );
    return { ...vote, end: Math.min(vote.end, hull(passages).end), passages };
  });
}

/** "Ja: 22 Nein: 0" is one whole vote, whether the network marks a part of it, two parts or none. */
export function oneVotePerTally(votes: readonly Vote[], context: VoteContext): Vote[] {
  const { headings } = context;
  const { segmented, reading } = context.rules;
  const limit = segmented.appendedFrom ?? segmented.layout.bodyEnd;
  const free = new Set(votes);
  const tallied = headings.flatMap(({ end: start }, i) => {
    const item = { start, end: Math.min(headings[i + 1]?.from ?? limit, limit) };
    const printed = printedVotesIn(item, { segmented, context: reading.context });
    const marked = spansIn(votes, item);
    return printed.flatMap(({ facts, ...tally }): Vote[] => {
      const own = marked.filter((vote) => sharedLength(textOf(vote), [tally]) > 0 && free.delete(vote));
      const [best] = own.toSorted((a, b) => (b.candidate?.agreement ?? 0) - (a.candidate?.agreement ?? 0));
      // Two roll calls may have the same counts.
      const isOther = (other: VoteFacts): boolean =>
        differ(other.counts, facts.counts) || (other !== facts && [other, facts].every(namesSupporters));
      const others = printed.filter((other) => isCounted(other.facts) && isOther(other.facts));
      const next = others.find((other) => other.start >= tally.end)?.start ?? Infinity;
      const isMerged = (vote: Vote): boolean =>
        sharedLength(textOf(vote), [tally]) > 0 && others.some((other) => sharedLength(textOf(vote), [other]) > 0);
      // In a passage with several tallies, the words above each are its own.
      const merged = marked.filter(isMerged);
      const from = own.length > 0 ? 0 : (others.findLast((other) => other.end <= tally.start)?.end ?? 0);
      // The results of all the tallies may follow the last one.
      const isFollowedByOthers =
        merged.some(({ result }) => result === 'fail') && (facts.counts.yes ?? 0) > (facts.counts.no ?? Infinity);
      const to = merged.length > 0 && (next < Infinity || isFollowedByOthers) ? tally.end : next;
      const around = (own.length > 0 ? own : merged).flatMap(textOf).flatMap((span) => outside(span, others));
      const isOwn = ({ start }: Span): boolean => start >= from && start < to;
      const passages = united([
        tally,
        ...around.filter(isOwn).map((span) => ({ start: span.start, end: Math.min(span.end, to) })),
      ]);
      const isWhole = own.length === 1 && JSON.stringify(passages) === JSON.stringify(united(own.flatMap(textOf)));
      if (best)
        return [
          isWhole
            ? best
            : { ...best, ...hull(passages), passages, ...(to < next && { link: undefined, result: facts.result }) },
        ];
      // "Carried 4-2." and, further down, the same counts with the names.
      const near = facts.result === null ? marked : spansIn(marked, tally);
      const isRepeat = near.some((vote) => {
        const { counts, facts: other } = read(vote, context);
        const isOtherRoll = [other, facts].every(namesSupporters);
        return !differ(counts, facts.counts) && isCounted(other) && !isMerged(vote) && !isOtherRoll;
      });
      const isNew =
        isCounted(facts) &&
        !isRepeat &&
        !isQuoted(tally, context, namesSupporters(facts) && mostlyAttend(facts.ballots, scopeOf(context)));
      return isNew
        ? [{ ...hull(passages), source: 'tagger', confidence: parsedConfidence, role: 'vote', passages }]
        : [];
    });
  });
  return [...free, ...tallied];
}

/** "For: 1. Against: 3. The amendment was lost. … For: 3. Against: 1.": the defeat is that of the first tally. */
export function defeatFollowsItsTally(votes: readonly Vote[], context: VoteContext): Vote[] {
  const { layout, lexicon } = context.rules.segmented;
  const margin = (vote: Vote): number => {
    const { yes, no } = read(vote, context).counts;
    return yes === null || no === null ? 0 : yes - no;
  };
  return votes.map((vote, i) => {
    const previous = votes[i - 1];
    if (!previous || /\p{L}/u.test(layout.text.slice(previous.end, vote.start)) || margin(previous) >= 0) return vote;
    const [, ...sentences] = textOf(vote).flatMap((span) => sentencesIn(layout.text, span, lexicon));
    if (sentences.length === 0 || read(vote, context).facts.result !== 'fail') return vote;
    const passages = united(sentences);
    const rest: Vote = { ...vote, ...hull(passages), passages, candidate: undefined, link: undefined, result: 'pass' };
    return margin(rest) > 0 && read(rest, context).facts.result !== 'fail' ? rest : vote;
  });
}

/** "Present: 15" directly above or below "For: 3⏎Against: 12" is a row of that tally, and no vote of its own. */
export function rowIsPartOfTally(votes: readonly Vote[], context: VoteContext): Vote[] {
  const { text } = context.rules.segmented.layout;
  const adjoins = (row: Vote, tally: Vote | undefined): boolean =>
    tally !== undefined &&
    text.slice(Math.min(row.end, tally.end), Math.max(row.start, tally.start)).trim() === '' &&
    isCounted(read(tally, context).facts);
  const isRow = (vote: Vote): boolean => {
    const { facts } = read(vote, context);
    const isSilent = !facts.held && !vote.candidate?.agreement && !context.isAdapted;
    return isSilent || /^[\p{L} ]{1,40}:?\s\d{1,3}$/u.test(wordsOf(vote, context));
  };
  return votes.filter((vote, i) => !((adjoins(vote, votes[i - 1]) || adjoins(vote, votes[i + 1])) && isRow(vote)));
}

function differ(one: VoteCounts, other: VoteCounts): boolean {
  return (['yes', 'no'] as const).some((key) => (one[key] ?? other[key]) !== (other[key] ?? one[key]));
}

/**
 * In the background of a case, in an earlier decision, or with words for another time. A roll call of the attendees is
 * no part of a list of attachments above it.
 */
export function isQuoted(span: Span, context: VoteContext, isOwnRoll = false): boolean {
  const { items, folded, lexicon } = context.rules.segmented;
  const sections = items.flatMap((item) =>
    item.sections.filter(
      ({ role, heading }) => heading && quotingRoles.has(role) && !(isOwnRoll && role === 'attachments'),
    ),
  );
  const quoted = [...barredSpans(context.regions ?? [], 'vote'), ...sections.map(({ body }) => body)];
  return sharedLength(quoted, [span]) > 0 || hasPhrase(decisionMatchers(lexicon).otherTimes, sliceOf(folded, span));
}

/** "The commission had recommended it by a 4-1 vote." */
export function earlierMeetingIsNotThis(votes: readonly Vote[], { rules }: VoteContext): Vote[] {
  const { folded, lexicon } = rules.segmented;
  return votes.filter((vote) => {
    const words = sliceOf(folded, vote);
    const time = vote.confidence < sureVote && firstPhrase(decisionMatchers(lexicon).otherTimes, words);
    return !time || hasPhrase(decisionMatchers(lexicon).papers, words) || time.end >= words.search(/\d/u);
  });
}

/** "No vote was taken." reports none, "Afstemning:" only announces one, and "The cost was approved." is only a decision. */
export function voteWasHeld(votes: readonly Vote[], context: VoteContext): Vote[] {
  const { layout, folded, lexicon } = context.rules.segmented;
  const { headings, majorities, tallyLeads, unvoted } = voteMatchers(lexicon);
  // The word lists know little of old minutes, and nothing of a taught template.
  const needsWords = !context.isAdapted && eraOf(context.rules) !== 'old';
  return votes.filter((vote) => {
    const [words, { facts }] = [wordsOf(vote, context).replace(/ ?:$/u, ''), read(vote, context)];
    const isRuled = (vote.candidate?.agreement ?? 0) > 0;
    // "All in favour" reports a vote unless it asks or opens a list.
    const opens = /[:?]/u.test(layout.text.slice(vote.end - 1, vote.end + 1));
    if (wholeIn(headings, words) ?? wholeIn(tallyLeads, words))
      return isRuled || (!opens && !hasPhrase(headings, words) && vote.result === 'pass');
    if (isCounted(facts) || facts.majority !== null || hasPhrase(majorities, words)) return true;
    const sentences = spansIn(sentencesIn(layout.text, hull(spansIn(layout.blocks, vote)), lexicon), vote);
    if (sentences.some((span) => hasPhrase(unvoted, sliceOf(folded, span)))) return false;
    // "Moved by: Ek⏎Seconded by: None", "The motion was not seconded."
    const isOpen = !facts.held && vote.result !== 'fail';
    if ((isOpen || !isRuled) && rulingIn(words, lexicon)?.meaning === 'unseconded') return false;
    // Without its lost vote, a motion would pass for adopted.
    if (
      needsWords &&
      !isRuled &&
      !facts.held &&
      vote.confidence < likelyVote &&
      vote.result !== 'fail' &&
      !followsMotion(vote, context)
    )
      return false;
    const above = layout.blocks[indexAfter(layout.blocks, vote.start - 2)];
    return (
      isRuled ||
      (above && wholeIn(headings, sliceOf(folded, above).split(':', 1)[0] ?? '')) ||
      facts.held ||
      vote.parts?.mover !== undefined ||
      /\d/u.test(words) ||
      !hasPhrase(decisionMatchers(lexicon).formal, words)
    );
  });
}

/** Something was moved or proposed earlier in the item, and has not been voted on or dropped since. */
function followsMotion(vote: Span, context: VoteContext): boolean {
  const { segmented } = context.rules;
  const before = statementsAround(vote, context).filter(({ unit }) => unit.end <= vote.start);
  return before
    .slice(before.findLastIndex((each) => each.vote.held || each.kind === 'dropped') + 1)
    .some(
      ({ kind, unit }) =>
        kind === 'motion' ||
        kind === 'seconding' ||
        hasPhrase(voteMatchers(segmented.lexicon).moverBefore, unit.folded),
    );
}
