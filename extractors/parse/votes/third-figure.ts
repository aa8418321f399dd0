// Decides what the third figure of a tally counts. It counts abstentions unless the text explains it otherwise.
//
//   Carried 4-2-1 (Ek abstained).        Carried 6-1-1 (Holm absent).

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { BallotOption } from '#extractors/languages/word-lists/vote-words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { occasionOf } from '../people/occasions.ts';
import type { VoteCounts } from './counts.ts';
import { voteMatchers } from './matchers.ts';
import { totalsOf } from './options.ts';
import type { VoteFacts } from './vote-facts.ts';

/** Characters after a tally that may explain it. */
const reach = 200;

export function withThirdFigure({ counts, spans, ballots }: VoteFacts, segmented: Segmented): VoteCounts {
  const { layout, folded, lexicon } = segmented;
  const { yes, no, abstain } = counts;
  if (!abstain || ballots.some(({ option }) => option === 'abstain')) return counts;
  // "Yes 17, No 4, Present 21" ends with the number of all who voted.
  const labels = spans.flatMap(({ start, end }) => [
    ...folded.slice(start, end).matchAll(/(\p{L}{4,20})[\s:-]{1,3}(\d{1,3})/gu),
  ]);
  const isTotal = labels.some(
    ([, label = '', number]) => Number(number) === abstain && totalsOf(lexicon).meaning(label),
  );
  if (isTotal && yes !== null && abstain >= yes + (no ?? 0)) return { ...counts, abstain: null };
  const tally = spans.find(({ start, end }) => {
    const figures = /(\d{1,4}) ?[-:/] ?(\d{1,4}) ?[-:/] ?(\d{1,4})(?!-?\d)/u.exec(folded.slice(start, end));
    return figures?.slice(1).join() === [yes, no, abstain].join();
  });
  if (!tally) return counts;
  const [next] = sentencesIn(
    layout.text,
    { start: tally.end, end: Math.min(layout.bodyEnd, tally.end + reach) },
    lexicon,
  );
  // "Ek was absent from the July meeting." is why he abstains.
  const explains = next && occasionOf({ start: next.start, end: next.start + 1 }, segmented) !== 'meeting';
  const words = [...spans, explains ? next : tally].flatMap(({ start, end }) =>
    findPhrases(voteMatchers(lexicon).sides, folded.slice(start, end)).filter(
      (match) => !isFollowedByNone(folded, start + match.end, lexicon),
    ),
  );
  const has = (option: BallotOption): boolean => words.some(({ meaning }) => meaning === option);
  if (has('abstain') || has('blank')) return counts;
  if (has('absent') || has('excused')) return { yes, no, abstain: null, absent: counts.absent ?? abstain };
  return has('recused') ? { ...counts, abstain: null } : counts;
}

/** "Abstain: None" */
function isFollowedByNone(folded: string, at: number, { language }: Lexicon): boolean {
  const word = /^:\s{1,3}([\p{L}\d]{1,12})/u.exec(folded.slice(at, at + 16))?.[1] ?? '';
  return word === '0' || language.general.none.includes(word);
}
