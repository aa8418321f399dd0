// The words of a decision for formats that have one text for it.
import { withCutsMarked } from '#schemas/cut-quotes.ts';
import type { Decision, Item } from '#schemas/record.ts';

/** Its text, and below it each point of its operative text. */
export function decisionText(decision: Decision, item: Pick<Item, 'sections'>): string {
  const { text, operative = [] } = withCutsMarked(decision, item);
  return [text, ...operative.map((part) => part.text)].join('\n');
}
