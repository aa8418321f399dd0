// Links each decision with its amendments, votes and result words into one plain value, and asks the table for its outcome.
import type { Outcome } from '../../../schemas/record.ts';
import { type DecisionAnnotation, passagesOf } from '../../annotations/annotation.ts';
import { type LinkedMatter, passing } from '../../annotations/matter.ts';
import { decided } from '../../annotations/outcome-table.ts';
import { hull } from '../../annotations/spans.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { sliceOf } from '../../text/span.ts';
import { type Decision, isWon, type Setting } from './context.ts';
import { hasCarriedAmendment, survivalOf } from './main-motion.ts';
import { mainVerbOf } from './main-verb.ts';
import { isPlainMotion } from './proposals.ts';
import { isOpen, resultOf } from './results.ts';
import { type LinkContext, settingFinder } from './setting.ts';

/** `decisions` are in printed order. */
export function allLinked(decisions: readonly Decision[], context: LinkContext): DecisionAnnotation[] {
  const settingAt = settingFinder(decisions, context);
  const all: DecisionAnnotation[] = [];
  for (const [i, decision] of decisions.entries())
    all.push(linked(decision, settingAt(decision, i), all.at(-1)?.outcome));
  return all;
}

/** `above` is the outcome of the decision before it, for which ditto marks stand. */
export function linked(decision: Decision, setting: Setting, above?: Outcome): DecisionAnnotation {
  const own = ownMatter(decision, setting, above);
  const survival = survivalOf(decision, own, setting);
  const { proposed: _proposed, result: _result, candidate: _candidate, isListed: _isListed, ...fact } = decision;
  const amended = (whole: Decision): Pick<LinkedMatter, 'amendments'> => ({
    amendments: [
      ...(survival ? (['lost'] as const) : []),
      ...(hasCarriedAmendment(whole, setting) ? (['carried'] as const) : []),
    ],
  });
  if (!survival) return decided({ ...fact, isLinked: true }, { ...own, ...amended(decision) });
  const { rival, sentence, isAmended, isMisled } = survival;
  const votes = own.votes?.filter((result) => result !== 'fail');
  const matter: LinkedMatter = { ...own, votes, result: { fate: 'carried', words: sentence } };
  if (!isMisled && (own.proposed === 'adopted-amended' ? isAmended : passing.has(own.proposed)))
    return decided({ ...fact, rival, isLinked: true }, { ...matter, ...amended(decision) });
  // The reader has taken the other motion for the decision, so the sentence on the main motion gives its meaning.
  const stated = sentence && outcomeIn(setting.segmented, [sentence]);
  const added = sentence && sentence.end > decision.end ? [sentence] : [];
  const passages = [...passagesOf(decision), ...added].map((each) => hull([each]));
  const extent = { ...hull(passages), passages };
  return decided(
    { ...fact, ...extent, rival, outcomeWords: stated?.span, isLinked: true },
    { ...matter, proposed: stated?.outcome ?? 'unknown', mainVerb: undefined, ...amended({ ...decision, ...extent }) },
  );
}

/** All but what other motions in its text change. */
function ownMatter(decision: Decision, setting: Setting, above: Outcome | undefined): LinkedMatter {
  const votes = setting.ownVotes.map(({ result }) => result ?? null);
  if (above && isDitto(decision, setting)) return { proposed: above, votes };
  const mainVerb = decision.isListed ? undefined : mainVerbOf(decision, setting);
  return {
    proposed: decision.proposed,
    mainVerb,
    votes,
    result: resultOf(decision, mainVerb !== undefined, setting),
    isOpen: isOpen(decision, mainVerb !== undefined, setting),
    isPlain: setting.ownVotes.some(isWon) && isPlainMotion(decision, setting),
  };
}

/** Nothing but ditto marks, or words for them. */
function isDitto(decision: Decision, { segmented: { folded, lexicon } }: Setting): boolean {
  const words = sliceOf(folded, decision).split(/[\s"„“”〃'’‘.,–—-]/u);
  return words.every((word) => word === '' || lexicon.language.historical.dittos.includes(word));
}
