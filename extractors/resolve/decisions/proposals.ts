// The ground for an outcome that lies in the proposal which a decision approves.
//
//   Recommendation: That the report be noted.        Recommendation: To recommend that the council sell the ferry.
//   Decision: Approved.            <- noted          Decision: Approved.            <- recommended
import { itemIndexAt } from '../../annotations/spans.ts';
import { sentencesOf } from '../../assemble/details/place.ts';
import { cuesIn } from '../../assemble/details/words.ts';
import { moneyIn } from '../../parse/amounts/amounts.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { resultMatchers } from '../../parse/decisions/rulings.ts';
import { wordCount } from '../../text/characters.ts';
import { sliceOf } from '../../text/span.ts';
import type { Decision, Finding, Setting } from './context.ts';
import { approves } from './outcomes.ts';

/** Words of a decision that only approves: "The council approved the finance committee's recommendation." */
const maxApprovalWords = 8;
/** Words of a recommendation that has one point. */
const maxPointWords = 30;

export function approvedProposal(decision: Decision, setting: Setting): Finding {
  const { segmented, siblings, lead, isAdapted } = setting;
  const { folded, lexicon, layout } = segmented;
  if (decision.outcome !== 'adopted' || isAdapted || siblings.length > 0) return null;
  if (wordCount(sliceOf(folded, decision)) > maxApprovalWords) return null;
  const sections = segmented.items[itemIndexAt(segmented, decision.start)]?.sections ?? [];
  const [proposal, other] = sections.filter(
    ({ role, body }) => role === 'recommendation' && body.start >= lead.start && body.end <= setting.end,
  );
  if (!proposal || other || !approves([decision], segmented)) return null;
  const { body } = proposal;
  const verbs = cuesIn(decisionMatchers(lexicon).outcomes, folded, body).filter(
    ({ meaning }) => meaning !== 'recommended',
  );
  // The words before the first point say who proposes it to whom.
  const [opening = ''] = layout.text.slice(body.start, body.end).split('\n', 1);
  const [effect] = cuesIn(resultMatchers(lexicon).effects, folded, { ...body, end: body.start + opening.length });
  if (effect?.meaning === 'recommended' && verbs.every(({ start }) => start >= effect.end))
    return { outcome: 'recommended' };
  const points = sentencesOf(setting, [body]).filter((each) => wordCount(sliceOf(folded, each)) > 1);
  const isSingle =
    points.length <= (/[.]$/u.test(opening) ? 1 : 2) && wordCount(sliceOf(folded, body)) <= maxPointWords;
  const isNoted = verbs.length > 0 && verbs.every(({ meaning }) => meaning === 'noted');
  const isLast = /^\P{L}{0,3}$/u.test(folded.slice(verbs.at(-1)?.end, body.end));
  return isSingle && isNoted && isLast && moneyIn(layout.text.slice(body.start, body.end), lexicon).length === 0
    ? { outcome: 'noted' }
    : null;
}
