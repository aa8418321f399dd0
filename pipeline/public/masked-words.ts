// Traces the words of a value back to the canonical text, to tell a masked occurrence from the same word elsewhere.
import { type Token, textKey, tokenize } from '#extractors/annotations/quotes.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import { matchesIn, searchable } from '#extractors/privacy/masks/matches.ts';
import { merged } from '#extractors/privacy/masks/occurrences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** Where a value was read. */
export interface Origin {
  readonly evidence: readonly Span[];
  /** The text of its item. */
  readonly item?: Span | undefined;
  readonly isTyped?: boolean;
}

interface Place extends Token {
  readonly index: number;
  readonly isMasked: boolean;
}

/** Neighbouring words that are compared on each side. If they do not decide, the word is masked. */
const maxContext = 12;
/** Neighbouring words by which a place outside the evidence must fit better to overrule a masked one inside it. */
const clearLead = 5;

export class MaskedWords {
  readonly #masks: readonly Span[];
  readonly #quotes: readonly string[];
  readonly #language: string;
  readonly #text: string;
  readonly #tokens: readonly Place[];
  /** The occurrences of each word. */
  readonly #places: ReadonlyMap<string, Place[]>;
  readonly #maskedKeys: ReadonlySet<string>;

  constructor({ review, language }: MinutesRecord, text: string) {
    this.#masks = merged(review?.masks ?? []);
    this.#quotes = review?.maskedQuotes ?? [];
    this.#language = language;
    this.#text = text;
    this.#tokens = tokenize(text).map((token, index) => ({ ...token, index, isMasked: this.touches([token]) }));
    this.#places = Map.groupBy(this.#tokens, ({ key }) => key);
    this.#maskedKeys = new Set(this.#tokens.filter(({ isMasked }) => isMasked).map(({ key }) => key));
  }

  touches(evidence: readonly Span[] = []): boolean {
    return evidence.some((span) => spansIn(this.#masks, span).length > 0);
  }

  /** Whether a date, time or count that was read from this evidence may be masked. */
  hidesNumber(evidence: readonly Span[]): boolean {
    return evidence.some((span) =>
      spansIn(this.#masks, span).some(({ start, end }) =>
        // A month is masked without its day in "12. marts".
        /\d/u.test(this.#text.slice(Math.max(span.start, start - 3), Math.min(span.end, end + 3))),
      ),
    );
  }

  /** The words and numbers of some evidence that stay readable. */
  readable(evidence: readonly Span[]): string[] {
    return evidence.flatMap((span) =>
      spansIn(this.#tokens, span).flatMap((token) => (token.isMasked ? [] : token.key)),
    );
  }

  /** The masked parts of a value. Masked words that follow each other are one part. */
  spansIn(value: string, origin: Origin): Span[] {
    const words = tokenize(value);
    const isTouched = this.touches(origin.evidence);
    const masked = words.map(
      ({ key }, i) => (isTouched || this.#maskedKeys.has(key)) && this.#tracesToMask(words, i, origin, isTouched),
    );
    const spans = words.flatMap(({ start, end }, i) =>
      masked[i] ? { start, end: (masked[i + 1] && words[i + 1]?.start) || end } : [],
    );
    return [...spans, ...this.#quotedIn(value)];
  }

  /** A doubtful match that is printed follows the decision on its place. Nobody is asked about one that is not. */
  #quotedIn(value: string): Span[] {
    if (this.#quotes.length === 0) return [];
    const source = searchable(value);
    return this.#quotes
      .flatMap((quote) => matchesIn(source, quote, this.#language))
      .filter((match) => !match.reason || !(match.isRemote || this.#isPrinted(sliceOf(value, match), match.isHidden)));
  }

  /** Unless `inOrder`, the words may be apart, since a list of attendees may print the surname first. */
  #isPrinted(words: string, inOrder: boolean): boolean {
    const keys = textKey(words).split(' ');
    if (!inOrder) return keys.every((key) => this.#places.has(key));
    const places = this.#places.get(keys[0] ?? '') ?? [];
    return places.some(({ index }) => keys.every((key, i) => this.#tokens[index + i]?.key === key));
  }

  /** A word comes from the place whose neighbours it shares: in its evidence, else in its item, else anywhere. */
  #tracesToMask(words: readonly Token[], index: number, origin: Origin, isTouched: boolean): boolean {
    const key = words[index]?.key ?? '';
    const places = this.#places.get(key) ?? [];
    const within = (spans: readonly Span[]): Place[] => spans.flatMap((span) => spansIn(places, span));
    const best = (candidates: readonly Place[]): { score: number; masked: boolean[] } => {
      const scores = candidates.map((place) => this.#sharedContext(words, index, place.index));
      const score = scores.reduce((max, each) => Math.max(max, each), -1);
      return { score, masked: candidates.filter((_, i) => scores[i] === score).map(({ isMasked }) => isMasked) };
    };
    // A word that is not printed may be a typed or normalised form of a masked one.
    if (!this.#maskedKeys.has(key))
      return places.length === 0 || (!!origin.isTyped && within(origin.evidence).length === 0);
    const [own, item] = [best(within(origin.evidence)), best(within(origin.item ? [origin.item] : []))];
    if (item.score > own.score && (item.masked.includes(true) || item.score >= own.score + clearLead))
      return item.masked.includes(true);
    if (own.score >= 0) return own.masked.includes(true);
    if (isTouched && origin.isTyped) return true;
    if (item.score >= 0) return false;
    const { score, masked } = best(places);
    return score > 0 || isTouched ? masked.includes(true) : !masked.includes(false);
  }

  #sharedContext(words: readonly Token[], index: number, place: number): number {
    const shared = (step: number): number => {
      let count = 0;
      for (let by = step; count < maxContext && words[index + by]; by += step, count++)
        if (words[index + by]?.key !== this.#tokens[place + by]?.key) break;
      return count;
    };
    return shared(-1) + shared(1);
  }
}
