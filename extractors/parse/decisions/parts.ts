// Splits a decision into its bulleted, numbered or lettered parts.
//
//   • The tender. An agreement is made with the supplier.
//   • The new organisation. Postponed.

import { evidenceOf, linesIn } from '#extractors/layout/evidence.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { DecisionPart } from '#schemas/decision.ts';

/** Tolerance for the left edges of markers on one level, in points. */
const sameLevelPt = 6;

interface Marker extends Span {
  readonly left: number;
  readonly symbol: string;
}

/** The top-level entries of a list in the given spans; none unless there are at least two. */
export function partsIn(segmented: Segmented, spans: readonly Span[]): DecisionPart[] {
  const { layout } = segmented;
  const markers = topLevel(markersIn(layout, spans));
  const parts = markers.flatMap((marker, i) => {
    const limit = markers[i + 1]?.start ?? listEnd(layout, marker, spans.at(-1)?.end ?? marker.end);
    const own = spans
      .map(({ start, end }) => trimmed(layout.text, { start: Math.max(start, marker.end), end: Math.min(end, limit) }))
      .filter(({ start, end }) => start < end);
    return own.length > 0 ? [own] : [];
  });
  if (parts.length < 2) return [];
  return parts.map((own) => ({
    text: own.map((span) => sliceOf(layout.text, span)).join(' '),
    evidence: own.flatMap((span) => evidenceOf(layout, span, 'decision-part')),
  }));
}

/** Markers at the start of a line, or directly before the text on the line of its label. */
function markersIn(layout: Layout, spans: readonly Span[]): Marker[] {
  const [first, last] = [spans[0], spans.at(-1)];
  if (!first || !last) return [];
  const before = /\S{1,5}[ \t]{1,3}$/u.exec(layout.text.slice(Math.max(0, first.start - 8), first.start));
  const from = first.start - (before?.[0].length ?? 0);
  return linesIn(layout, { start: from, end: last.end }).flatMap(({ words }) =>
    words.flatMap(({ start, end, word }, i) => {
      if (start < from || (i > 0 && start > first.start)) return [];
      const match = /^(?:([•●○◦▪■□‣*·–—\uF0B7\uF0A7-])|\(?(\d{1,2}|[a-zA-Z]|[ivx]{2,4})[.)])$/u.exec(
        layout.text.slice(start, end),
      );
      return match ? [{ start, end, left: word.box[0], symbol: match[1] ?? match[2] ?? '' }] : [];
    }),
  );
}

/** The markers that continue the first one: the same bullet at the same indent, or the next number or letter. */
function topLevel(markers: readonly Marker[]): Marker[] {
  const first = markers.find(({ symbol }) => /^(?:[1aAi]|[^\p{L}\d])$/u.test(symbol));
  if (!first) return [];
  const kept: Marker[] = [];
  for (const marker of markers.slice(markers.indexOf(first)))
    if (marker.symbol === symbolAt(first.symbol, kept.length) && marker.left < first.left + sameLevelPt)
      kept.push(marker);
  return kept;
}

function symbolAt(first: string, index: number): string {
  if (first === '1') return String(index + 1);
  if (first === 'i') return romanOf(index + 1);
  return /\p{L}/u.test(first) ? String.fromCharCode(first.charCodeAt(0) + index) : first;
}

/** Lowercase, up to 39. */
function romanOf(value: number): string {
  const units = value % 10;
  const rest = units % 5 === 4 ? `i${units === 4 ? 'v' : 'x'}` : (units >= 5 ? 'v' : '') + 'i'.repeat(units % 5);
  return 'x'.repeat(Math.floor(value / 10)) + rest;
}

/** The last entry ends before a paragraph that is not indented under it. */
function listEnd(layout: Layout, marker: Marker, end: number): number {
  const outside = linesIn(layout, { start: marker.end, end }).find(
    ({ box, words: [word] }) =>
      word &&
      word.start > marker.end &&
      box[0] < marker.left + 1 &&
      /[.!?]\n$/u.test(layout.text.slice(word.start - 2, word.start)),
  );
  return outside?.words[0]?.start ?? end;
}
