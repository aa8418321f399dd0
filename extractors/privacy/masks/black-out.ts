// Replaces masked passages of a text by black blocks.

import type { Span } from '#extractors/text/span.ts';

/** Offsets stay as they are, and so do the breaks between paragraphs and cells. */
export function blackOut(text: string, spans: readonly Span[]): string {
  if (spans.length === 0) return text;
  const units = text.split('');
  for (const { start, end } of spans)
    for (let i = start; i < Math.min(end, units.length); i++) if (!'\n\t\f'.includes(text.charAt(i))) units[i] = '█';
  return units.join('');
}
