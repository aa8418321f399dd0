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
  if (ask === 'do' || ask === 'recommend') return ask;
  // A false note hides an adoption, so the word lists must agree.
  if (ask === 'note' && listedAsk(text, lexicon) !== 'note') return 'do';
  if (ask === 'refuse' && onlySeemsToState('rejected', fold(text), lexicon)) return 'do';
  return grantsToo(text, ask, lexicon) ? 'do' : ask;
}

/** "at lånet afslås. ~I stedet bevilges et tilskud.~" Within a sentence, the model tells a refusal from a grant itself. */
function grantsToo(text: string, ask: Ask, lexicon: Lexicon): boolean {
  const joint = new RegExp(` (?:${lexicon.language.general.and.join('|')}) `, 'u');
  const sentences = text.split(/(?<=\p{L}{2}\.)\s{1,9}(?=\p{Lu})/u).map(fold);
  const later = sentences.flatMap((each) => (ask === 'refuse' ? each : each.split(joint))).slice(1);
  return later.some((clause) => actOf(clause, lexicon) === 'granting' && listedAsk(clause, lexicon) !== 'note');
}
