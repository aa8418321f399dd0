// Drops the facts that were found in the noise that OCR makes of handwriting.
import type { DocumentInput, MeetingRange } from '#schemas/edits/input.ts';
import type { Annotation } from '../annotations/annotation.ts';
import { firstOffset, overlap } from '../annotations/spans.ts';
import { assemble } from '../assemble/assemble.ts';
import type { Annotated } from '../assemble/draft.ts';
import { itemAt } from '../assemble/placement.ts';
import { linesIn } from '../layout/evidence.ts';
import { pdfPageOf } from '../layout/geometry/logical-pages.ts';
import type { Layout, Line } from '../layout/model.ts';
import { accessIn } from '../privacy/closures/earlier.ts';
import type { Span } from '../text/span.ts';
import { withCorrections } from './corrections/apply.ts';

/** A page also has print if OCR read `words` words of `length` letters in one line with this confidence. */
const print = { confidence: 0.8, words: 3, length: 4 } as const;

/** The words stay, so that a printed stamp still closes the page and corrections keep their places. */
export function withoutHandwriting(
  found: Annotated,
  inputs: readonly DocumentInput[],
  range: MeetingRange | null,
): Annotated {
  const { segmented, annotations, reading } = found;
  const { layout } = segmented;
  const pages = new Set(layout.pdfPages.flatMap(({ number, handwritten }) => (handwritten ? number : [])));
  if (pages.size === 0 || withholdsText(found)) return found;
  const isLegible = legibilityTest(layout, pages);
  const corrected = correctedSpans(found, inputs, range);
  const stays = (each: Annotation): boolean =>
    each.role === 'closed' ||
    each.role === 'not-fact' ||
    isLegible(each) ||
    corrected.some((span) => span.role === each.role && overlap(span, each) > 0);
  const noisy = Object.entries(reading.fields).filter(([, field]) => field && !field.passages.every(isLegible));
  return {
    ...found,
    annotations: annotations.filter(stays),
    reading: { ...reading, fields: { ...reading.fields, ...Object.fromEntries(noisy.map(([name]) => [name, null])) } },
  };
}

/** The extent of what is withheld depends on the facts, so dropping one could publish text. */
function withholdsText(found: Annotated): boolean {
  const { closures, withheld, attachments } = accessIn(found);
  return (
    closures.length + withheld.length > 0 ||
    attachments.some((each) => each.public === false) ||
    found.segmented.layout.pdfPages.some(({ unchecked }) => unchecked)
  );
}

/** Print can share a page with handwriting: on a form, or above signatures. */
function legibilityTest(layout: Layout, handwritten: ReadonlySet<number>): (span: Span) => boolean {
  const sure = (words: Line['words']): Line['words'] =>
    words.filter(({ word }) => (word.confidence ?? 1) >= print.confidence);
  const isPrinted = ({ words }: Line): boolean =>
    sure(words).filter(({ start, end }) => end - start >= print.length).length >= print.words;
  const withPrint = new Set(layout.lines.filter(isPrinted).map(({ page }) => page));
  return (span) => {
    const lines = linesIn(layout, span);
    const page = lines[0]?.page;
    if (page === undefined || !handwritten.has(pdfPageOf(layout, page))) return true;
    const words = lines.flatMap((line) => line.words).filter((word) => overlap(word, span) > 0);
    return withPrint.has(page) && 2 * sure(words).length > words.length;
  };
}

/** Earlier releases gave facts for handwriting. Those that a reviewer worked on stay, with the headings of their items. */
function correctedSpans(
  found: Annotated,
  inputs: readonly DocumentInput[],
  range: MeetingRange | null,
): (Span & { readonly role: string })[] {
  if (inputs.length === 0) return [];
  const { corrections, segmented } = assemble(withCorrections(assemble(found), inputs, range));
  const facts = (corrections?.changes ?? []).flatMap(({ op, role, passages, under = firstOffset(passages) }) => {
    if (op === 'delete') return [];
    const isInItem = role === 'decision' || role === 'vote' || role === 'attachment';
    const item = isInItem ? segmented.items[itemAt(role, under, segmented)] : undefined;
    return [...passages.map((span) => ({ ...span, role })), ...(item ? [{ ...item.heading, role: 'heading' }] : [])];
  });
  return [...facts, ...(corrections?.access ?? [])];
}
