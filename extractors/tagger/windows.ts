// Cuts a document into overlapping windows of features, so that memory does not grow with its length.

import { indexAfter } from '../annotations/spans.ts';
import { eraOfText } from '../assemble/era.ts';
import type { PreparedText } from '../outline/prepared-text.ts';
import { type Span, sliceOf } from '../text/span.ts';
import { type Bag, type BagName, bagOf } from './features/bags.ts';
import { type DescribedParagraph, layoutFeatures } from './features/layout.ts';
import { numberFeatures } from './features/numbers.ts';
import { listMatches, type Marked } from './features/word-lists.ts';
import { capitalShare, magnitude, tokenFeatures, wordFeatures, wordKey } from './features/words.ts';
import { isSentence, paragraphsOf, type Sentence, sentencesOf, type Token } from './tokens.ts';

export interface Window {
  readonly tokens: readonly Token[];
  /** Spans that start here belong to this window. The tokens around it are context. */
  readonly core: Span;
  readonly bags: Readonly<Record<BagName, Bag>>;
  /** The sentence of each token. */
  readonly sentence: readonly number[];
  /** For each sentence, the first sentence of the window in a paragraph of the same form. */
  readonly form: readonly number[];
}

/** Tokens. Most minutes fit into one window, and few decisions are longer than the context. */
const coreTokens = 3500;
const contextTokens = { before: 200, after: 600 } as const;

interface DescribedSentence extends Sentence {
  readonly owner: DescribedParagraph;
}

/** It takes nothing that a rule or a parser has found, so those can change without retraining the network. */
export function* windowsOf(segmented: PreparedText): Generator<Window> {
  const { described, featuresOf } = layoutFeatures(segmented, paragraphsOf(segmented.layout));
  const era = eraOfText(segmented.layout.text);
  const sentences = described
    .values()
    .flatMap((owner) => sentencesOf(owner.paragraph, segmented).map((sentence) => ({ ...sentence, owner })));
  for (const { sentences: own, core } of slices(sentences)) {
    const tokens = own.flatMap((sentence) => sentence.tokens);
    const words = tokens.map(({ start, end }) => wordKey(segmented.folded.slice(start, end).trim()));
    const print = tokenFeatures(tokens, words, segmented.layout.text);
    const matches = own.map((sentence) => listMatches(segmented, sentence));
    mark(print, tokens, [...matches.flat(), ...numberFeatures(segmented.layout.text, own, matches)]);
    const capitals = `capitals=${capitalShare(tokens, segmented.layout.text)}`;
    const sentence = own.flatMap((each, i) => each.tokens.map(() => i));
    const layout = own.map((each) => [
      ...featuresOf(each.owner),
      ...sentenceFeatures(each),
      `language=${segmented.language}`,
      `era=${era}`,
      `era=${era},${isSentence(sliceOf(segmented.layout.text, each))}`,
      capitals,
    ]);
    const forms = own.map(({ owner, start }) => `${owner.form} ${start === owner.paragraph.start}`);
    const firstOfForm = new Map(forms.map((form, i) => [form, i] as const).reverse());
    yield {
      tokens,
      core,
      sentence,
      form: forms.map((form) => firstOfForm.get(form) ?? 0),
      bags: {
        word: bagOf(words, wordFeatures),
        print: bagOf(print.map(keyOf), featuresIn),
        layout: { rows: layout, index: sentence },
      },
    };
  }
}

function* slices(sentences: Iterable<DescribedSentence>): Generator<{ sentences: DescribedSentence[]; core: Span }> {
  let pending: DescribedSentence[] = [];
  let [count, start] = [0, 0];
  /** The index of the sentence from which at least so many tokens remain. */
  const lastTokens = (tokens: number): number => {
    let rest = 0;
    return Math.max(
      0,
      pending.findLastIndex((each) => {
        rest += each.tokens.length;
        return rest >= tokens;
      }),
    );
  };
  for (const sentence of sentences) {
    pending.push(sentence);
    count += sentence.tokens.length;
    if (count < coreTokens + contextTokens.before + contextTokens.after) continue;
    const end = pending[lastTokens(contextTokens.after)]?.start ?? start;
    yield { sentences: pending, core: { start, end } };
    pending = pending.slice(lastTokens(contextTokens.before + contextTokens.after));
    [count, start] = [pending.reduce((total, each) => total + each.tokens.length, 0), end];
  }
  if (pending.length > 0) yield { sentences: pending, core: { start, end: Number.MAX_SAFE_INTEGER } };
}

function sentenceFeatures({ start, end, paragraph, tokens }: Sentence): string[] {
  return [`edges=${start === paragraph.start},${end === paragraph.end}`, `tokens=${magnitude(tokens.length)}`];
}

function mark(rows: readonly string[][], tokens: readonly Token[], marks: readonly Marked[]): void {
  for (const { start, end, features } of marks)
    for (let i = indexAfter(tokens, start); (tokens[i]?.start ?? end) < end; i++) rows[i]?.push(...features);
}

const keyOf = (features: readonly string[]): string => features.join('\n');
const featuresIn = (key: string): string[] => [...new Set(key.split('\n'))];

/** The first and last token that a span touches; null if it touches none. */
export function tokenRange(tokens: readonly Token[], { start, end }: Span): { first: number; last: number } | null {
  const first = indexAfter(tokens, start);
  const after = indexAfter(tokens, end);
  const last = (tokens[after]?.start ?? end) < end ? after : after - 1;
  return first <= last ? { first, last } : null;
}
