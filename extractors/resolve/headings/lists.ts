// Drops a heading that only labels the list of attendees above the first item.
import { overlapIndex } from '#extractors/annotations/spans.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import type { Heading, Outline } from './outline.ts';

/** "Roll call" with nothing but people below it, or a stamp such as "APPROVED", in front of item 1. */
export function headerIsNoItem(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  const [first, second] = headings;
  if (!first || !second || first.number || first.candidate?.agreement || outline.entryOf(second)?.value !== 1)
    return headings;
  const peopleAt = overlapIndex(accepted(outline, 'attendee'));
  const below = outline.layout.blocks.filter(({ start, end }) => end > first.end + 1 && start < second.from);
  const isHeader = below.every((block) => peopleAt(block).length > 0) && (below.length > 0 || second.level === 1);
  return isHeader && headings.every(({ number }, i) => i === 0 || number) ? headings.slice(1) : headings;
}
