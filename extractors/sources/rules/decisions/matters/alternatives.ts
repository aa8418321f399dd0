// Pairs the tallies of lettered or numbered alternatives with the decisions that name them.
//
//   a) All classes: 3 for, 5 against.  /  b) Juniors: 8 for, 1 against.  /  Proposal a was rejected. Proposal b was adopted.

import type { FactContext } from '../../../../parse/context.ts';
import { statementsIn } from '../../../../parse/statements/text-statements.ts';
import type { Segmented } from '../../../../segment/model.ts';
import type { Span } from '../../../../text/span.ts';
import type { Matter } from './matters.ts';

const reference = /^\p{L}{4,20} ([a-h1-9])\)? /u;
const marker = /^(?:\p{L}{4,20} )?\(?([a-h1-9])[).:]\s/u;

export function withAlternativeTallies(
  matters: Matter[],
  span: Span,
  segmented: Segmented,
  context: FactContext,
): Matter[] {
  const { folded, layout } = segmented;
  const keys = matters.map(
    ({ deciding }) => deciding && reference.exec(folded.slice(deciding.start, deciding.end))?.[1],
  );
  if (!keys.some(Boolean)) return matters;
  const tallies = statementsIn(span, segmented, context)
    .filter(({ vote: { counts, result } }) => result === null && counts.yes !== null && counts.no !== null)
    .map(({ unit, vote }) => {
      const paragraph = folded.slice(layout.text.lastIndexOf('\n', unit.start) + 1, unit.end);
      return { vote, end: unit.end, key: (marker.exec(unit.folded) ?? marker.exec(paragraph))?.[1] };
    });
  return matters.map((matter, i) => {
    const tally = tallies.findLast(({ key, end }) => key && key === keys[i] && end <= (matter.deciding?.start ?? 0));
    const { counts, tellingSpans } = matter.vote;
    const hasOwn = counts.yes !== null && tellingSpans.every(({ start }) => start >= (matter.deciding?.start ?? 0));
    return tally && !hasOwn ? { ...matter, vote: tally.vote } : matter;
  });
}
