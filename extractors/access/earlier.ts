// Notes what is closed in a draft as spans of its text, so that it stays closed whatever a higher source changes.
import { itemSpan } from '../annotations/spans.ts';
import type { EarlierAccess, MinutesFacts } from '../assemble/facts.ts';
import type { Span } from '../text/span.ts';
import { withClosures } from './closures.ts';
import { withInheritedClosures } from './inherited.ts';
import { withheldItems } from './withheld.ts';

/** Includes what the draft has inherited itself. */
export function accessIn(facts: MinutesFacts): EarlierAccess {
  const { segmented, meeting, attendance } = facts;
  const { layout, language } = segmented;
  const scanned = { language, meeting, attendance, items: facts.items, extraction: { pages: layout.pdfPages } };
  const { items, closures } = withInheritedClosures(withClosures(scanned, facts), facts);
  const spans = new Map(segmented.items.map((item) => [item.id, itemSpan(item)]));
  const spansOf = (ids: Iterable<string>): Span[] => [...ids].flatMap((id) => spans.get(id) ?? []);
  return {
    closures: closures.map(({ items: closed, suspectedItems, ...closure }) => ({
      ...closure,
      closed: spansOf(closed),
      suspected: spansOf(suspectedItems),
    })),
    closed: spansOf(items.filter((item) => item.public === false).map(({ id }) => id)),
    withheld: spansOf(withheldItems({ items }, closures).keys()),
    titles: items.map(({ title, evidence }) => ({ title, evidence })),
    attachments: [...items, facts].flatMap(({ attachments }) => attachments),
  };
}
