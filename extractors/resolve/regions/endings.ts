// Maps what closes the minutes and belongs to no item: the signatures, and a remark on all decisions of the meeting.
//
//   9. Chargers
//   The board reported on the work.
//   ~All decisions were unanimous.~
import type { Region } from '#extractors/annotations/regions.ts';
import { spansIn, united } from '#extractors/annotations/spans.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import { signaturesIn } from '#extractors/parse/people/signatures.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { hasPhrase, openingOf } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Survey } from './survey.ts';

export function endingRegions({ outline }: Survey): Region[] {
  const { layout, folded, lexicon, items } = outline;
  const end = { start: items.at(-1)?.heading.end ?? layout.bodyEnd, end: outline.appendedFrom ?? layout.bodyEnd };
  const remarks = spansIn(layout.blocks, end)
    .flatMap((block) => sentencesIn(layout.text, block, lexicon))
    .filter((sentence) => {
      const words = sliceOf(folded, sentence);
      // Below a label or a colon, it is the item's own decision.
      const isLed =
        /:\s$/u.test(folded.slice(sentence.start - 2, sentence.start)) ||
        items
          .at(-1)
          ?.sections.some(
            ({ heading, role, body }) => heading && role === 'decision' && sentence.start <= body.start + 1,
          );
      return (
        !isLed &&
        openingOf(regionMatchers(lexicon).allDecisions, words) &&
        hasPhrase(voteMatchers(lexicon).majorities, words)
      );
    });
  return united([...remarks, ...signaturesIn(outline)]).map(({ start, end }) => ({ start, end, kind: 'ending' }));
}
