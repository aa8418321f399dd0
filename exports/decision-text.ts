// The words of a decision for formats that have one text for it.
import type { Decision } from '#schemas/record.ts';

/** Its text, and below it each point of its operative text. */
export function decisionText({ text, operative = [] }: Decision): string {
  return [text, ...operative.map((part) => part.text)].join('\n');
}
