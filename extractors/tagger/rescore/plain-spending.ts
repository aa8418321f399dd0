// Detects a decision whose only sum has a word for spending, with no word against it.
//
//   Resolved to pay £900 for the repair of the jetty.        ~Resolved to pay £900 into the savings account.~
//
// Nine in ten such sums in real minutes are expenditure. The trees doubt them, because invented minutes are full of exceptions.
import type { Features } from '../../confidence/features.ts';
import { moneyGroup } from '../features/word-lists.ts';

const spending = ['expenditure', 'payments'].map((list) => `${moneyGroup}.${list}`);
const harmless: ReadonlySet<string> = new Set([...spending, `${moneyGroup}.totals`]);
/** The closeness of a word that stands directly beside the sum. */
const adjacent = 0.3;
/** The closeness of the verb in "that £900 be spent". */
const following = 0.2;
/** The probability from which a sum lies in a decision. */
const minInDecision = 0.5;

/** Takes the features of `amountFeatures`. */
export function isPlainSpending(features: Features): boolean {
  const isContrary = (name: string): boolean => {
    const [place, list = ''] = name.split(' ');
    return place !== 'lead' && list.startsWith(moneyGroup) && !harmless.has(list);
  };
  const isPart = Math.max(features['after details.rates'] ?? 0, features['before details.former'] ?? 0) >= adjacent;
  return (
    (features.inDecision ?? 0) > minInDecision &&
    features.sumsInDecision === 1 &&
    features.hasSign === 1 &&
    spending.some((list) => features[`nearest ${list}`] || (features[`after ${list}`] ?? 0) >= following) &&
    !isPart &&
    !Object.keys(features).some(isContrary)
  );
}
