// Joins the proposed titles and item numbers into headings, and tells where each lies in the document.

import type { HeadingAnnotation } from '#extractors/annotations/annotation.ts';
import { headingSpan, indexAfter } from '#extractors/annotations/spans.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Line } from '#extractors/layout/model.ts';
import { compareProminence } from '#extractors/outline/headings/prominence.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { bestValue, type Candidate } from '#extractors/tagger/decode/candidates.ts';
import { accepted, sameVerdict, sourced, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { type ListEntry, listEntries } from '#extractors/tagger/features/lists.ts';
import { attributes } from '#extractors/tagger/labels.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';

export type Heading = Reading<HeadingAnnotation>;

export interface Outline extends Tagging, Segmented {
  /** The line on which a span begins. */
  lineOf(span: Span): Line | undefined;
  /** 1 if the first is in more prominent type, -1 if the second is, else 0. */
  compare(a: Span, b: Span): number;
  /** The entry of a numbered list that has the heading's number. */
  entryOf(heading: Heading | undefined): ListEntry | undefined;
}

/** Characters between a number and its title: room for a case number. */
const numberReach = 60;
/** Characters between the marker of a list entry and its text. */
export const maxMarkGap = 2;
/** Characters at the start of a paragraph that are taken for a bullet or the word for item. */
const maxKeywordLength = 16;

/** "None." above a title, and "Non-" in front of it, are no numbers. */
const isWord = /^(?![IVXLivxl]{1,6}\b)\p{L}{3,20}(?:\.?\n|-\p{L})/u;

export function outlineOf(tagging: Tagging): Outline {
  const { segmented } = tagging.rules;
  const entries = listEntries(segmented);
  const lineOf = ({ start }: Span): Line | undefined => linesIn(segmented.layout, { start, end: start + 1 })[0];
  return {
    ...segmented,
    ...tagging,
    lineOf,
    compare(a, b) {
      const [one, other] = [lineOf(a), lineOf(b)];
      return one && other ? compareProminence(one, other) : 0;
    },
    entryOf(heading) {
      const { start = Infinity } = heading?.number ?? {};
      const entry = entries[indexAfter(entries, start)];
      return entry && entry.start <= start && start < entry.start + entry.mark.end ? entry : undefined;
    },
  };
}

export function proposedHeadings(
  outline: Outline,
  chosen: readonly Candidate[] = accepted(outline, 'heading'),
): Heading[] {
  const { items, layout } = outline;
  const ruled = new Map(items.map((item) => [headingSpan(item).start, item]));
  const numbers = accepted(outline, 'itemNumber');
  const titles = chosen
    .map((each) => afterMark(each, outline))
    .filter(({ start, end }) => /[\p{L}\p{N}]/u.test(layout.text.slice(start, end)));
  return titles.map((candidate, i): Heading => {
    const level = Number(bestValue(attributes.level.values, candidate.values.level).value);
    const own = { candidate, role: 'heading', level } as const;
    const item = ruled.get(sameVerdict(candidate)?.entry.start ?? -1);
    const previous = titles[i - 1]?.end ?? 0;
    if (item && item.heading.start >= previous && headingSpan(item).end <= (titles[i + 1]?.start ?? Infinity))
      return { ...sourced(candidate, headingSpan(item)), ...own, from: item.heading.start, number: item.numberSpan };
    const before = numbers[indexAfter(numbers, candidate.start) - 1];
    const isOwn =
      before &&
      before.start >= Math.max(previous, candidate.start - numberReach) &&
      outline.lineOf(before)?.page === outline.lineOf(candidate)?.page &&
      !isWord.test(layout.text.slice(before.start, candidate.start + 1));
    const number =
      listNumber(candidate, previous, isOwn, outline) ?? (isOwn ? { start: before.start, end: before.end } : null);
    const title = withoutColon({ start: Math.max(candidate.start, number?.end ?? 0), end: candidate.end }, layout.text);
    const paragraph = layout.blocks[indexAfter(layout.blocks, (number ?? title).start)]?.start ?? title.start;
    const start = (number ?? title).start;
    const from = Math.max(previous, start - paragraph <= maxKeywordLength ? Math.min(start, paragraph) : start);
    return { ...sourced(candidate, title), ...own, from, number };
  });
}

/** "Punkt 2 ~der Tagesordnung:~ Radwege": the words of a marker are no part of the title. */
function afterMark(title: Candidate, { rules }: Outline): Candidate {
  const entries = listEntries(rules.segmented);
  const entry = entries[indexAfter(entries, title.start)];
  if (!entry?.mark.word || title.start < numberOf(entry).end) return title;
  const start = Math.min(entry.start + entry.mark.end, title.end);
  return start > title.start ? { ...title, start } : title;
}

/**
 * A decision under a label belongs to an item, so the likeliest heading above the first one is accepted. An extract of
 * one item has no other headings to compare it with. If the rules find the same one, it is as sure as the decision.
 */
export function decisionHasHeading(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  const decision = accepted(outline, 'decision').find(({ verdict }) => verdict?.rule === 'decision-label');
  if (!decision || (headings[0]?.from ?? Infinity) < decision.end) return headings;
  const above = outline.candidates.filter(({ role, end }) => role === 'heading' && end <= decision.start);
  const likeliest = above.sort((a, b) => b.probability - a.probability).slice(0, 1);
  const isExtract = headings.length === 0 && outline.items.length === 1 && likeliest.some(sameVerdict);
  const least = isExtract ? decision.probability : 0;
  const added = proposedHeadings(outline, likeliest);
  return [...added.map((heading) => ({ ...heading, confidence: Math.max(heading.confidence, least) })), ...headings];
}

/** The number of the list entry that the title opens, if the title above is not in that entry. */
function listNumber(title: Span, previous: number, isTagged: boolean | undefined, { rules }: Outline): Span | null {
  const entries = listEntries(rules.segmented);
  const at = indexAfter(entries, title.start);
  const entry = [entries[at], entries[at - 1]].find((each) => {
    if (!each || each.start < previous || each.list.length < 2) return false;
    const gap = title.start - each.start - each.mark.end;
    const isOnPage = each.mark.close !== '' || each.mark.word !== '' || title.start < each.end || each.block.cell;
    return isOnPage && gap >= -maxMarkGap && gap <= (isTagged && title.start < each.end ? numberReach : maxMarkGap);
  });
  const number = entry && numberOf(entry);
  return number && number.end <= title.start ? number : null;
}

export function numberOf({ start, mark }: ListEntry): Span {
  return { start: start + mark.numberStart, end: start + mark.numberEnd };
}

/** Also without a bullet or dash at either end. */
export function withoutColon({ start, end }: Span, text: string): Span {
  const title = text.slice(start, end);
  const [lead = '', trail = ''] = [/^[\s:.,)•●*–—-]{1,6}/u.exec(title)?.[0], /[\s:,–—-]{1,6}$/u.exec(title)?.[0]];
  return { start: start + lead.length, end: Math.max(start + lead.length, end - trail.length) };
}

/** The text from a heading to the next. */
export function textBelow(headings: readonly Heading[], i: number, { layout }: Outline): string {
  return layout.text.slice(headings[i]?.end, headings[i + 1]?.from ?? layout.bodyEnd).trim();
}

/** For each heading, the nearest numbered one above it. */
export function numberedAbove(headings: readonly Heading[]): (Heading | undefined)[] {
  let above: Heading | undefined;
  return headings.map((_, i) => {
    if (headings[i - 1]?.number) above = headings[i - 1];
    return above;
  });
}
