// Finds the mover of "the proposal" in a sentence before the vote.
//
//   Bo Ek foreslog, at skuret males grønt. Ida Lund var enig. Forslaget blev vedtaget med 5 stemmer mod 2.
//   ~~~~~                                                     ^^^^^^^^^
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';
import { voteMatchers } from './matchers.ts';
import { moversIn } from './movers.ts';
import type { VoteFacts } from './vote-facts.ts';

/** Maximum sentences between a proposal and the vote on it. */
const reach = 8;

/** Given a vote and its item, returns the vote with its mover, where only the title or a sentence before names one. */
export function withProposer(vote: VoteFacts, { title, body }: ItemSegment, segmented: Segmented): VoteFacts {
  return moverInTitle(proposerBefore(vote, body, segmented), title, segmented);
}

/** `6. MOTION (EK - HOLM) relative to the pier`, and below it only how the vote on it went. */
function moverInTitle(vote: VoteFacts, title: Span, { layout, folded, lexicon }: Segmented): VoteFacts {
  if (vote.mover || vote.seconder) return vote;
  const keys = wordKeysWithin(folded, title.start, title.end);
  if (!hasPhrase(voteMatchers(lexicon).pairAfter, keys.folded, keys)) return vote;
  const { mover, seconder, spans } = moversIn(layout.text, folded, title, lexicon, keys);
  return mover && seconder ? { ...vote, mover, seconder, moverSpans: [...vote.moverSpans, ...spans] } : vote;
}

function proposerBefore(vote: VoteFacts, body: Span, { layout, folded, lexicon }: Segmented): VoteFacts {
  const [reported] = vote.spans;
  if (vote.mover || vote.seconder || !reported || reported.start <= body.start) return vote;
  const { proposals, moverBefore, moverAfter, majorities } = voteMatchers(lexicon);
  if (!hasPhrase(proposals, folded.slice(reported.start, reported.end))) return vote;
  const sentences = sentencesIn(layout.text, body, lexicon).filter(({ start }) => start < reported.start);
  for (const sentence of sentences.slice(-reach).toReversed()) {
    const keys = wordKeysWithin(folded, sentence.start, sentence.end);
    // An earlier proposal was settled by that vote.
    if (
      sentence.end <= reported.start &&
      hasPhrase(majorities, keys.folded, keys) &&
      hasPhrase(proposals, keys.folded, keys)
    )
      break;
    if (!hasPhrase(moverBefore, keys.folded, keys) && !hasPhrase(moverAfter, keys.folded, keys)) continue;
    const { mover, spans } = moversIn(layout.text, folded, sentence, lexicon, keys);
    if (mover && isFullName(layout.text, mover)) return { ...vote, mover, moverSpans: [...vote.moverSpans, ...spans] };
  }
  return vote;
}

/** Requires two or more words, because "The office proposes …" also starts with a capital. */
function isFullName(text: string, { start, end }: Span): boolean {
  return /\S\s\S/u.test(text.slice(start, end));
}
