// Finds the text that an edit selects.
import { anchorOf } from '#extractors/annotations/anchor.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { TextSelection } from '#schemas/edits/correction.ts';

/** A quote may differ in case and spacing. Throws `bad_args` unless exactly one passage is selected. */
export function selectedSpan(layout: Layout, selection: TextSelection): Span {
  if ('start' in selection) {
    if (selection.end <= layout.text.length && anchorOf(layout, selection)) return trimmed(layout.text, selection);
    throw new MinutebookError(
      'bad_args',
      `The offsets ${selection.start} to ${selection.end} select no text of this meeting.`,
    );
  }
  const { quote, page, occurrence } = selection;
  const matches = quotedSpans(layout, selection);
  const match = matches[(occurrence ?? 1) - 1];
  if (match && (occurrence !== undefined || matches.length === 1)) return match;
  const place = page === undefined ? 'in this meeting' : `on page ${page}`;
  throw new MinutebookError(
    'bad_args',
    matches.length === 0
      ? `${JSON.stringify(quote)} is not printed ${place}. Copy the words from the document's text.`
      : `${JSON.stringify(quote)} is printed ${matches.length} time(s) ${place}. Quote more, or give its page or occurrence.`,
  );
}

export function quotedSpans(layout: Layout, { quote, page }: Extract<TextSelection, { quote: string }>): Span[] {
  const pattern = new RegExp(quote.normalize('NFC').split(/\s+/u).map(RegExp.escape).join(String.raw`\s+`), 'giu');
  return Array.from(layout.text.matchAll(pattern), ({ 0: text, index }) => ({
    start: index,
    end: index + text.length,
  })).filter((span) => page === undefined || anchorOf(layout, span)?.page === page);
}

/** The app selects whole words, so a name comes with the punctuation around it. "St." and "e.V." keep their full stop. */
export function withoutPunctuation(text: string, span: Span): Span {
  const printed = text.slice(span.start, span.end);
  const isEnclosed = /^(?:\([^()]{1,500}\)|["“„«»][^"“”«»]{1,500}["“”«»])$/u.test(printed);
  const hasLead = isEnclosed || /^(?:[,;:•·–—-]|\([^)]{1,500}$)/u.test(printed);
  const hasTail = isEnclosed || /(?:[,;:•·–—-]|^[^(]{1,500}\)|(?:\p{L}{4}|[\d)"”»«])\.)$/u.test(printed);
  const inner = trimmed(text, { start: span.start + Number(hasLead), end: span.end - Number(hasTail) });
  return (hasLead || hasTail) && /[\p{L}\d]/u.test(printed) ? withoutPunctuation(text, inner) : span;
}
