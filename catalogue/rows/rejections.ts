// Tells a motion that failed from a decision to refuse. It reads only the record, so it works for every reader.
//
//   Ek moved to sell the boat. For: 2. Against: 5.        Ek moved to deny the permit. Carried.        Rejected.
//   failed                                                refused                                      unknown
import { detailWords } from '#extractors/assemble/details/words.ts';
import { lexiconFor } from '#extractors/languages/languages.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { actOf, mayRefuse, opensWithRefusal } from '#extractors/parse/decisions/refusal.ts';
import { isDefeat, rulingIn } from '#extractors/parse/decisions/rulings.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Decision, Item, Vote } from '#schemas/record.ts';
import type { Rejection } from '../decisions/filter-names.ts';

export function rejectionOf(decision: Decision, item: Item, language: string): Rejection {
  const lexicon = lexiconFor(language);
  const [text, result] = [fold(decision.text), fold(decision.outcomeVerbatim ?? '')];
  const ruling = (rulingIn(text, lexicon) ?? rulingIn(result, lexicon))?.meaning;
  const signs = new Set(item.votes.filter(({ id }) => decision.votes.includes(id)).flatMap(signsOf));
  if (isDefeat(ruling) || ruling === 'unseconded') signs.add('failed');
  const [only, other] = signs;
  if (only) return other ? 'unknown' : only;
  return statesRefusal(text, result, fold(decision.operative?.[0]?.text ?? ''), lexicon) ? 'refused' : 'unknown';
}

/** Takes folded text. A bare "Rejected", or a rejected "proposal", could be either. */
function statesRefusal(text: string, result: string, operative: string, lexicon: Lexicon): boolean {
  // "Objection", "It was decided not to …"
  if (opensWithRefusal(text, lexicon) || hasPhrase(decisionMatchers(lexicon).resolutions, result)) return true;
  const act = actOf(text, lexicon);
  // "Approved as recommended", below a recommendation to refuse.
  if (act === 'granting') return !mayRefuse(text, lexicon) && mayRefuse(operative, lexicon);
  return act === 'refusing' && !hasPhrase(detailWords(lexicon).motions, text);
}

/** Both, if its result and its counts disagree. */
function signsOf({ result, counts: { yes, no }, majority }: Vote): Rejection[] {
  const stated: Rejection[] =
    result === null || (result === 'tied' && majority === 'casting-vote')
      ? []
      : [result === 'pass' ? 'refused' : 'failed'];
  if (yes === null || no === null || yes === no) return stated;
  // A motion that needs a qualified majority can fail with more votes for than against.
  return yes < no ? [...stated, 'failed'] : stated.length > 0 ? stated : ['refused'];
}
