// Lets the entries of a consent list follow a correction of the motion from which they have their outcome.
import type { Decision } from '../../../schemas/record.ts';
import type { Annotation } from '../../annotations/annotation.ts';
import { decided } from '../../annotations/outcome-table.ts';
import { sharedLength } from '../../annotations/spans.ts';
import type { Annotated, Draft } from '../../assemble/draft.ts';
import type { Span } from '../../text/span.ts';

/** An entry that was corrected or reviewed itself stays as it is. */
export function withCorrectedEntries(before: Draft, after: Draft): Annotated {
  const standing = new Set<Annotation>(after.origins.values());
  const annotations = after.input.annotations.flatMap((entry): Annotation[] => {
    if (entry.role !== 'decision' || !entry.motion || entry.source === 'correction' || !standing.has(entry))
      return [entry];
    const [old, now] = [decisionAt(entry.motion, before), decisionAt(entry.motion, after)];
    if (!now) return old ? [] : [entry];
    const isSame = now.outcome === old?.outcome || !entry.matter;
    const own = isSame ? entry : decided(entry, { ...entry.matter, onList: now.outcome });
    // The sums that a reviewer has given the motion must not count again for its entries.
    return [{ ...own, ...(now.typed?.includes('amounts') && { amounts: [] }) }];
  });
  return { ...after.input, annotations };
}

function decisionAt(span: Span, { items }: Draft): Decision | undefined {
  return items.flatMap(({ decisions }) => decisions).find(({ evidence }) => sharedLength(evidence, [span]) > 0);
}
