// Finds the words of a correction again in a later version of its meeting.
import { anchorOf, resolveAnchor } from '#extractors/annotations/anchor.ts';
import { type Token, tokensOf, withPunctuation } from '#extractors/annotations/quotes.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Anchor } from '#schemas/edits/anchor.ts';

/** Words on each side that tell one "Carried" from another. */
const contextWords = 25;
/** Words from which a quote is known by itself, and the share of its context that a shorter one must keep. */
const distinct = { words: 8, context: 0.4 } as const;

/** Null unless the same words stand in `to`, in one place that is more like theirs than any other. */
export function movedAnchor(anchor: Anchor, from: Layout, to: Layout): Anchor | null {
  const span = resolveAnchor(from, anchor);
  const [before, now] = [tokensOf(from), tokensOf(to)];
  const words = span ? spansIn(before, span) : [];
  if (!span || !words[0]) return null;
  const own = before.indexOf(words[0]);
  const [earlier, later] = [placesOf(words, before), placesOf(words, now)];
  const context = (tokens: readonly Token[], at: number): Set<string> =>
    pairsOf('<', tokens.slice(Math.max(0, at - contextWords), at + 1)).union(
      pairsOf('>', tokens.slice(at + words.length - 1, at + words.length + contextWords)),
    );
  const shared = (one: number, other: number): number => context(before, one).intersection(context(now, other)).size;
  const place = best(later, (other) => shared(own, other));
  // The correction may be of an item that is gone, and another item may have the same words.
  if (place === undefined || best(earlier, (one) => shared(one, place)) !== own) return null;
  const isKnown = words.length >= distinct.words && earlier.length === 1;
  if (!isKnown && shared(own, place) < distinct.context * context(before, own).size) return null;
  const found = hull(now.slice(place, place + words.length));
  const quote = from.text.slice(span.start, span.end);
  const start = found.start - (words[0].start - span.start);
  const isVerbatim = to.text.startsWith(quote, start);
  return anchorOf(to, isVerbatim ? { start, end: start + quote.length } : withPunctuation(to.text, found));
}

const placesOf = (words: readonly Token[], tokens: readonly Token[]): number[] =>
  [...tokens.keys()].filter((at) => words.every(({ key }, offset) => tokens[at + offset]?.key === key));

const pairsOf = (side: string, tokens: readonly Token[]): Set<string> =>
  new Set(tokens.slice(1).map(({ key }, at) => `${side}${tokens[at]?.key} ${key}`));

/** Undefined if two are equally good. */
function best(places: readonly number[], score: (place: number) => number): number | undefined {
  const [first, second] = places.map((at) => ({ at, score: score(at) })).sort((one, other) => other.score - one.score);
  return first?.score === second?.score ? undefined : first?.at;
}
