// Finds where the name of a firm, an association or a person ends, by its capitals and its legal form.
//
//   … with Holm & Sons Paving, Inc. (Derby) for the car park
//          ^^^^^^^^^^^^^^^^^^^^^^^^
import { spansIn } from '#extractors/annotations/spans.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { fold } from '#extractors/text/folding.ts';
import { commonParticles } from '#extractors/text/international.ts';
import { longestAt, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { placedIn, type Span } from '#extractors/text/span.ts';
import { payeeWords, withoutStops } from './words.ts';

export interface Name extends Span {
  readonly hasForm: boolean;
}

interface Word extends Span {
  /** `other` ends a name. A `connector` belongs to it only between two of its words, and a `tail` only at its end. */
  readonly kind: 'capital' | 'form' | 'connector' | 'tail' | 'other';
  /** What stands between the previous word and this one. */
  readonly gap: string;
}

/** Characters of the longest name. */
const maxLength = 120;
/** Connectors in a row: "of the". */
const maxConnectors = 2;

const wordPattern = /[&+]|[\p{L}\p{N}](?:[\p{L}\p{N}]|[.'’&/-](?=[\p{L}\p{N}])){0,60}/gu;

/** Lazy, since `nameAt` needs only the first few. */
function wordsOf(span: Span, { layout: { text }, lexicon }: Segmented): IteratorObject<Word> {
  const { forms, connectors, functionWords, organisations } = payeeWords(lexicon);
  const sums = moneyIn(text.slice(span.start, span.end), lexicon).map((sum) => placedIn(sum, span));
  let previous = span.start;
  const words = text.slice(span.start, span.end).matchAll(wordPattern);
  return words.map(({ 0: printed, index }): Word => {
    const folded = fold(printed);
    const start = span.start + index;
    const plain = withoutStops(folded);
    const isCapital = /^(?:\p{Ll}['’])?\p{Lu}|^\d{1,3}\p{L}/u.test(printed);
    const isInitial = /^\p{Lu}$/u.test(printed) && text[start + 1] === '.';
    const isCommon = functionWords.has(folded) && !isInitial;
    // "AS" is a legal form and "as" is not, but Finnish prints "ry" in lowercase.
    const isForm = forms.has(plain) && (isCommon ? /^\p{Lu}{2}/u.test(printed) : isCapital || plain.length <= 4);
    const isAbbreviation = isCapital && (lexicon.abbreviations.has(folded) || connectors.has(`${folded}.`));
    const isShort = isInitial || isAbbreviation || printed.includes('.');
    const end = start + printed.length + Number(isShort && text[start + printed.length] === '.');
    const gap = text.slice(previous, start);
    previous = end;
    const isReference = /\d{3}/u.test(printed);
    if (isReference || spansIn(sums, { start, end }).length > 0) return { start, end, gap, kind: 'other' };
    if (isForm) return { start, end, gap, kind: 'form' };
    if (isCapital && commonParticles.has(folded) && /\p{Ll}/u.test(printed))
      return { start, end, gap, kind: 'capital' };
    if (!isCapital && wholeIn(organisations, folded)) return { start, end, gap, kind: 'tail' };
    if (connectors.has(folded) && !isInitial) return { start, end, gap, kind: 'connector' };
    return { start, end, gap, kind: isCapital && !isCommon ? 'capital' : 'other' };
  });
}

const continues = ({ gap, kind }: Word): boolean =>
  kind !== 'other' && (/^(?: | -|- )$/u.test(gap) || (kind === 'form' && /^(?:, | \(\p{L}{1,20}\) )$/u.test(gap)));

function nameOf(words: readonly Word[]): Name | undefined {
  const [first, last] = [words.find(({ kind }) => kind !== 'connector'), words.findLast(isOwnWord)];
  if (!first || !last || !words.some(({ kind }) => kind === 'capital')) return undefined;
  return { start: first.start, end: last.end, hasForm: words.some(({ kind }) => kind === 'form') };
}

const isOwnWord = ({ kind }: Word): boolean => kind !== 'connector' && kind !== 'other';

function* runsIn(span: Span, segmented: Segmented): Generator<readonly Word[]> {
  let run: Word[] = [];
  for (const word of wordsOf(span, segmented)) {
    const last = run.at(-1)?.kind;
    const isClosed = run.length > 1 && (last === 'form' || last === 'tail') && word.kind !== 'form';
    const isAmpersand = segmented.layout.text[word.start] === '&';
    const connectors = run.length - 1 - run.findLastIndex(isOwnWord);
    const isLoose = word.kind === 'tail' ? connectors > 0 : word.kind === 'connector' && connectors >= maxConnectors;
    if (run.length > 0 && continues(word) && !isLoose && (!isClosed || isAmpersand)) run.push(word);
    else {
      if (run.length > 0) yield run;
      run = word.kind === 'other' || word.kind === 'tail' ? [] : [word];
    }
  }
  if (run.length > 0) yield run;
}

const fitsLength = ({ start, end }: Span): boolean => end - start <= maxLength;

/** The runs of words that may be names, in printed order. */
export function namesIn(span: Span, segmented: Segmented): Name[] {
  return [...runsIn(span, segmented)].flatMap((run) => nameOf(run) ?? []).filter(fitsLength);
}

/** The name that begins a span, after any articles, forms of address and words such as "the firm". */
export function nameAt({ start, end }: Span, segmented: Segmented): Name | undefined {
  const { folded, layout, lexicon } = segmented;
  const limit = Math.min(end, start + 2 * maxLength);
  let at = start;
  for (;;) {
    at += /^[\s:,]{0,4}/u.exec(folded.slice(at, limit))?.[0].length ?? 0;
    const elided = /^\p{L}'(?=\p{L})/u.test(folded.slice(at, at + 3)) && /\p{Ll}/u.test(layout.text.charAt(at));
    const next = elided ? at + 2 : longestAt(payeeWords(lexicon).fillers, folded, at, limit);
    // "Association" and the initial "M." may be part of the name, unlike "The" and "Mrs".
    if (next === at || /^\p{Lu}(?:\.|\p{L}{8,20})$/u.test(layout.text.slice(at, next))) break;
    at = next;
  }
  const quoted = /^(" ?)([^"]{2,80}?) ?"/u.exec(folded.slice(at, limit));
  if (quoted?.[1] && quoted[2]) {
    const from = at + quoted[1].length;
    return { start: from, end: from + quoted[2].length, hasForm: false };
  }
  const [run = []] = runsIn({ start: at, end: limit }, segmented);
  const name = nameOf(run);
  return name?.start === at && fitsLength(name) ? name : undefined;
}
