// Attaches a vote on "the proposal" under a vote heading to the decision above.
//
//   The council has decided to renew the roof.
//   Vote: The proposal was adopted with 9 votes for and 2 against.
//         ~~~~~~~~~~~~ no further decision
import type { Segmented } from '../../../segment/model.ts';
import { hasPhrase } from '../../../text/phrase.ts';
import type { Span } from '../../../text/span.ts';
import { wordKeysWithin } from '../../../text/word-keys.ts';
import { joinedFacts } from '../../votes/vote-facts.ts';
import { outcomeIn } from '../fields/outcome.ts';
import { decisionBooks } from '../phrase-matchers.ts';
import { placeOf, type Reading } from './reading.ts';

/** Returns the candidates with votes on "the proposal" merged into the preceding decision. */
export function proposalsVotedOn(
  readings: readonly Reading[],
  voting: readonly Span[],
  segmented: Segmented,
): Reading[] {
  if (voting.length === 0) return [...readings];
  const isApart = (reading: Reading) =>
    voting.some(({ start, end }) => start <= placeOf(reading) && placeOf(reading) < end);
  const out: Reading[] = [];
  for (const reading of readings) {
    const at = out.findLastIndex((other) => !isApart(other));
    const above = out[at];
    if (above && isApart(reading) && !above.matter.open && speaksOfProposal(reading, segmented)) {
      const { matter } = above;
      const vote = joinedFacts(matter.vote, reading.matter.vote);
      out[at] = { ...above, matter: { ...matter, vote, earlier: [...matter.earlier, ...reading.matter.earlier] } };
    } else out.push(reading);
  }
  return out;
}

/**
 * "The proposal was adopted", "The council agreed to the proposal": refers to the decision above, unless it
 * names its own motion or was rejected.
 */
function speaksOfProposal({ matter }: Reading, segmented: Segmented): boolean {
  const { folded, lexicon } = segmented;
  const [text, ...more] = matter.texts;
  const fell = outcomeIn(segmented, matter.texts)?.outcome === 'rejected';
  if (!text || more.length > 0 || fell || /["“„«]/u.test(folded.slice(text.start, text.end))) return false;
  const keys = wordKeysWithin(folded, text.start, text.end);
  return hasPhrase(decisionBooks(lexicon).proposed, keys.folded, keys);
}
