// Says what a proposal asks of the meeting.
//
//   at status tages til efterretning        at ansøgningen afslås        at klubben får 21.000 kr.
//             ~~~~~~~~~~~~~~~~~~~~~~ note                  ~~~~~~ refuse            ~~~ do
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { outcomeIn } from '../decisions/outcome.ts';
import { actOf, onlySeemsToState } from '../decisions/refusal.ts';

export type Ask = 'do' | 'refuse' | 'note' | 'recommend' | 'put-off' | 'refer';

const listedAsks: Partial<Record<Outcome, Ask>> = {
  noted: 'note',
  recommended: 'recommend',
  postponed: 'put-off',
  referred: 'refer',
  returned: 'refer',
};

/** `text` is one proposal as printed, with or without its number and lead-in. */
export function askOf(text: string, lexicon: Lexicon): Ask {
  const [whole, folded] = [{ start: 0, end: text.length }, fold(text)];
  const acts = sentencesIn(text, whole, lexicon).flatMap((each) => actOf(sliceOf(folded, each), lexicon) ?? []);
  if (acts[0] === 'refusing' && !acts.includes('granting') && !acts.includes('mixed')) return 'refuse';
  const stated = outcomeIn({ layout: { text }, folded, lexicon }, [whole])?.outcome;
  return (stated && !onlySeemsToState(stated, folded, lexicon) && listedAsks[stated]) || 'do';
}
