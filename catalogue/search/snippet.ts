// Builds the highlighted snippet of a search hit, with its page location.
import * as z from 'zod';
import { type Box, boxSchema } from '#schemas/pages.ts';
import type { Expansion } from './expansion.ts';
import { tokensOf } from './folding.ts';
import { searchLimits } from './limits.ts';
import { type Match, matchesIn } from './matches.ts';
import { variantsOf } from './variants.ts';

/** Text as printed, with the UTF-16 ranges in it that match. */
export interface Marked {
  readonly text: string;
  readonly highlights: readonly (readonly [start: number, end: number])[];
}

/** A searched text, and where it is printed. */
export interface Passage {
  readonly kind: 'title' | 'decision' | 'section' | 'passage';
  /** Heading or role of a section, outcome of a decision. */
  readonly label: string | null;
  readonly text: string;
  /** JSON of each `places` column. */
  readonly places: readonly string[];
  /** For text outside the items, which has no boxes: its page if that is certain, and its offset in the canonical text. */
  readonly outside?: { readonly page: number | null; readonly start: number };
}

export interface Snippet extends Marked {
  readonly kind: Passage['kind'];
  readonly label: string | null;
  readonly page: number | null;
  /** [x, y, width, height] of the text on that page. */
  readonly box: Box | null;
  /** For text outside the items: offsets of the match in the canonical text. */
  readonly span?: { readonly start: number; readonly end: number };
}

/** Decisions win over sections that match equally many query terms. */
const kindWeights: Readonly<Record<Passage['kind'], number>> = { title: 0, passage: 1, section: 1, decision: 2 };
const partWeight = 10;

/** The best passage, cut to the words around its matches; null if none of them matches. */
export function snippetOf(
  passages: readonly Passage[],
  wanted: readonly (readonly Expansion[])[],
  language: string,
): Snippet | null {
  let best: { score: number; snippet: () => Snippet } | null = null;
  for (const passage of passages) {
    const tokens = tokensOf(passage.text, language);
    const matches = matchesIn(tokens, variantsOf(passage.text, language), wanted);
    if (matches.length === 0) continue;
    const score = partWeight * new Set(matches.map(({ part }) => part)).size + kindWeights[passage.kind];
    if (best !== null && best.score >= score) continue;
    best = { score, snippet: () => cut(passage, tokens, matches) };
  }
  return best?.snippet() ?? null;
}

/** For an item whose title alone matches. Of several sections, the first is seldom what was decided. */
export function openingOf(passages: readonly Passage[], language: string, outcome?: string): Snippet | null {
  const texts = passages.filter(({ text }) => text.trim() !== '');
  const [section, other] = texts.filter(({ kind }) => kind === 'section');
  const first = section && !other && !outcome ? section : texts[0];
  return first ? cut(first, tokensOf(first.text, language), []) : null;
}

/** The whole text with its matches marked. */
export function marked(text: string, wanted: readonly (readonly Expansion[])[], language: string): Marked {
  const tokens = tokensOf(text, language);
  return { text, highlights: rangesOf(tokens, matchesIn(tokens, variantsOf(text, language), wanted), 0) };
}

type Tokens = ReturnType<typeof tokensOf>;

function cut(passage: Passage, tokens: Tokens, matches: readonly Match[]): Snippet {
  const first = densest(matches);
  const isShortDecision = passage.kind === 'decision' && tokens.length <= searchLimits.snippetWords;
  const from = isShortDecision ? 0 : Math.max(0, first - searchLimits.snippetBefore);
  const to = Math.min(tokens.length, from + searchLimits.snippetWords);
  const start = from === 0 ? 0 : (tokens[from]?.start ?? 0);
  const end = to === tokens.length ? passage.text.length : (tokens[to - 1]?.end ?? passage.text.length);
  const [before, after] = [start > 0 ? '… ' : '', end < passage.text.length ? ' …' : ''];
  const inside = matches.filter((match) => match.from >= from && match.to <= to);
  const text = before + passage.text.slice(start, end).replaceAll(/\s/g, ' ') + after;
  const at = tokens[first]?.start ?? 0;
  const { outside } = passage;
  return {
    kind: passage.kind,
    label: passage.label,
    text,
    highlights: rangesOf(tokens, inside, start - before.length),
    ...placeAt(passage, at),
    ...(outside && {
      page: outside.page,
      span: { start: outside.start + at, end: outside.start + (tokens[first]?.end ?? at) },
    }),
  };
}

/** Start index of the window that contains the most query terms. */
function densest(matches: readonly Match[]): number {
  let best = { from: matches[0]?.from ?? 0, parts: 0 };
  for (const { from } of matches) {
    const until = from + searchLimits.snippetWords - searchLimits.snippetBefore;
    const near = matches.filter((other) => other.from >= from && other.to <= until);
    const parts = new Set(near.map(({ part }) => part)).size;
    if (parts > best.parts) best = { from, parts };
  }
  return best.from;
}

/** Sorted ranges, with overlapping ones merged. */
function rangesOf(tokens: Tokens, matches: readonly Match[], shift: number): [number, number][] {
  const ranges: [number, number][] = [];
  for (const { from, to } of matches) {
    const range: [number, number] = [(tokens[from]?.start ?? 0) - shift, (tokens[to - 1]?.end ?? 0) - shift];
    const last = ranges.at(-1);
    if (last !== undefined && range[0] <= last[1]) last[1] = Math.max(last[1], range[1]);
    else ranges.push(range);
  }
  return ranges;
}

const placesSchema = z.array(z.object({ page: z.int(), box: boxSchema, start: z.int(), end: z.int() }));

/** The page of a character offset, estimated from the length of the passage on each page. */
function placeAt({ text, places }: Passage, at: number): { page: number | null; box: Box | null } {
  const known = places.flatMap((json) => placesSchema.parse(JSON.parse(json)));
  const printed = known.reduce((sum, { start, end }) => sum + end - start, 0);
  let left = text.length === 0 ? 0 : (at / text.length) * printed;
  for (const { page, box, start, end } of known) {
    if (left < end - start) return { page, box };
    left -= end - start;
  }
  const last = known.at(-1);
  return { page: last?.page ?? null, box: last?.box ?? null };
}
