// Says what a proposal asks by the word lists alone.

import type { Ask } from '#extractors/annotations/proposal.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { outcomeIn } from '../decisions/outcome.ts';
import { actOf, onlySeemsToState } from '../decisions/refusal.ts';

const listedAsks: Partial<Record<Outcome, Ask>> = {
  noted: 'note',
  recommended: 'recommend',
  postponed: 'put-off',
  referred: 'refer',
  returned: 'refer',
};

export function listedAsk(text: string, lexicon: Lexicon): Ask {
  const [whole, folded] = [{ start: 0, end: text.length }, fold(text)];
  const acts = sentencesIn(text, whole, lexicon).flatMap((each) => actOf(sliceOf(folded, each), lexicon) ?? []);
  if (acts[0] === 'refusing' && !acts.includes('granting') && !acts.includes('mixed')) return 'refuse';
  const stated = outcomeIn({ layout: { text }, folded, lexicon }, [whole])?.outcome;
  return (stated && !onlySeemsToState(stated, folded, lexicon) && listedAsks[stated]) || 'do';
}
