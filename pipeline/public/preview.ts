// Lists every word of a public document for a person to read. It decides nothing about what is public.
import { hull, overlapIndex } from '#extractors/annotations/spans.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import type { Line } from '#extractors/layout/model.ts';
import { merged } from '#extractors/privacy/masks/occurrences.ts';
import { lineSpan } from '#extractors/privacy/publication/open-lines.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { wordsIn } from '#extractors/text/word-changes.ts';
import type { PublicParagraph, PublicPreview } from '#schemas/public-preview.ts';
import type { Differences } from './comparison.ts';
import type { PublicDocument, PublicPages } from './document.ts';
import { textsIn } from './fields.ts';
import { runsOf } from './pdf/windows.ts';

/** A longer title is a paragraph, as in old minutes. */
const maxHeadingLines = 2;

/** `pages` is null if they are now read differently. */
export function previewOf(
  document: PublicDocument,
  pages: PublicPages | null,
  differences: Differences,
): Pick<PublicPreview, 'paragraphs' | 'values'> {
  const paragraphs = pages
    ? printedParagraphs(document, pages, differences)
    : (document.text?.split(/[\n\f]/u).filter(Boolean) ?? []).map((text) => ({ page: null, text }));
  const printed = new Set(paragraphs.flatMap(({ text }) => wordsIn(text ?? '').map(({ key }) => key)));
  const values = [...new Set(textsIn({ ...document.record, issues: [] }))];
  const unprinted = values.filter((value) => wordsIn(value).some(({ key }) => !printed.has(key)));
  return { paragraphs, values: [...unprinted, ...unprintedTimes(document, pages)] };
}

/** The meeting's dates and times that were typed, or share their line with withheld words. */
function unprintedTimes({ record: { meeting } }: PublicDocument, pages: PublicPages | null): string[] {
  const isShown = (span: Span): boolean =>
    pages !== null && linesIn(pages.layout, span).every((line) => pages.open.lines.has(line));
  return (['date', 'startTime', 'endTime', 'previousMeeting', 'nextMeeting'] as const).flatMap((field) => {
    const isPrinted = meeting.evidence[field]?.some(isShown) && !meeting.typed?.includes(field);
    return isPrinted ? [] : (meeting[field] ?? []);
  });
}

function printedParagraphs(
  document: PublicDocument,
  { layout, open, masked }: PublicPages,
  { added, removed }: Differences,
): PublicParagraph[] {
  const newAt = overlapIndex(merged(added));
  const headingAt = overlapIndex(document.record.items.flatMap(({ evidence }) => evidence.slice(0, 1)));
  const paragraphsOf = (lines: readonly Line[]): PublicParagraph[] => {
    const page = pdfPageOf(layout, lines[0]?.page ?? 1);
    const span = hull(lines.map(lineSpan));
    const isOpen = lines.every((line) => open.lines.has(line));
    const lost = removed.filter(({ at }) => span.start <= at && at <= span.end);
    const removedWords = lost.flatMap(({ at, text, isParagraph }) =>
      isParagraph ? [] : { at: at - span.start, text },
    );
    const following = lost
      .filter(({ isParagraph }) => isParagraph || !isOpen)
      .map(({ text }) => ({ page, text: '', removedWords: [{ at: 0, text }] }));
    if (!isOpen) return [{ page, text: null }, ...following];
    const newWords = newAt(span).map(({ start, end }) => ({
      start: Math.max(start, span.start) - span.start,
      end: Math.min(end, span.end) - span.start,
    }));
    const isHeading = lines.length <= maxHeadingLines && headingAt(span).length > 0;
    const own: PublicParagraph = {
      page,
      text: sliceOf(masked, span),
      ...(isHeading && { isHeading }),
      ...(newWords.length > 0 && { newWords }),
      ...(removedWords.length > 0 && { removedWords }),
    };
    return [own, ...following];
  };
  const body = layout.blocks
    .flatMap(({ lines }) => runsOf(lines, (one, next) => open.lines.has(one) === open.lines.has(next)))
    .flatMap(paragraphsOf)
    .filter(({ text }, at, all) => text !== null || all[at - 1]?.text !== null);
  const margins = layout.furniture.flatMap(({ line }) => (open.lines.has(line) ? paragraphsOf([line]) : []));
  // A running header is listed once.
  const distinct = Map.groupBy(margins, ({ page: _, ...rest }) => JSON.stringify(rest));
  return [...body, ...[...distinct.values()].flatMap((same) => same.slice(0, 1))];
}
