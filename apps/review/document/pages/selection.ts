// Text selection in offsets of the canonical text. Unlike the browser's, it can span pages that are not rendered.
import { fallbackLexicon, lexicons } from '#extractors/languages/languages.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';
import type { PageIndex } from '#schemas/text-layer.ts';

/** Covers both spans and the text between them. The head is the end that moves. */
export interface Selection {
  readonly anchor: Span;
  readonly head: Span;
}

export interface IndexedText {
  readonly text: string;
  /** Running headers and footers come after this offset. */
  readonly bodyEnd: number;
  /** By offset. */
  readonly lines: readonly (Span & { readonly page: number })[];
  readonly lexicon: Lexicon;
}

export type Unit = 'word' | 'line' | 'sentence' | 'paragraph';
export type Direction = 1 | -1;

export function indexedText({ text, pages }: PageIndex, language: string): IndexedText {
  const lines = pages.flatMap(({ number, lines }) => lines.map(([start, end]) => ({ start, end, page: number })));
  return {
    text,
    bodyEnd: text.includes('\f') ? text.indexOf('\f') : text.length,
    lines: lines.sort((a, b) => a.start - b.start),
    lexicon: lexicons.find((each) => each.language.code === language) ?? fallbackLexicon,
  };
}

export function selectionOf(span: Span): Selection {
  return { anchor: span, head: span };
}

export function spanOf({ anchor, head }: Selection): Span {
  return { start: Math.min(anchor.start, head.start), end: Math.max(anchor.end, head.end) };
}

export function lineAt({ lines }: IndexedText, offset: number): IndexedText['lines'][number] | undefined {
  return lines.find(({ end }) => end > offset);
}

export function unitAt(document: IndexedText, unit: Unit, offset: number): Span {
  const { text } = document;
  let [start, end] = [offset, offset];
  if (unit === 'line') return lineAt(document, offset) ?? { start, end };
  const inside = unit === 'word' ? /\S/ : /[^\n\t\f]/;
  while (inside.test(text.charAt(start - 1))) start--;
  while (inside.test(text.charAt(end))) end++;
  if (unit !== 'sentence') return { start, end };
  const sentences = sentencesIn(text, { start, end }, document.lexicon);
  return sentences.findLast((sentence) => sentence.start <= offset) ?? sentences[0] ?? { start, end };
}

/** The unit that holds the first character after or before a span. Null at either end of the text. */
function adjacent(document: IndexedText, unit: Unit, span: Span, direction: Direction): Span | null {
  let offset = direction > 0 ? span.end : span.start - 1;
  while (/\s/.test(document.text.charAt(offset))) offset += direction;
  return offset >= 0 && offset < document.text.length ? unitAt(document, unit, offset) : null;
}

/** Selects the next or previous unit. From several words, a move by word goes to the first or last of them. */
export function moved(document: IndexedText, selection: Selection, unit: Unit, direction: Direction): Selection {
  const span = spanOf(selection);
  const first = unitAt(document, unit, span.start);
  const last = unitAt(document, unit, span.end - 1);
  if (unit === 'word' && first.start !== last.start) return selectionOf(direction > 0 ? first : last);
  const current = direction > 0 ? last : first;
  return selectionOf(adjacent(document, unit, current, direction) ?? current);
}

/** Moves the free end of the selection by one unit, as Shift and an arrow key do in an editor. */
export function extended(document: IndexedText, selection: Selection, unit: Unit, direction: Direction): Selection {
  const { start, end } = spanOf(selection);
  const isForward = selection.head.start >= selection.anchor.start;
  const [fixed, free] = isForward ? [start, end - 1] : [end - 1, start];
  const isGrowing = isForward === direction > 0;
  const current = isGrowing ? { start, end } : unitAt(document, unit, free);
  const head = adjacent(document, unit, current, direction);
  if (head === null) return selection;
  const anchor = unitAt(document, 'word', fixed);
  if (isForward ? head.end <= start : head.start >= end) return { anchor: { start, end }, head };
  // The unit that holds the fixed end is selected only from there.
  const clipped = isForward
    ? { start: Math.max(head.start, start), end: head.end }
    : { start: head.start, end: Math.min(head.end, end) };
  return { anchor: { start: Math.max(anchor.start, start), end: Math.min(anchor.end, end) }, head: clipped };
}

/** All occurrences of a phrase, ignoring case and the kind of white space. */
export function occurrences(text: string, phrase: string): Span[] {
  // Lowercase İ has two code units, which would shift the offsets.
  const fold = (value: string): string => value.replaceAll('İ', 'i').toLowerCase().replaceAll(/\s/g, ' ');
  const wanted = fold(phrase.normalize()).split(' ').filter(Boolean).join(' ');
  if (wanted === '') return [];
  const folded = fold(text);
  const found: Span[] = [];
  for (let start = folded.indexOf(wanted); start >= 0; start = folded.indexOf(wanted, start + wanted.length))
    found.push({ start, end: start + wanted.length });
  return found;
}
