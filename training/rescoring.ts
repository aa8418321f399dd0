// Fits the trees that rescore candidates, on what the teachers predict for documents that they did not train on.
import { minSimilarity } from '#evaluation/wording.ts';
import { overlap, spanDice } from '#extractors/annotations/spans.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import type { Labels } from '#extractors/tagger/labels.ts';
import { described, type RescoredRole, rescoredRoles, rescoreRole } from '#extractors/tagger/rescore/rescore.ts';
import { baseScore, type Forest } from '#extractors/tagger/rescore/trees.ts';
import { fitForests } from './forests.ts';
import type { HeldOut } from './held-out.ts';

export interface Rescoring {
  readonly forests: Readonly<Partial<Record<RescoredRole, Forest>>>;
  /** Each is rescored by trees that did not see its fold. */
  readonly heldOut: readonly HeldOut[];
}

const inventedWeight = 0.4;
/** The candidates of one document are correlated, so those beyond this many count less. */
const fullyCounted = 30;

export async function fitRescoring(tagged: readonly HeldOut[], python: string, run: string): Promise<Rescoring> {
  const forests: Partial<Record<RescoredRole, Forest>> = {};
  let heldOut = tagged;
  for (const role of rescoredRoles) {
    const rows = heldOut.flatMap((each) => {
      const { fold, labels, document } = each;
      const own = described(each, role);
      const weight =
        (document.origin === 'invented' ? inventedWeight : 1) * Math.min(1, Math.sqrt(fullyCounted / own.length));
      return own.map(({ candidate, features }) => {
        return { fold, weight, features, base: baseScore(candidate.probability), target: credit(candidate, labels) };
      });
    });
    const { whole, byFold } = await fitForests(rows, role, python, run);
    forests[role] = whole;
    heldOut = heldOut.map((each): HeldOut => {
      const rescored = (tagging: Tagging) => rescoreRole(tagging, role, byFold[each.fold] ?? whole).candidates;
      return {
        ...each,
        candidates: rescored(each),
        tag: async (rules) => rescored({ rules, candidates: await each.tag(rules) }),
      };
    });
  }
  return { forests, heldOut };
}

/** As in scoring: 1 for the labelled text, and a part for text that is near enough to give the number or the outcome. */
function credit(candidate: Candidate, { spans }: Labels): number {
  const own = spans.filter((label) => label.role === candidate.role && overlap(label, candidate) > 0);
  const similarity = Math.max(0, ...own.map((label) => spanDice(label, candidate)));
  if (similarity >= minSimilarity.same) return 1;
  return similarity >= minSimilarity.loose ? 0.7 : similarity > 0 ? 0.3 : 0;
}
