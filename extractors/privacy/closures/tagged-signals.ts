// Turns closing wording that the tagger found into signals. The phrase lists come first, since they know what is public.
import { overlap } from '#extractors/annotations/spans.ts';
import type { Signal } from '#extractors/languages/closures/signals.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Source } from './source.ts';

const kinds = { item: 'item-marker', following: 'closing', document: 'whole-document' } as const;

export function taggedSignal({ closings = [] }: Source, span: Span): Signal | null {
  const closing = closings.find((each) => overlap(each, span) > 0);
  return closing ? { kind: kinds[closing.scope], bare: false, at: Math.max(0, closing.start - span.start) } : null;
}
