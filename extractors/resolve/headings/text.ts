// Drops the headings that are part of an item's text.
import { textKey } from '#extractors/annotations/quotes.ts';
import { hull, indexAfter, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import type { Block } from '#extractors/layout/model.ts';
import { isNever } from '#extractors/outline/headings/heading-score.ts';
import { isItemLabel, itemSections } from '#extractors/outline/outline/labelled-items.ts';
import { labelRole, sectionLabel } from '#extractors/outline/sections/labels.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { pairBeforeMotion } from '#extractors/parse/votes/mover-pairs.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import { isSentence } from '#extractors/tagger/tokens.ts';
import { hasPhrase, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Heading, maxMarkGap, numberedAbove, type Outline, textBelow } from './outline.ts';

/** Items of any lists that show a prominent line to be a label. */
const minRecurring = 3;

/** In unnumbered minutes a sentence may open an item. In a numbered item it is text, and so is "MOTION CARRIED". */
export function motionIsNoItem(headings: readonly Heading[], outline: Outline): Heading[] {
  const [votes, decisions] = [accepted(outline, 'vote'), accepted(outline, 'decision')];
  const isIn = (spans: readonly Span[], own: Span): boolean =>
    2 * sharedLength(spansIn(spans, own), [own]) > own.end - own.start;
  const lastNumbered = headings.findLastIndex(({ number }) => number);
  const isNumbered = 2 * headings.filter(({ number }) => number).length > headings.length;
  const above = numberedAbove(headings);
  return headings.filter((heading, i) => {
    const [item, title] = [above[i], sliceOf(outline.layout.text, heading)];
    // "Motion 2. ~Ann Ek/Bo Holm~: Approve the lease"
    const { segmented, reading } = outline.rules;
    const pair = pairBeforeMotion(
      { ...hull([heading]), end: heading.end + 1 },
      { segmented, context: reading.context },
    );
    if (item && pair?.start === heading.start) return false;
    const followsTitle = i > 0 && !outline.layout.text.slice(headings[i - 1]?.end, heading.from).match(/[\n\t]/u);
    if (followsTitle && !heading.number && isIn(decisions, heading)) return false;
    const namesSeconder = hasPhrase(voteMatchers(outline.lexicon).seconderAfter, sliceOf(outline.folded, heading));
    if (!item) return heading.number || !(isIn(votes, heading) || namesSeconder) || title !== title.toUpperCase();
    if (outline.compare(heading, item) > 0 || isIn(decisions, item) || isIn(votes, item)) return true;
    const isMoved = startsWithPhrase(voteMatchers(outline.lexicon).moverBefore, sliceOf(outline.folded, heading));
    if (heading.number) return !(isResolutionNumber(heading, item, outline) && (isMoved || isIn(votes, heading)));
    const isText = heading.candidate?.agreement === 0 && isSentence(title);
    if (isText && (heading.from - item.end <= maxMarkGap || i < lastNumbered)) return false;
    return !((isIn(votes, heading) || isIn(decisions, heading)) && (isNumbered || i < lastNumbered));
  });
}

/** "KS-012/31" in item "5/31": a second series, which runs through the year. */
function isResolutionNumber(heading: Heading, item: Heading, { entryOf }: Outline): boolean {
  return entryOf(heading)?.mark.numeral === 'compound' && entryOf(heading)?.list !== entryOf(item)?.list;
}

/** "Recommendation", "Signatures", "Rapporteur: A. Holm": a known label, or a line that several numbered items have. */
export function labelIsNoItem(headings: readonly Heading[], outline: Outline): Heading[] {
  const { layout, folded, lexicon } = outline;
  const numbered = headings.filter(({ number }) => number);
  const decisions = accepted(outline, 'decision');
  const wording = (span: Span): string => textKey(sliceOf(folded, span).split(':', 1)[0] ?? '');
  const repeats = Map.groupBy(
    layout.blocks.filter(
      ({ contents, lines, start }) => !contents && lines.length === 1 && start > (numbered[0]?.end ?? Infinity),
    ),
    wording,
  );
  // An agenda may have "Public forum" twice. Most headings in its style then stand only once, unlike labels.
  const looksLikeParts = (heading: Heading): boolean => {
    const alike = headings.filter((other) => !other.number && outline.compare(other, heading) === 0);
    const single = [...Map.groupBy(alike, wording).values()].filter(({ length }) => length === 1);
    return 2 * single.length > alike.length;
  };
  const above = numberedAbove(headings);
  return headings.filter((heading, i) => {
    const [item, title] = [above[i], sliceOf(folded, heading)];
    // "Minutes no. 12. – Put to the vote: approved." is an item, unlike the same words above the text.
    const isDecided = spansIn(decisions, hull(spansIn(layout.blocks, heading))).some(
      ({ start }) => start > heading.end,
    );
    if (!heading.number && isNever(title, lexicon) && !(isDecided && /\d/u.test(title))) return false;
    if (!item) return true;
    const role = labelRole(title, lexicon);
    const isProminent = outline.compare(heading, item) > 0;
    if (heading.number) return isProminent || !(role === 'decision' && isResolutionNumber(heading, item, outline));
    const same = repeats.get(wording(heading))?.filter((other) => outline.compare(other, heading) === 0) ?? [];
    const owners = [...new Set(same.map(({ start }) => numbered[indexAfter(numbered, start) - 1]))];
    if (!isProminent) return !(role && itemSections.includes(role)) && owners.length < 2;
    // A line in heavier type may head a part of the agenda. It is a label if it has text, and recurs within one list.
    const list = outline.entryOf(item)?.list;
    const siblings = owners.filter((owner) => list && outline.entryOf(owner)?.list === list);
    const hasText = !headings[i + 1]?.number || textBelow(headings, i, outline) !== '';
    return !hasText || (siblings.length < 2 && owners.length < minRecurring) || looksLikeParts(heading);
  });
}

/**
 * Below the first label of an item, less prominent headings divide its text, unless several have a decision label.
 *
 *   **16 Local plan**  /  **Recommendation**  /  a. Traffic  /  b. Water supply
 */
export function sectionIsNoItem(headings: readonly Heading[], outline: Outline): Heading[] {
  const { layout, folded, lexicon } = outline;
  const labelsBelow = (i: number): Block[] =>
    spansIn(layout.blocks, extentAt(headings, i))
      .slice(1)
      .filter((block) => isItemLabel(outline, block));
  const isDecided = (i: number): boolean =>
    labelsBelow(i).some((block) => sectionLabel(layout, folded, lexicon, block)?.role === 'decision');
  const dropped = new Set<number>();
  for (const [i, item] of headings.entries()) {
    const [label] = labelsBelow(i);
    if (dropped.has(i) || !item.number || !label || outline.compare(item, label) < 0) continue;
    const inner: number[] = [];
    for (let k = i + 1, next = headings[k]; next && outline.compare(item, next) > 0; next = headings[++k])
      if (!isCase(next, outline) && outline.compare(next, label) < Number(!next.number)) inner.push(k);
    if (inner.filter(isDecided).length < 2) for (const k of inner) dropped.add(k);
  }
  return headings.filter((_, i) => !dropped.has(i));
}

/** Where items decide something, the subheadings between items 4 and 5 are text if they share one decision. */
export function oneMatter(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  const decisions = accepted(outline, 'decision');
  const decides = (i: number): boolean => spansIn(decisions, extentAt(headings, i)).length > 0;
  const hasText = (i: number): boolean => /\p{L}/u.test(textBelow(headings, i, outline));
  const isItem = (heading: Heading): boolean =>
    heading.number !== null && (heading.level === 1 || isCase(heading, outline));
  const matters = [...Map.groupBy(headings.keys(), (i) => headings.findLast((each, k) => k <= i && isItem(each)))];
  const closed = matters.filter(([item], k) => item && k < matters.length - 1);
  if (2 * closed.filter(([, own]) => own.some(decides)).length < closed.length) return headings;
  const dropped = new Set(
    closed.flatMap(([item, [at = 0, ...below]]) => {
      const isNext =
        outline.entryOf(headings[at + below.length + 1])?.value === (outline.entryOf(item)?.value ?? 0) + 1;
      // A last heading without text names the next part of the agenda.
      const subs = below.filter((i) => hasText(i) || i !== below.at(-1));
      const isOne = [at, ...subs].filter(decides).length === 1 && !subs.slice(0, -1).some(decides);
      const areMinor = subs.every((i) => outline.compare(extentAt(headings, i), extentAt(headings, at)) <= 0);
      const areReports = decides(at) && subs.some((i) => headings[i]?.number);
      return isNext && hasText(at) && isOne && areMinor && !areReports ? subs : [];
    }),
  );
  return headings.filter((_, i) => !dropped.has(i));
}

/** "4.1" and "RS 3/31" number cases of their own, unlike "a)" and "1.". */
function isCase(heading: Heading, { entryOf }: Outline): boolean {
  const mark = entryOf(heading)?.mark;
  return mark !== undefined && (mark.value.length > 1 || mark.numeral === 'compound');
}

function extentAt(headings: readonly Heading[], i: number): Span {
  return { start: headings[i]?.start ?? 0, end: headings[i + 1]?.from ?? Infinity };
}
