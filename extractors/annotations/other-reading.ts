// Finds the same words in two readings of one passage.
//
//   sent to tho Colloge by Mre Quill
//   sent to the College by Mr. Quill
import type { Span } from '../text/span.ts';
import { tokenize } from './quotes.ts';
import { hull } from './spans.ts';

/** Alignment takes quadratic time. */
const maxLength = 2000;
/** The share of the span's letters that both readings must have in common. */
const minShared = 0.5;

/** The whole words of `now` that stand for `span` of `before`. Null if they are too different. */
export function correspondingWords(before: string, span: Span, now: string): Span | null {
  if (Math.max(before.length, now.length) > maxLength) return null;
  const width = now.length + 1;
  // The length of the longest common subsequence of the two texts from each pair of offsets on.
  const common = new Uint16Array((before.length + 1) * width);
  const at = (i: number, k: number): number => common[i * width + k] ?? 0;
  for (let i = before.length - 1; i >= 0; i--)
    for (let k = now.length - 1; k >= 0; k--)
      common[i * width + k] = before[i] === now[k] ? at(i + 1, k + 1) + 1 : Math.max(at(i + 1, k), at(i, k + 1));
  const shared: number[] = [];
  for (let i = 0, k = 0; i < span.end && k < now.length;)
    if (before[i] === now[k]) {
      if (i >= span.start) shared.push(k);
      [i, k] = [i + 1, k + 1];
    } else if (at(i + 1, k) >= at(i, k + 1)) i++;
    else k++;
  if (shared.length < minShared * (span.end - span.start)) return null;
  const words = tokenize(now).filter(({ start, end }) => shared.some((k) => start <= k && k < end));
  return words.length > 0 ? hull(words) : null;
}
