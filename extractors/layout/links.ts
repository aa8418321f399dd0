// Finds the words that lie under the links of the pages.
import type { Box } from '#schemas/pages.ts';
import { statedMarks } from '#schemas/stated.ts';
import { memoised } from '../text/memoised.ts';
import type { Span } from '../text/span.ts';
import type { Layout } from './model.ts';

export interface LinkedSpan extends Span {
  readonly url: string;
  /** What an agenda system states its words to be. */
  readonly role?: keyof typeof statedMarks | undefined;
}

const roles = ['attachment', 'caseNumber'] as const;

/** In the order of the text. Neighbouring words with one address are one link, also on several lines. */
export const linkedSpans = memoised(({ lines, pages }: Layout): LinkedSpan[] => {
  const spans: LinkedSpan[] = [];
  let previous: string | undefined;
  for (const { page, words } of pages.some(({ links }) => links.length > 0) ? lines : []) {
    const links = pages[page - 1]?.links ?? [];
    for (const { word, start, end } of words) {
      const url = links.find(({ box }) => covers(box, word.box))?.url;
      if (url !== undefined) spans.push({ start: url === previous ? (spans.pop()?.start ?? start) : start, end, url });
      previous = url;
    }
  }
  return spans.map((span) => {
    const role = roles.find((each) => span.url.endsWith(statedMarks[each]));
    return role ? { ...span, role, url: span.url.slice(0, -statedMarks[role].length) } : span;
  });
});

/** Without the bullet of a list's entry. */
export const statedSpans = (layout: Layout, role: keyof typeof statedMarks): Span[] =>
  linkedSpans(layout).flatMap((span) =>
    span.role === role ? { start: span.start + (layout.text.startsWith('• ', span.start) ? 2 : 0), end: span.end } : [],
  );

/** A link often leaves out the punctuation of its word, and may reach into the next line. */
function covers([left, top, wide, high]: Box, [x, y, width, height]: Box): boolean {
  const across = Math.min(x + width, left + wide) - Math.max(x, left);
  const down = Math.min(y + height, top + high) - Math.max(y, top);
  return across > 0.5 * Math.min(width, wide) && down > 0.5 * Math.min(height, high);
}
