// Adds a profile's weights to the network's scores, and decodes the candidates again.

import type { Annotated } from '#extractors/assemble/draft.ts';
import { type Candidate, candidatesIn, type ScoredWindow } from '#extractors/tagger/decode/candidates.ts';
import { scoresPerToken } from '#extractors/tagger/labels.ts';
import { verdictsOf } from '#extractors/tagger/verdicts.ts';
import type { LinearModel, Profile } from '#schemas/learning/profile.ts';
import { residualOf } from './design.ts';
import { designOf, type FeatureIds, namesIn } from './features.ts';
import { networkScore, type Target, targetsOf } from './targets.ts';

/** Gives all candidates of a window; `plain` are those without the profile. */
export type Adapter = (window: ScoredWindow, plain: readonly Candidate[]) => Candidate[];

/** Examples rarely show these values, so a profile can make them more likely but never less. */
const guarded: ReadonlySet<string> = new Set(['rejected', 'withdrawn', 'postponed', 'no-decision', 'fail', 'tied']);

/** The weights know the template better than the rules do, so the rules' verdicts count less in decoding. */
const ruleShare = 0.4;

/** Null if the profile adapts nothing. */
export function adapterFor(rules: Annotated, profile: Profile): Adapter | null {
  const targets = targetsOf(profile);
  if (targets.length === 0) return null;
  const { layout } = rules.segmented;
  const [verdicts, namesAt] = [verdictsOf(rules), namesIn(layout, profile)];
  const roles = [...new Set(targets.map(({ role }) => role))];
  return (window, plain) => {
    const ids: FeatureIds = new Map();
    const design = designOf(window, layout.text, namesAt, ids);
    const scores = window.scores.slice();
    for (const target of targets) {
      const model = profile.learned?.models[target.model];
      if (model) add(scores, residualOf(design, weightsOf(model, target, ids), target), target, model);
    }
    return [
      ...plain.filter(({ role }) => !roles.includes(role)),
      ...candidatesIn({ ...window, scores, ruleShare }, verdicts, layout.text, roles),
    ];
  };
}

/** Outputs are matched by name, so the tagger may add or reorder values. */
function weightsOf({ outputs, weights }: LinearModel, { names }: Target, ids: FeatureIds): Float64Array {
  const columns = names.map((name) => outputs.indexOf(name));
  const dense = new Float64Array(ids.size * names.length);
  for (const [feature, row] of Object.entries(weights)) {
    const id = ids.get(feature);
    if (id !== undefined) for (const [k, column] of columns.entries()) dense[id * names.length + k] = row[column] ?? 0;
  }
  return dense;
}

function add(scores: Float32Array, residual: Float64Array, { names, column }: Target, model: LinearModel): void {
  const width = names.length;
  const factors = names.map((name) => 1 + (model.weights[networkScore]?.[model.outputs.indexOf(name)] ?? 0));
  const isGuarded = names.map((name) => guarded.has(name));
  for (let token = 0; token * width < residual.length; token++) {
    for (let k = 0; k < width; k++) {
      const at = token * scoresPerToken + column + k;
      const own = residual[token * width + k] ?? 0;
      scores[at] =
        (factors[k] ?? 1) * (scores[at] ?? 0) + (isGuarded[k] ? guardedScore(residual, token, k, isGuarded) : own);
    }
  }
}

/** At least what any value that is not guarded gains. */
function guardedScore(residual: Float64Array, token: number, value: number, isGuarded: readonly boolean[]): number {
  let score = -Infinity;
  for (let k = 0; k < isGuarded.length; k++)
    if (k === value || !isGuarded[k]) score = Math.max(score, residual[token * isGuarded.length + k] ?? 0);
  return score;
}
