// Treats a sentence that ends with an uppercase verb as the label of the clauses below it.
//
//   Après en avoir délibéré, le conseil, à l'unanimité, DÉCIDE :      De raad, gelezen het voorstel, BESLUIT:
//   - d'acheter le terrain ;                                          1. de verordening vast te stellen;
import type { Span } from '#extractors/text/span.ts';

/** Uppercase verbs such as `BESLUIT` and `DÉCIDE`; shorter words are abbreviations. */
const verb = /(?:^|[\s,])\p{Lu}{6,20}(?:\s\p{Lu}{2,10}){0,3}\s?:$/u;

/** Given the texts of a decision in order, returns them without such a label at their beginning. */
export function belowCapitals(text: string, texts: readonly Span[]): readonly Span[] {
  const [label, ...clauses] = texts;
  if (!label || clauses.length === 0) return texts;
  return verb.test(text.slice(Math.max(label.start, label.end - 60), label.end)) ? clauses : texts;
}
