// Looks up the rules' headings and decisions by their place in the text.
import type { Decision } from '../../../../schemas/record.ts';
import { factSpan, headingSpan, overlapIndex } from '../../../annotations/spans.ts';
import type { MinutesFacts } from '../../../assemble/facts.ts';
import type { ItemSegment, Segmented } from '../../../segment/model.ts';
import type { Span } from '../../../text/span.ts';

type Lookup<Owner, Fact> = (owner: Owner, span: Span) => (Span & { readonly fact: Fact })[];

function lookup<Owner extends object, Fact>(
  factsOf: (owner: Owner) => readonly Fact[],
  spanOf: (fact: NoInfer<Fact>) => Span,
): Lookup<Owner, Fact> {
  const indexes = new WeakMap<Owner, (span: Span) => (Span & { fact: Fact })[]>();
  return (owner, span) => {
    const index = indexes.get(owner) ?? overlapIndex(factsOf(owner).map((fact) => ({ ...spanOf(fact), fact })));
    indexes.set(owner, index);
    return index(span);
  };
}

export const headingsAt = lookup<Segmented, ItemSegment>(({ items }) => items, headingSpan);
export const decisionsAt = lookup<MinutesFacts, Decision>(({ items }) => items.flatMap((i) => i.decisions), factSpan);
