// Labels the numbers of items and the counts of votes, which the sources give as values and not as spans.
import { countedOptions } from '#extractors/annotations/annotation.ts';
import { tokenize, tokensOf } from '#extractors/annotations/quotes.ts';
import { hull, indexAfter, spansIn } from '#extractors/annotations/spans.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { countAt } from '#extractors/parse/votes/vote-text.ts';
import type { Label } from '#extractors/tagger/labels.ts';
import type { Span } from '#extractors/text/span.ts';
import type { GoldVote } from '#schemas/learning/gold.ts';

/** Words between a number and its title: room for a case number. */
const numberReach = 8;

export function numberLabel(title: Span, number: string | null | undefined, { layout }: Segmented): Label[] {
  const wanted = tokenize(number ?? '');
  const tokens = tokensOf(layout);
  const at = indexAfter(tokens, title.start) - wanted.length;
  for (let first = at; first >= Math.max(0, at - numberReach) && wanted.length > 0; first--)
    if (wanted.every(({ key }, i) => key === tokens[first + i]?.key))
      return [{ ...hull(tokens.slice(first, first + wanted.length)), role: 'itemNumber' }];
  return [];
}

/** Equal counts are taken in the order yes, no, abstain. */
export function countLabels(vote: Span, counts: GoldVote['counts'] | undefined, segmented: Segmented): Label[] {
  const unused = spansIn(tokensOf(segmented.layout), vote);
  return countedOptions.flatMap((role) => {
    const count = counts?.[role];
    const at = typeof count === 'number' ? unused.findIndex((token) => countAt(segmented, token) === count) : -1;
    return at < 0 ? [] : unused.splice(at, 1).map(({ start, end }) => ({ start, end, role }));
  });
}
