// Judges the guessed headings of a document that gives its own outline. What is not listed is at most a sub-item.
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Block } from '#extractors/layout/model.ts';
import { opensPage } from '#extractors/layout/outline/outline.ts';
import { titleKey } from '#extractors/layout/outline/titles.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { compareProminence } from '../headings/prominence.ts';
import type { ItemHeading } from '../items.ts';
import type { SourceText } from '../model.ts';
import { labelRole, sectionLabel } from '../sections/labels.ts';
import { isItemLabel } from './labelled-items.ts';

export type Guess = Pick<ItemHeading, 'heading' | 'title' | 'number' | 'level'>;

/** The level of each guess that stands. */
export function unlistedLevels<G extends Guess>(
  guesses: readonly G[],
  listed: readonly (Guess & { readonly start: number })[],
  source: SourceText,
): Map<G, number> {
  const { layout, folded, lexicon } = source;
  const to = listed[0]?.start ?? 0;
  const from = layout.blocks.findLast(({ contents, end }) => contents && end <= to)?.end ?? 0;
  // The opening of the meeting may have no entry.
  const levels = new Map(
    guesses.filter(({ heading }) => from <= heading.start && heading.end <= to).map((each) => [each, each.level]),
  );
  // An agenda system starts each item on a page, and lists them all.
  const isPaged = listed.every(({ heading }) =>
    linesIn(layout, heading)
      .slice(0, 1)
      .every((line) => opensPage(line, layout)),
  );
  const labels = layout.blocks.filter((block) => isItemLabel(source, block));
  const labelsIn = (span: Span): Block[] => labels.filter(({ start, end }) => start >= span.start && end <= span.end);
  for (const [i, item] of listed.entries()) {
    const next = listed[i + 1];
    const text = { start: item.heading.end, end: next?.start ?? layout.bodyEnd };
    const own = titleKey(sliceOf(folded, item.title));
    const inner = guesses.filter(
      ({ heading, title }) =>
        heading.start >= text.start && heading.end <= text.end && !own.startsWith(titleKey(sliceOf(folded, title))),
    );
    const decided = inner.filter(({ heading }, k) =>
      labelsIn({ start: heading.end, end: inner[k + 1]?.heading.start ?? text.end }).some(
        (block) => sectionLabel(layout, folded, lexicon, block)?.role === 'decision',
      ),
    );
    const opensWithMatter = labelsIn({ ...text, end: inner[0]?.heading.start ?? text.start }).length === 0;
    const takesDecision = decided.length === 1 && decided[0] === inner.at(-1);
    // Between the labels of one item, headings only divide its text.
    const isDivided =
      decided.filter(({ number }) => number || opensWithMatter).length > 1 ||
      (inner.length > 0 && labelsIn(text).length === 0) ||
      (!isPaged && opensWithMatter && !takesDecision);
    let above: Guess = item;
    for (const guess of inner)
      if (fillsGap(guess, above, next, source)) {
        levels.set(guess, item.level);
        above = guess;
      } else if (isDivided && (guess.number || !isPaged || !labelRole(sliceOf(folded, guess.title), lexicon)))
        levels.set(guess, Math.max(2, guess.level));
  }
  return levels;
}

/** The writer forgot to list it: it has the next number, which no entry has, and the same type. */
function fillsGap(guess: Guess, above: Guess, next: Guess | undefined, { layout }: SourceText): boolean {
  const [[line], [other]] = [linesIn(layout, guess.title), linesIn(layout, above.heading)];
  const number = Number(guess.number ?? Number.NaN);
  const leadOf = ({ heading, title }: Guess): string =>
    layout.text.slice(heading.start, title.start).replaceAll(/[\d\s]/gu, '');
  return (
    number === Number(above.number ?? Number.NaN) + 1 &&
    (!next || number < Number(next.number ?? Number.NaN)) &&
    leadOf(guess) === leadOf(above) &&
    line !== undefined &&
    other !== undefined &&
    compareProminence(line, other) === 0
  );
}
