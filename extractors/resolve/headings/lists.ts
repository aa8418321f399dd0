// Drops the headings that label, or are entries of, a list of something else.
import { ruleAnnotations } from '../../annotations/merge.ts';
import { overlapIndex } from '../../annotations/spans.ts';
import { accepted } from '../../sources/tagger/decode/choice.ts';
import { type Heading, type Outline, textBelow } from './outline.ts';

/** "Enclosures:" / "(a) Letter from the engineer" */
export function attachmentIsNoItem(headings: readonly Heading[], outline: Outline): Heading[] {
  const listedAt = overlapIndex(
    ruleAnnotations(outline.rules.annotations, 'attachment').flatMap(({ entry }) => entry ?? []),
  );
  const taggedAt = overlapIndex(accepted(outline, 'attachment'));
  return headings.filter((each) => listedAt(each).length === 0 || (each.level === 1 && taggedAt(each).length === 0));
}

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

/** The only subheading with a bullet is an entry of its item's text if it has no text or decision of its own. */
export function loneBulletIsNoItem(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  const [only, other] = headings.filter((each) => /^[•●]/u.test(outline.lineOf(each)?.text ?? ''));
  if (!only || other || only.number || only.level === 1) return headings;
  const isDecided = overlapIndex(accepted(outline, 'decision'))(only).length > 0;
  return isDecided || textBelow(headings, headings.indexOf(only), outline)
    ? headings
    : headings.filter((each) => each !== only);
}
