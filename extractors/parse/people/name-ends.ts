// Finds names at the end of running text.
//
//   Bestyrelsen foreslog Anna Holm (AH)      → Anna Holm

import { isFormOfAddress } from '#extractors/languages/attendance/roles.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { withoutUnparsed } from '#extractors/languages/names/name-gaps.ts';
import { wordsIn } from '#extractors/languages/names/name-shape.ts';
import { type ListPart, listParts, type NameSpan, peopleOf } from '#extractors/languages/names/names.ts';
import { fold } from '#extractors/text/folding.ts';
import { nameParticles } from '#extractors/text/international.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';

/** Given a span, returns the person named at its very end, or null. */
export function personAtEnd(text: string, span: Span, lexicon: Lexicon): NameSpan | null {
  const start = afterLastLowercaseWord(text, span);
  if (start === span.end) return null;
  const parts = listParts(text, { start, end: span.end }, lexicon);
  const last = parts.at(-1);
  if (last?.kind !== 'person') return null;
  // "old Roe Mr Vane": a form of address begins a name.
  const inner = wordsIn(text, last.person.nameSpan).slice(1, -1);
  const address = inner.find((word) => isFormOfAddress(fold(sliceOf(text, word)), lexicon));
  return address ? personAtEnd(text, { start: address.start, end: span.end }, lexicon) : last.person;
}

/**
 * Given the text beside a cue and the side that touches it, returns the people named there, up to words that
 * are not a list.
 */
export function peopleBeside(text: string, span: Span, side: 'left' | 'right' | 'both', lexicon: Lexicon): NameSpan[] {
  const parts = withoutUnparsed(
    text,
    listParts(text, side === 'right' ? withoutSpeaker(text, withoutAside(text, span, lexicon)) : span, lexicon),
  );
  const isText = (part: ListPart) => part.kind === 'other';
  const first = parts.findIndex(isText);
  if (side === 'both' && first >= 0) return [];
  if (side !== 'right') return peopleOf(first < 0 ? parts : parts.slice(0, first + 1));
  const last = parts.findLastIndex(isText);
  const edge = parts[last];
  const atEdge = edge && edge.kind === 'other' ? personAtEnd(text, edge.span, lexicon) : null;
  return [...(atEdge ? [atEdge] : []), ...peopleOf(parts.slice(last + 1))];
}

/** "Ann Holm~, who stood in for Bo Ek,~ abstained": the verb after an aside belongs to the name before it. */
export function withoutAside(text: string, span: Span, lexicon: Lexicon): Span {
  const from = Math.max(span.start, span.end - 140);
  const aside = /, (\p{Ll}{1,20}) [^,;:\n]{3,120}, ?$/u.exec(text.slice(from, span.end));
  const { attendance, general } = lexicon.language;
  const [words = '', first = ''] = aside ?? [];
  const isAside = attendance.relatives.includes(first) || !(general.and.includes(first) || /\p{Lu}/u.test(words));
  return aside && isAside ? { start: span.start, end: from + aside.index } : span;
}

/** "~MAYOR HOLM:~ Councillor Ek is absent": words before a colon are a speaker or a label, and not the subject. */
function withoutSpeaker(text: string, span: Span): Span {
  const [label = ''] = /^[^:,()\n]{2,60}: (?=\p{Lu}[^:]{1,200}$)/u.exec(text.slice(span.start, span.end)) ?? [];
  return { start: span.start + label.length, end: span.end };
}

/** Given a sentence, returns the people it ends with: "The board proposes Bo Ek and Anna Holm". */
export function peopleAtEnd(text: string, span: Span, lexicon: Lexicon): NameSpan[] {
  const parts = listParts(text, span, lexicon);
  const last = parts.findLastIndex(({ kind }) => kind !== 'person');
  const edge = parts[last];
  const atEdge = edge && edge.kind !== 'person' ? personAtEnd(text, edge.span, lexicon) : null;
  return [...(atEdge ? [atEdge] : []), ...peopleOf(parts.slice(last + 1))];
}

/** True where a text ends inside a bracket that it opens: "Bo Ek (arrived". */
export function isInBracket(text: string, span: Span): boolean {
  const printed = text.slice(span.start, span.end);
  return (
    Math.max(printed.lastIndexOf('('), printed.lastIndexOf('[')) >
    Math.max(printed.lastIndexOf(')'), printed.lastIndexOf(']'))
  );
}

/** The offset after the last lowercase word that is neither bracketed nor a name particle. */
function afterLastLowercaseWord(text: string, span: Span): number {
  let depth = 0;
  let start = span.start;
  for (const match of text
    .slice(span.start, span.end)
    .matchAll(/[([]|[)\]]|(?<![\p{L}\p{M}'’.-])\p{Ll}[\p{L}'’-]{0,40}/gu)) {
    if ('(['.includes(match[0])) depth++;
    else if (')]'.includes(match[0])) depth = Math.max(0, depth - 1);
    else if (depth === 0 && !nameParticles.has(match[0])) start = span.start + match.index + match[0].length;
  }
  return start;
}
