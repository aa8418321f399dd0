// Lets the rules read the items whose text a profile, a model or a reviewer has changed.

import { type Annotation, passagesOf, reject } from '../annotations/annotation.ts';
import { ruleAnnotations } from '../annotations/merge.ts';
import { decided } from '../annotations/outcome-table.ts';
import { itemIndexAt, itemSpan, sharedLength } from '../annotations/spans.ts';
import type { Annotated } from '../assemble/draft.ts';
import { outlineOf } from '../assemble/outline.ts';
import type { Segmented } from '../outline/model.ts';
import { withFinalOutcomes } from '../resolve/decisions/final.ts';
import { attachmentAnnotations } from '../rules/attachments/attachments.ts';
import { decisionsAndVotes } from '../rules/decisions/decisions.ts';
import { type Span, spanKey } from '../text/span.ts';

/** Replaces the rules' facts in the items that differ from those of `before`, and outside all items. */
export function reread(before: Segmented, input: Annotated): Annotated {
  const change = changeOf(before, input);
  if (!change) return input;
  const { outline, isChanged, found } = change;
  const outdated = standing(input).filter((each) => {
    const index = itemIndexAt(outline, each.under ?? each.start);
    return each.role === 'attachment' || index < 0 || isChanged[index];
  });
  return withMore(input, [
    ...outdated.map((each) => reject(each, 'rules')),
    ...found.map((each) => (each.role === 'decision' && each.proposal ? decided(each, each.proposal) : each)),
    ...attachmentAnnotations(outline),
  ]);
}

/** Only adds facts, and none that overlaps the `judged` text, where a fact was kept or rejected before. */
export function readFurther(before: Segmented, input: Annotated, judged: (role: string) => readonly Span[]): Annotated {
  const change = changeOf(before, input);
  if (!change) return input;
  const { outline, isChanged, found } = change;
  const attachments = attachmentAnnotations(outline).filter(({ start }) => isChanged[itemIndexAt(outline, start)]);
  const added = [...found, ...attachments].filter((each) => sharedLength(passagesOf(each), judged(each.role)) === 0);
  const placed = added.map((each) => ({ ...each, inOrder: false }));
  return withFinalOutcomes(withMore(input, placed), placed);
}

/** The rules' decisions, votes and attachments. */
export function standing({ annotations }: Annotated) {
  return (['decision', 'vote', 'attachment'] as const).flatMap((role) => ruleAnnotations(annotations, role));
}

function changeOf(before: Segmented, input: Annotated) {
  const { segmented: outline } = outlineOf(input);
  const wasRead = before.kind !== 'agenda' || outline.kind === 'agenda';
  const same = new Set(wasRead ? before.items.map((item) => spanKey(itemSpan(item))) : []);
  const isChanged = outline.items.map((item) => !same.has(spanKey(itemSpan(item))));
  if (!isChanged.includes(true) && outline.items.length === before.items.length) return null;
  const scope = { segmented: outline, context: input.reading.context };
  const found = outline.items.flatMap((item, i) => (isChanged[i] ? decisionsAndVotes(item, i, scope) : []));
  return { outline, isChanged, found };
}

function withMore(input: Annotated, annotations: readonly Annotation[]): Annotated {
  return { ...input, annotations: [...input.annotations, ...annotations] };
}
