// Says what a proposal asks of the meeting.
//
//   at status tages til efterretning        at ansøgningen afslås        at klubben får 21.000 kr.
//             ~~~~~~~~~~~~~~~~~~~~~~ note                  ~~~~~~ refuse            ~~~ do

import type { Ask } from '#extractors/annotations/proposal.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { actOf, onlySeemsToState } from '../decisions/refusal.ts';
import { chancesOf } from '../verdicts/model.ts';
import { askFeatures } from './features.ts';
import { listedAsk } from './listed.ts';
import { chosenAsk } from './model.ts';
import weights from './weights.json' with { type: 'json' };

/** The language that the model has learned. The others go by their word lists. */
const learned = 'da';

/** `text` is one proposal as printed, with or without its number and lead-in. */
export function askOf(text: string, lexicon: Lexicon): Ask {
  if (lexicon.language.code !== learned) return listedAsk(text, lexicon);
  const ask = chosenAsk(chancesOf(askFeatures(text, lexicon), weights));
  const folded = fold(text);
  const isFalse =
    ask === 'refuse' ? onlySeemsToState('rejected', folded, lexicon) : ask === 'note' && grantsToo(folded, lexicon);
  return isFalse ? 'do' : ask;
}

/** "at status tages til efterretning, og ~at der frigives 2 mio. kr.~" */
function grantsToo(folded: string, lexicon: Lexicon): boolean {
  const { and } = lexicon.language.general;
  const later = folded.split(new RegExp(`(?<=\\p{L}{5})\\. | (?:${and.join('|')}) `, 'u')).slice(1);
  return later.some((clause) => actOf(clause, lexicon) === 'granting' && listedAsk(clause, lexicon) !== 'note');
}
