// Gives each printed word to one run. In a record, a section may start before its title or contain it, and two items
// may share a heading.
import type { Span } from '#extractors/text/span.ts';
import type { Part, Run } from './parts.ts';

/** An item goes before the text outside items, and a short item before a long one, which may enclose it. */
export function withoutRepeats(runs: readonly Run[], text: string): Run[] {
  const taken = new Uint8Array(text.length);
  const sizeOf = ({ parts }: Run): number => parts.reduce((sum, part) => sum + part.text.length, 0);
  const kept = new Map(
    runs
      .toSorted((one, other) => Number(!one.item) - Number(!other.item) || sizeOf(one) - sizeOf(other))
      .map((run) => [run, run.parts.flatMap((part) => take(part, text, taken))]),
  );
  return runs.map((run) => ({ item: run.item, parts: kept.get(run) ?? [] }));
}

/** Where exported words are printed within a span of the canonical text. */
export function offsetOf(words: string, text: string, { start, end }: Span): number | undefined {
  for (let at = start; at + words.length <= end; at++) if (isPrintedAt(words, text, at)) return at;
  return undefined;
}

/** A mask stands for any character. */
function isPrintedAt(words: string, text: string, start: number): boolean {
  if (start + words.length > text.length) return false;
  for (let at = 0; at < words.length; at++) {
    const [own, printed] = [words.charAt(at), text.charAt(start + at)];
    if (own !== printed && own !== '█' && (own + printed).trim() !== '') return false;
  }
  return true;
}

/** The pieces of a part that no other has taken. One that is not as printed, such as a corrected title, stays whole. */
function take(part: Part, text: string, taken: Uint8Array): Part[] {
  const { start, section } = part;
  if (start === undefined || !isPrintedAt(part.text, text, start)) return [part];
  const own = taken.subarray(start, start + part.text.length);
  const pieces: Part[] = [];
  for (let from = 0; from < own.length;) {
    const isTaken = own[from] === 1;
    const next = own.indexOf(isTaken ? 0 : 1, from);
    const end = next < 0 ? own.length : next;
    pieces.push(isTaken ? { text: '\n', section } : { text: part.text.slice(from, end), start: start + from, section });
    from = end;
  }
  own.fill(1);
  return pieces;
}
