// Reads the mover and seconder from a pair of names before the result.
//
//   The minutes were taken as read. Ann Ek/Bo Holm. Carried        (Ek – Holm) CARRIED
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { hasPhrase, longestAt } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Scope } from '../context.ts';
import { voteMatchers } from './matchers.ts';
import { bareName } from './names.ts';

export interface MoverPair extends Span {
  readonly mover: Span | null;
  readonly seconder: Span | null;
}

/** A word in capitals is a result, not a name. */
const word = String.raw`\p{Lu}(?:\.|[\p{L}\p{M}'’‐‑-]{0,20}\p{Ll}[\p{L}\p{M}'’‐‑-]{0,20})`;
const name = `${word}(?: ${word}){0,3}`;
const pair = new RegExp(String.raw`[\s(]{0,3}(${name})\s?[/–]\s?(${name})`, 'uy');

/** Characters searched for the separator of the names. Maximum sentences have none. */
const longestName = 180;

/** Maximum characters between the names and the result. */
const gap = 6;

/** The pair of names that starts a sentence, if a result follows it. */
export function moverPairAt(text: string, folded: string, sentence: Span, lexicon: Lexicon): MoverPair | null {
  if (!/[/–]/u.test(text.slice(sentence.start, Math.min(sentence.end, sentence.start + longestName)))) return null;
  pair.lastIndex = sentence.start;
  const [printed = '', first = '', second = ''] = pair.exec(text) ?? [];
  if (!printed) return null;
  const end = sentence.start + printed.length;
  const result = end + (/^[^\p{L}]{1,9}/u.exec(text.slice(end, end + gap))?.[0].length ?? 0);
  if (
    longestAt(voteMatchers(lexicon).verdicts, folded, result, Math.min(folded.length, result + longestVerdict)) <=
    result
  )
    return null;
  const from = sentence.start + printed.indexOf(first);
  return {
    start: from,
    end,
    mover: bareName(text, { start: from, end: from + first.length }, lexicon),
    seconder: bareName(text, { start: end - second.length, end }, lexicon),
  };
}

/** Characters of the longest verdict. */
const longestVerdict = 40;

const closing = new RegExp(String.raw`\((${name})\s?[/–]\s?(${name})\)[\s.]{0,3}$`, 'u');

/** Given a motion, returns the pair of names in brackets with which it ends: "To buy the pump (Ek/Holm)". */
export function closingPair(text: string, { start, end }: Span, lexicon: Lexicon): MoverPair | null {
  const from = Math.max(start, end - longestName);
  const match = text[end - 1] === ')' || text[end - 2] === ')' ? closing.exec(text.slice(from, end)) : null;
  if (!match?.[1] || !match[2]) return null;
  const at = from + match.index;
  const second = at + match[0].lastIndexOf(match[2]);
  return {
    start: at,
    end,
    mover: bareName(text, { start: at + 1, end: at + 1 + match[1].length }, lexicon),
    seconder: bareName(text, { start: second, end: second + match[2].length }, lexicon),
  };
}

const seat = String.raw`(?: ?[–-] [^/:\n\t]{1,24})?`;
const beforeColon = new RegExp(String.raw`(?<=[\n\t]|[:.] )(${name})${seat} ?/ ?(${name})${seat}:`, 'dgu');

/** "Motion 2: ~Ann Ek - Ward 3/Bo Holm - Ward 1:~ Approve the lease": the last two attendees who stand so in a span. */
export function pairBeforeMotion({ start, end }: Span, { segmented, context }: Scope): MoverPair | undefined {
  const from = Math.max(0, start - 2);
  const words = segmented.layout.text.slice(from, end);
  const pairs = (words.includes('/') ? [...words.matchAll(beforeColon)] : []).flatMap(({ indices = [] }) => {
    const [whole, ...names] = indices.map((at) => ({ start: from + (at?.[0] ?? 0), end: from + (at?.[1] ?? 0) }));
    const [mover, seconder] = names.map((each) => bareName(segmented.layout.text, each, segmented.lexicon));
    const attends = (name: Span): boolean => context.personId(sliceOf(segmented.layout.text, name)) !== null;
    return whole && mover && seconder && attends(mover) && attends(seconder) ? { ...whole, mover, seconder } : [];
  });
  return pairs.at(-1);
}

/** Spares the many ways to match capitalised words where no second name follows. */
const slashAhead = String.raw`(?=\p{Lu}[^/\n]{1,${longestName}}/ ?\p{Lu})`;
const slashed = new RegExp(String.raw`(?<![\p{L}/])${slashAhead}(${name}) ?/ ?(${name})(?![\p{L}]| ?/)`, 'dgu');

/**
 * All pairs of names with a slash, wherever they stand in their sentence: "… to cut the hedge: ~Ek/Holm~; carried."
 * Two attendees before a result show that the minutes use this notation. Then two of these three signs are enough.
 */
export function slashedPairs({ segmented, context }: Scope): MoverPair[] {
  const { layout, folded, lexicon } = segmented;
  const { verdicts, results, majorities } = voteMatchers(lexicon);
  const personAt = (span: Span | null): string | null => span && context.personId(sliceOf(layout.text, span));
  const pairs = [...(layout.text.includes('/') ? layout.text.matchAll(slashed) : [])].flatMap(({ indices = [] }) => {
    const [, [from, cut] = [0, 0], [next, to] = [0, 0]] = indices;
    const spaces = (start: number, end: number): number[] =>
      Array.from(layout.text.slice(start, end).matchAll(/ /gu), ({ index }) => start + index);
    // The words beside a name may have capitals too.
    const fitting = (spans: readonly Span[], outer: 0 | -1): Span | null => {
      const names = spans.map((span) => bareName(layout.text, span, lexicon));
      const isOwn = (word = ''): boolean => word.endsWith('.') || context.personId(word) !== null;
      return (
        names.find((each) => each && personAt(each) && isOwn(sliceOf(layout.text, each).split(' ').at(outer))) ??
        names.at(-1) ??
        null
      );
    };
    const mover = fitting(
      [from - 1, ...spaces(from, cut)].map((at) => ({ start: at + 1, end: cut })),
      0,
    );
    const seconder = fitting(
      [to, ...spaces(next, to).reverse()].map((end) => ({ start: next, end })),
      -1,
    );
    if (!mover || !seconder) return [];
    const [rest = ''] = folded.slice(seconder.end, seconder.end + longestVerdict).split('\n');
    const hasResult = [verdicts, results, majorities].some((each) => hasPhrase<unknown>(each, rest));
    const known = new Set([mover, seconder].flatMap((each) => personAt(each) ?? [])).size;
    return { start: mover.start, end: seconder.end, mover, seconder, signs: known + Number(hasResult) };
  });
  return pairs.some(({ signs }) => signs === 3) ? pairs.filter(({ signs }) => signs >= 2) : [];
}
