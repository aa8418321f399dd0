// Arranges the text of a document into runs, which no passage crosses: an item, the text between items, or notes.

import type { Layout } from '#extractors/layout/model.ts';
import { linesOutsideItems, spanOf } from '#extractors/privacy/publication/outside-lines.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Item, MinutesRecord, Section } from '#schemas/record.ts';
import { noteRuns } from './notes.ts';
import type { Part, Run } from './parts.ts';
import { offsetOf, withoutRepeats } from './repeats.ts';

export interface Source {
  /** The record as it is exported, which may be a public view. */
  readonly shown: MinutesRecord;
  readonly stored: MinutesRecord;
  /** The canonical text, with all that is hidden. Empty if it is damaged. */
  readonly text: string;
  /** Null unless the pages still give that text. */
  readonly layout: Layout | null;
  /** The canonical text as it may be exported, or null if only the record may be. */
  readonly released: string | null;
}

const partAt = (text: string, span: Span): Part => ({ text: text.slice(span.start, span.end), start: span.start });

/** In printed order, with the notes last. */
export function runsOf({ shown, stored, text, layout, released }: Source): Run[] {
  const whole = text === '' ? null : released;
  const gaps = new Map(stored.items.map((item) => [item.id, gapsOf(item, text)]));
  const items = shown.items.map((item) => {
    const own = gaps.get(item.id) ?? [];
    const isWhole = whole !== null && own.length === item.sections.length + 1;
    const parts = isWhole ? printedParts(item, own, whole) : recordedParts(item, text);
    return { item, parts, start: item.evidence[0]?.start ?? text.length };
  });
  const others =
    whole === null
      ? []
      : adjacent(linesOutsideItems(stored, text), text).map((span) => ({
          item: null,
          parts: [partAt(whole, span)],
          start: span.start,
        }));
  const notes = whole === null || layout === null ? [] : noteRuns(layout, whole);
  return withoutRepeats([...[...items, ...others].sort((one, other) => one.start - other.start), ...notes], text);
}

/** What is printed before each section of an item, and after the last: headings, labels and case numbers. */
function gapsOf(item: Item, text: string): Span[] {
  const [span] = spanOf(item, text);
  if (span === undefined) return [];
  let from = span.start;
  const gaps = item.sections.map(({ evidence }) => {
    const gap = { start: from, end: Math.max(from, evidence[0]?.start ?? from) };
    from = Math.max(from, evidence.at(-1)?.end ?? from);
    return gap;
  });
  return [...gaps, { start: from, end: span.end }];
}

const bodyOf = (section: Section): Part => ({ text: section.text, start: section.evidence[0]?.start, section });

function printedParts({ sections }: Item, gaps: readonly Span[], text: string): Part[] {
  return gaps.flatMap((gap, index) => {
    const section = sections[index];
    return section
      ? [{ ...partAt(text, gap), section }, bodyOf(section)]
      : { ...partAt(text, gap), section: sections.at(-1) };
  });
}

/** Takes its words from the exported record alone. `text` only gives their offsets. */
function recordedParts({ number, title, sections, evidence }: Item, text: string): Part[] {
  const start = evidence[0]?.start;
  const find = (words: string, skip: number, end = 0): number | undefined =>
    start === undefined ? undefined : offsetOf(words, text, { start: start + skip, end });
  const skip = number !== null && text.startsWith(number, start) ? number.length : 0;
  const titleStart = find(title, skip, evidence.at(-1)?.end) ?? start;
  return [
    // A corrected number is not printed, and must not take the digits of the title.
    ...(number === null ? [] : [{ text: number, start: find(number, 0, titleStart) }, { text: ' ' }]),
    { text: title, start: titleStart },
    ...sections.flatMap((section) => [
      { text: section.heading === null ? '\n' : `\n${section.heading}\n`, section },
      bodyOf(section),
    ]),
  ];
}

/** Joins the lines that have no words between them. */
function adjacent(lines: readonly Span[], text: string): Span[] {
  const spans: Span[] = [];
  for (const line of lines) {
    const last = spans.at(-1);
    if (last === undefined || /[\p{L}\p{N}]/u.test(text.slice(last.end, line.start))) spans.push(line);
    else spans[spans.length - 1] = { start: last.start, end: line.end };
  }
  return spans;
}
