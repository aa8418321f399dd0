// Describes how well the readers agree that a passage is a decision with its outcome. A higher value speaks for it.
import type { Decision, Item } from '../../../schemas/record.ts';
import { factSpan, itemSpan, sharedLength } from '../../annotations/spans.ts';
import type { MinutesFacts, Reading } from '../../assemble/facts.ts';
import { type Features, logOdds } from '../../confidence/features.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { wordCount } from '../../text/characters.ts';
import { sliceOf } from '../../text/span.ts';
import { bucketsOf, type OpinionWeights, opinionOf, opinions, secondOpinion, sequelLength } from './second-opinion.ts';

/** Words of a decision that has no room for its matter. */
const maxBareWords = 4;

export function signalsOf(decision: Decision, item: Item, facts: MinutesFacts, weights: OpinionWeights): Features {
  const { segmented, readings = [] } = facts;
  const { evidence, confidence, outcome } = decision;
  const opinion = opinionOf(outcome);
  const span = factSpan(decision);
  const own = readings.filter((each) => each.start < span.end && sharedLength([each], evidence) > 0);
  const best = (of: (reading: Reading) => number): number => Math.max(0, ...own.map(of));
  const agreeing = ({ outcomes }: Reading): number =>
    outcomes.reduce((sum, [each, chance]) => sum + (opinionOf(each) === opinion ? chance : 0), 0);
  const segment = segmented.items[item.order - 1];
  const end = Math.min(span.end + sequelLength, segment ? itemSpan(segment).end : span.end);
  const wording = { text: sliceOf(segmented.folded, span), sequel: segmented.folded.slice(span.end, end) };
  const second = secondOpinion(bucketsOf(wording), weights);
  const [none = 0, same = 0] = [second[0], second[opinions.indexOf(opinion)]];
  const stated = outcomeIn(segmented, [span])?.outcome;
  const votes = item.votes.filter(({ id }) => decision.votes.includes(id));
  return {
    confidence: logOdds(confidence),
    networkFinds: logOdds(best(({ touched }) => touched)),
    networkAgrees: logOdds(best(agreeing)),
    rulesFind: best(({ agreement }) => agreement),
    opinionFinds: logOdds(1 - none),
    opinionAgrees: logOdds(same / Math.max(1 - none, Number.EPSILON)),
    wordsAgree: stated ? (opinionOf(stated) === opinion ? 1 : -1) : 0,
    voteAgrees: Number(votes.some(({ result }) => result === (outcome === 'rejected' ? 'fail' : 'pass'))),
    adopted: Number(opinion === 'adopted'),
    named: Number(wordCount(decision.text) > maxBareWords || decision.operative !== undefined),
    alone: Number(item.decisions.length === 1),
    unrepeated: Number(!mayBeRepeated(decision, item)),
  };
}

/** A neighbour has the same outcome. Two decisions that each have a vote are two. */
function mayBeRepeated(decision: Decision, { decisions }: Item): boolean {
  const at = decisions.indexOf(decision);
  return [decisions[at - 1], decisions[at + 1]].some(
    (other) =>
      other !== undefined &&
      opinionOf(other.outcome) === opinionOf(decision.outcome) &&
      (other.votes.length === 0 || decision.votes.length === 0),
  );
}
