// Reads the votes and sentences that say what became of a motion, and which motion they name.
//
//   The amendment failed 2-5.        Roll call on the main motion: …        The motion was withdrawn.

import { passagesOf, type VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { carried, droppedBy, type Fate, passing, type Result } from '#extractors/annotations/proposal.ts';
import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import { detailWords } from '#extractors/assemble/details/words.ts';
import type { Ruling } from '#extractors/languages/word-lists/result-words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Rank, rankNamedIn } from '#extractors/parse/decisions/main-motions.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { rulingIn } from '#extractors/parse/decisions/rulings.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isMotion, reportedOutcome } from '../context.ts';
import { labelledRank } from './labels.ts';

/** A vote, or a sentence that says what became of a motion. */
export interface Settlement extends Span {
  readonly type: 'settlement';
  readonly vote?: VoteAnnotation | undefined;
  /** What its words say, whatever its counts. */
  readonly result?: Result | undefined;
  readonly namedRank?: Rank | undefined;
  /** "The council approved the fee." is the result of a motion only directly after an amendment to it. */
  readonly hasOwnMatter?: boolean;
  /** It speaks of "the motion", so it is not the result of a plain statement. */
  readonly isOnMotion?: boolean;
  /** The motion found no seconder, or was withdrawn, so even a suggestion was a motion. */
  readonly isAbandoned?: boolean;
  /** It says that the motion was carried as amended. */
  readonly isAmended?: boolean;
  /** The vote only names the movers, so the motion stays open. */
  readonly namesOnlyMovers?: boolean;
}

/** Characters of a sentence that only reports what became of the motion before it. */
const maxResultLength = 80;

/** Words of a line with a label, a result and a tally. */
const maxLabelledWords = 6;

const fateOfRuling: Readonly<Record<Ruling, Fate>> = {
  lost: 'lost',
  short: 'lost',
  unseconded: 'lost',
  withdrawn: 'withdrawn',
  'casting-against': 'lost',
  'casting-for': 'carried',
};

/** A vote is placed where it gives its result, because it may start with the movers far above. */
export function settlementOfVote(
  vote: VoteAnnotation,
  statements: readonly Statement[],
  segmented: Segmented,
): Settlement {
  const all = statements.filter(({ unit }) => sharedLength(passagesOf(vote), [unit]) > 0);
  // The label of the next motion may have been marked too.
  const [before, label] = [all.at(-2), all.at(-1)];
  const isHeading = before && label?.unit.folded.endsWith(':') && resultIn(before, segmented);
  const marked = isHeading || labelledRank(label, segmented) ? all.slice(0, -1) : all;
  // "An amendment was lost. The motion was then carried." may be marked as one vote.
  const fates = marked.map((each) => resultIn(each, segmented)?.fate);
  const split = fates.lastIndexOf('lost') + 1;
  const namesMain = marked.slice(split).some((each) => namedIn(each, segmented) === 'main');
  const isFirst = vote.result !== 'pass' && split > 0 && (fates.at(-1) === 'carried' || namesMain);
  const goesOn = namesMain || fates.includes('carried', split) || isAbandoned(marked[split - 1], segmented);
  const isLast = vote.result === 'pass' && split < marked.length && goesOn;
  const own = untilOtherResult(isFirst ? marked.slice(0, split) : marked.slice(isLast ? split : 0), segmented);
  const isMoving = ({ kind, vote }: Statement): boolean => (kind === 'motion' || kind === 'seconding') && !vote.held;
  const isHeld = ({ vote }: Statement): boolean => vote.held;
  // The label above the movers comes before their motion, and the result after it.
  const mover = own.findLastIndex(isMoving);
  const from = own.findIndex(isHeld) > mover ? mover + 1 : 0;
  const telling = own.slice(from).filter((each) => !isMoving(each));
  const sentences = telling.length > 0 ? telling : own.slice(-1);
  const settlements = sentences
    .flatMap((each) => settlementIn(each, segmented) ?? [])
    .filter((each) => !each.hasOwnMatter);
  // A vote may take in the debate before it, which can mention any motion.
  const last = sentences.findLastIndex(({ kind, vote }) => kind === 'other' && !vote.held);
  // It may also run on into the next matter.
  const settled = sentences.findLastIndex((each) => resultIn(each, segmented));
  const naming = sentences.slice(Math.max(0, last), settled >= Math.max(0, last) ? settled + 1 : undefined);
  const [named] = naming.flatMap((each) => namedIn(each, segmented) ?? []);
  const isOnMotion = sentences.some(({ kind, unit }) => kind === 'result' && isMotion(unit, segmented));
  const { start, end } = sentences.length > 0 ? hull(sentences.map(({ unit }) => unit)) : vote;
  // The vote knows better than its words whether it was won.
  const agrees = (result: Result | undefined): boolean =>
    result !== undefined && (vote.result !== 'pass' || result.fate === 'carried');
  const result = settlements.map((each) => each.result).findLast(agrees) ?? labelledResult(telling, vote, segmented);
  const namesOnlyMovers = all.length > 0 && telling.length === 0 && settlements.length === 0;
  return {
    start,
    end,
    type: 'settlement',
    vote,
    result,
    namedRank: named,
    isOnMotion,
    namesOnlyMovers,
    isAbandoned: settlements.some((each) => each.isAbandoned),
    isAmended: named === 'main' && saysAmended({ start, end }, segmented),
  };
}

/** "~Amendment passes.~ Motion passes." may be marked as one vote, but settles two motions. */
function untilOtherResult(statements: readonly Statement[], segmented: Segmented): readonly Statement[] {
  const [first, second] = statements.filter((each) => resultIn(each, segmented)?.fate === 'carried');
  const isOnAmendment = (each: Statement): boolean => namedIn(each, segmented) === 'amendment';
  const differ = first && second && isOnAmendment(first) !== isOnAmendment(second);
  return differ ? statements.slice(0, statements.indexOf(second)) : statements;
}

const saysAmended = (span: Span, segmented: Segmented): boolean =>
  outcomeIn(segmented, [span])?.outcome === 'adopted-amended';

/** It says that a motion found no seconder, or was withdrawn. */
function isAbandoned(statement: Statement | undefined, { lexicon }: Segmented): boolean {
  const ruling = statement && rulingIn(statement.unit.folded, lexicon, statement.unit.keys)?.meaning;
  return ruling === 'unseconded' || ruling === 'withdrawn';
}

/** "Result: Defeated", "RESULT: POSTPONED [2 TO 1]", where the vote was on that postponement. */
function labelledResult([first]: readonly Statement[], vote: VoteAnnotation, segmented: Segmented): Result | undefined {
  const found = first && first.unit.words <= maxLabelledWords ? outcomeIn(segmented, [first.unit]) : null;
  if (!first || !found || (vote.result === 'pass' && found.outcome === 'rejected')) return undefined;
  const lead = segmented.layout.text.slice(Math.max(0, found.span.start - 3), found.span.start);
  return /:\s*$/u.test(lead) ? droppedBy(found.outcome, found.span) : undefined;
}

export function settlementIn(statement: Statement, segmented: Segmented): Settlement | undefined {
  const result = resultIn(statement, segmented);
  const words = hull([statement.unit]);
  if (result)
    return {
      ...words,
      type: 'settlement',
      result,
      namedRank: namedIn(statement, segmented),
      isAbandoned: isAbandoned(statement, segmented),
      isAmended: saysAmended(words, segmented),
    };
  const approves = statement.kind === 'formal' && passing.has(reportedOutcome(words, segmented));
  return approves
    ? { ...words, type: 'settlement', result: { fate: 'carried', words }, namedRank: 'main', hasOwnMatter: true }
    : undefined;
}

/** The words of a motion say what it is, and not which other one they settle. */
function namedIn({ kind, unit, vote }: Statement, { lexicon }: Segmented): Rank | undefined {
  return kind === 'motion' && vote.mover ? undefined : rankNamedIn(unit.folded, lexicon);
}

export function resultIn({ kind, unit, vote }: Statement, segmented: Segmented): Result | undefined {
  const { lexicon } = segmented;
  const words = hull([unit]);
  const ruling = rulingIn(unit.folded, lexicon, unit.keys)?.meaning;
  if (ruling) return { fate: fateOfRuling[ruling], words };
  if (kind === 'other' || kind === 'tally' || kind === 'resolution') return undefined;
  if (vote.resultSpan && (vote.result === 'pass' || vote.result === 'fail'))
    return { fate: vote.result === 'pass' ? 'carried' : 'lost', words };
  if (kind === 'motion' || !refersBack(unit, segmented)) return undefined;
  const outcome = reportedOutcome(unit, segmented);
  return carried.has(outcome) ? { fate: 'carried', words } : outcome && droppedBy(outcome, words);
}

/** "Approved.", "The proposal was agreed.", "The council then adopted the recommendation.": it names no matter of its own. */
export function refersBack(span: Span, { folded, lexicon }: Segmented): boolean {
  const words = sliceOf(folded, span);
  return (
    words.length <= maxResultLength &&
    (lacksSubject(words, lexicon) ||
      hasPhrase(decisionMatchers(lexicon).proposed, words) ||
      hasPhrase(detailWords(lexicon).recommendations, words) ||
      rankNamedIn(words, lexicon) !== undefined ||
      rulingIn(words, lexicon) !== null)
  );
}
