// Finds quoted text in a document despite differences in case, accents, punctuation and OCR errors.
import type { Layout } from '../layout/model.ts';
import { memoised } from '../text/memoised.ts';
import { withoutDiacritics } from '../text/normalisation.ts';
import type { Span } from '../text/span.ts';

export interface Token extends Span {
  /** In lowercase, without diacritics. */
  readonly key: string;
}

export interface QuoteMatch extends Span {
  /** The alignment score as a share of that of an exact match. */
  readonly similarity: number;
  /** The matched words of the document. */
  readonly tokens: readonly Token[];
}

/** Smith–Waterman scores per word. Skipping printed words is cheap, as a quote may leave out a tally or a footer. */
const scores = { equal: 2, similar: 1.4, skipQuoted: -0.7, skipPrinted: -0.3 } as const;

/** Shorter words must match exactly. */
const minFuzzyLength = 4;

const wordPattern = /[\p{L}\p{M}]{1,80}|\p{N}{1,40}/gu;

const keyOf = (word: string): string => withoutDiacritics(word, 'NFKD').toLowerCase();

export function tokenize(text: string): Token[] {
  return Array.from(text.matchAll(wordPattern), ({ 0: word, index }) => ({
    start: index,
    end: index + word.length,
    key: keyOf(word),
  }));
}

/** The words of a text in a form for comparison. */
export function textKey(text: string): string {
  if (!/[^ -~]/.test(text)) return (text.toLowerCase().match(/[a-z]{1,80}|\d{1,40}/g) ?? []).join(' ');
  return (text.match(wordPattern) ?? []).map(keyOf).join(' ');
}

export const tokensOf = memoised((layout: Layout): readonly Token[] => tokenize(layout.text));

interface Path {
  readonly score: number;
  /** The matched words, last first. */
  readonly trail: Trail | null;
}

interface Trail {
  readonly at: number;
  readonly first: number;
  readonly length: number;
  readonly previous: Trail | null;
}

const empty: Path = { score: 0, trail: null };

/** The best local alignment from each starting word, in printed order. Matches may overlap. */
export function findQuote(tokens: readonly Token[], quote: string, minSimilarity: number): QuoteMatch[] {
  const words = tokenize(quote).map(({ key }) => key);
  const best = new Map<number, Path>();
  const column = words.map(() => empty);
  for (const [at, { key }] of tokens.entries()) {
    let [diagonal, above] = [empty, empty];
    for (let i = 0; i < words.length; i++) {
      const left = column[i] ?? empty;
      const gain = wordScore(words[i] ?? '', key);
      let path = skipped(left, above);
      if (gain > 0 && diagonal.score + gain >= path.score) {
        const previous = diagonal.trail;
        const trail = { at, first: previous?.first ?? at, length: (previous?.length ?? 0) + 1, previous };
        path = { score: diagonal.score + gain, trail };
        if (path.score > (best.get(trail.first)?.score ?? 0)) best.set(trail.first, path);
      }
      [diagonal, above, column[i]] = [left, path, path];
    }
  }
  return [...best.values()].flatMap(({ score, trail }) => {
    const similarity = score / (scores.equal * words.length);
    return similarity >= minSimilarity ? [matchOf(trail, tokens, similarity)] : [];
  });
}

function skipped(left: Path, above: Path): Path {
  const [printed, quoted] = [left.score + scores.skipPrinted, above.score + scores.skipQuoted];
  if (printed <= 0 && quoted <= 0) return empty;
  return printed >= quoted ? { score: printed, trail: left.trail } : { score: quoted, trail: above.trail };
}

function matchOf(trail: Trail | null, all: readonly Token[], similarity: number): QuoteMatch {
  const tokens: Token[] = [];
  for (let step = trail; step !== null; step = step.previous) tokens.unshift(...all.slice(step.at, step.at + 1));
  return { start: tokens[0]?.start ?? 0, end: tokens.at(-1)?.end ?? 0, similarity, tokens };
}

/** Words are similar if they differ in one place, by at most a quarter of their letters. */
function wordScore(a: string, b: string): number {
  if (a === b) return scores.equal;
  const [short, long] = [Math.min(a.length, b.length), Math.max(a.length, b.length)];
  if (short < minFuzzyLength || long - short > 2 || a < 'a') return 0;
  let same = 0;
  while (same < short && a[same] === b[same]) same++;
  for (let back = 1; same < short && a[a.length - back] === b[b.length - back]; back++) same++;
  return long - same <= Math.min(2, long / 4) ? scores.similar : 0;
}

/** Extends a span over the brackets, quotation marks and full stop that touch it. */
export function withPunctuation(text: string, { start, end }: Span): Span {
  const before = /["“„«([]{1,3}$/u.exec(text.slice(Math.max(0, start - 3), start))?.[0].length ?? 0;
  const after = /^[.!?"”“»)\]%]{1,4}/u.exec(text.slice(end, end + 4))?.[0].length ?? 0;
  return { start: start - before, end: end + after };
}
