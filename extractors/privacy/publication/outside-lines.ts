// Finds the text that belongs to no item: the header, appendices, or a whole document without items.

import type { Span } from '#extractors/text/span.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';

/** The lines of the body that are outside all items. Running headers follow the form feed, and are left out. */
export function linesOutsideItems({ items }: MinutesRecord, text: string): Span[] {
  const end = text.includes('\f') ? text.indexOf('\f') : text.length;
  const covered = [...items.flatMap((item) => spanOf(item, text)), { start: end, end: text.length }].sort(
    (one, other) => one.start - other.start,
  );
  let from = 0;
  return covered.flatMap(({ start, end: next }) => {
    const lines = paragraphsIn(text, { start: from, end: Math.max(from, start) });
    from = Math.max(from, next);
    return lines;
  });
}

/** Those that have a letter or digit. */
export function paragraphsIn(text: string, { start, end }: Span): Span[] {
  let from = start;
  return text
    .slice(start, end)
    .split('\n')
    .flatMap((line) => {
      const span = { start: from, end: from + line.length };
      from = span.end + 1;
      return /[\p{L}\p{N}]/u.test(line) ? span : [];
    });
}

/** From the heading to the end of the last section. A decision of one line may be that section's heading, which has no evidence. */
export function spanOf({ evidence: [heading, ...more], sections, decisions }: Item, text: string): Span[] {
  if (heading === undefined) return [];
  const rest = [...more, ...sections.flatMap(({ evidence }) => evidence)];
  const end = rest.reduce((last, each) => Math.max(last, each.end), heading.end);
  const label = `\n${sections.at(-1)?.heading ?? ''}`;
  const isDecision = text.startsWith(label, end) && decisions.some(({ evidence }) => evidence[0]?.start === end + 1);
  return [{ start: heading.start, end: isDecision ? end + label.length : end }];
}
