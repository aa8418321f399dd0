// Merges two decision labels of an item when one has the wording and the other only the verdict and vote.
//
//   STATUS                                BESLUIT
//   Goedgekeurd met 35 stemmen voor.      Artikel 1. De raad stelt het reglement vast.

import type { Segmented } from '#extractors/outline/model.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { joinedFacts } from '#extractors/parse/votes/vote-facts.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Matter } from './matters.ts';

/** A matter with its label. */
export interface LabelledMatter {
  readonly label: Span | null;
  readonly matter: Matter;
}

/** Given the matters under an item's decision labels, returns them with each mere verdict joined to the decision beside it. */
export function verdictsJoined(labelled: readonly LabelledMatter[], segmented: Segmented): Matter[] {
  const short = labelled.filter(({ matter }) => isVerdict(matter, segmented));
  const isBare = ({ start, end }: Span): boolean => lacksSubject(segmented.folded.slice(start, end), segmented.lexicon);
  const verdicts = short.length > 1 ? short.filter(({ matter }) => matter.texts.every(isBare)) : short;
  const [verdict] = verdicts;
  const decision = labelled.find((each) => !verdicts.includes(each) && isOtherLabel(each, verdict, segmented));
  if (!verdict || !decision || verdicts.length > 1) return labelled.map(({ matter }) => matter);
  const vote = joinedFacts(verdict.matter.vote, decision.matter.vote);
  const joined = { ...decision.matter, vote, said: verdict.matter.texts };
  return labelled.filter((each) => each !== verdict).map((each) => (each === decision ? joined : each.matter));
}

/** A few words that state the outcome, not counting voters and counts. */
export function isVerdict({ texts }: Pick<Matter, 'texts'>, segmented: Segmented): boolean {
  const printed = texts.map(({ start, end }) => segmented.folded.slice(start, end)).join(' ');
  const words = printed.match(/\p{L}+/gu)?.length ?? 0;
  return words <= t.verdictWords && outcomeIn(segmented, texts) !== null;
}

function isOtherLabel({ label }: LabelledMatter, verdict: LabelledMatter | undefined, { folded }: Segmented): boolean {
  if (!label || !verdict?.label) return false;
  return folded.slice(label.start, label.end) !== folded.slice(verdict.label.start, verdict.label.end);
}
