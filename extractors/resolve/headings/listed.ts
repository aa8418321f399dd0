// Holds the headings to the outline that the document gives.
import type { HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import { ruleAnnotations } from '#extractors/annotations/merge.ts';
import { unlistedLevels } from '#extractors/outline/outline/unlisted-headings.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Heading, Outline } from './outline.ts';

/** The entries of a table of contents or of the bookmarks are the items, whatever their type and numbers. */
export function listedEntriesAreItems(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  const listed = ruleAnnotations(outline.rules.annotations, 'heading').filter(({ isListed }) => isListed);
  if (listed.length === 0) return headings;
  const items = outline.items
    .filter(({ isListed }) => isListed)
    .map((item) => ({ ...item, start: item.heading.start }));
  const guesses = headings
    .filter(({ from, end }) => from < end)
    .map((reading) => ({
      reading,
      heading: { start: reading.from, end: reading.end },
      title: reading,
      number: reading.number && sliceOf(outline.layout.text, reading.number),
      level: reading.level,
    }));
  return [
    ...listed.map(({ rule: _rule, inOrder: _inOrder, ...heading }): Heading => ({ ...heading, source: 'tagger' })),
    ...Array.from(unlistedLevels(guesses, items, outline), ([{ reading }, level]) =>
      level === reading.level ? reading : { ...reading, level },
    ),
  ];
}

/** Each at the place where its item starts. An item without a printed heading has its title in the table of contents. */
export function atTheirItems(headings: readonly HeadingAnnotation[]): readonly HeadingAnnotation[] {
  if (headings.every(({ from, end }) => from < end)) return headings;
  return headings
    .map((each) => (each.from < each.end ? each : { ...each, start: each.from, end: each.to ?? each.from }))
    .filter(({ start, end }) => start < end)
    .sort((a, b) => a.start - b.start);
}
