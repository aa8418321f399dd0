// The labels of the model of asks, and the choice between them.
import type { Ask } from '#extractors/annotations/proposal.ts';

export const asks: readonly Ask[] = ['do', 'refuse', 'note', 'recommend', 'put-off', 'refer'];

/** A missed refusal shows as passed. Any other ask only hides an adoption and its sums, so it needs a higher chance. */
const [minRefusal, minChance] = [0.5, 0.75];

/** `chances` are in the order of `asks`. */
export function chosenAsk(chances: readonly number[]): Ask {
  return asks.find((ask, i) => (chances[i] ?? 0) > (ask === 'refuse' ? minRefusal : minChance)) ?? 'do';
}
