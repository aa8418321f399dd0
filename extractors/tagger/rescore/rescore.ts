// Corrects the probabilities of candidates by the document as a whole: the outline, the decisions under it, and their sums.
import { type Features, logOdds } from '#extractors/confidence/features.ts';
import type { Candidate } from '../decode/candidates.ts';
import type { Tagging } from '../decode/choice.ts';
import { attributes } from '../labels.ts';
import { amountFeatures } from './amounts.ts';
import { decisionFeatures } from './decisions.ts';
import committed from './forests.json' with { type: 'json' };
import { headingFeatures } from './outline.ts';
import { surroundingsOf } from './surroundings.ts';
import { type Forest, predict } from './trees.ts';

/** In order: the features of a decision see the corrected headings. Trees do not improve the other roles. */
export const rescoredRoles = ['heading', 'decision'] as const;
export type RescoredRole = (typeof rescoredRoles)[number];

/** Each has its own trees. What they leave of a sum's probability is that of `other`. */
export const rescoredKinds = ['expenditure', 'income', 'fee'] as const;
export type RescoredKind = (typeof rescoredKinds)[number];

/** The share of the trees in a candidate's log-odds. They have seen few kinds of outline, so there they count half. */
const treeShare: Readonly<Record<RescoredRole, number>> = { heading: 0.5, decision: 1 };

export interface Described {
  readonly candidate: Candidate;
  readonly features: Features;
}

type Forests = Readonly<Record<RescoredRole | RescoredKind, Forest>>;

/** Training and a test check the shape of the trees. Checking it here would delay every start. */
const forests = committed as Record<keyof Forests, unknown> as Forests;

/** Takes the candidates of all windows of a meeting. */
export function rescored(tagging: Tagging): readonly Candidate[] {
  const roles = rescoredRoles.reduce((before, role) => rescoreRole(before, role, forests[role]), tagging);
  return rescoreKinds(roles, forests).candidates;
}

function rescoreKinds(tagging: Tagging, trees: Readonly<Record<RescoredKind, Forest>>): Tagging {
  const sums = described(tagging, 'amount').map(({ candidate, features }) => {
    const own = rescoredKinds.map((kind) => logistic(predict(trees[kind], features[kind] ?? 0, features)));
    const total = own.reduce((a, b) => a + b, 0);
    const kind = attributes.kind.values.map((name) =>
      name === 'other' ? Math.max(0, 1 - total) : (own[rescoredKinds.indexOf(name)] ?? 0) / Math.max(1, total),
    );
    return { ...candidate, values: { kind } };
  });
  return { ...tagging, candidates: [...tagging.candidates.filter(({ role }) => role !== 'amount'), ...sums] };
}

const logistic = (odds: number): number => 1 / (1 + Math.exp(-odds));

export function rescoreRole(tagging: Tagging, role: RescoredRole, trees: Forest): Tagging {
  const share = treeShare[role];
  const own = described(tagging, role).map(({ candidate, features }) => {
    const odds = share * predict(trees, candidate.probability, features) + (1 - share) * logOdds(candidate.probability);
    return { ...candidate, probability: logistic(odds) };
  });
  return { ...tagging, candidates: [...tagging.candidates.filter((each) => each.role !== role), ...own] };
}

export function described(tagging: Tagging, role: RescoredRole | 'amount'): Described[] {
  const around = surroundingsOf(tagging);
  const features = { heading: headingFeatures, decision: decisionFeatures, amount: amountFeatures }[role](around);
  return around.of(role).map((candidate, i) => ({ candidate, features: features[i] ?? {} }));
}
