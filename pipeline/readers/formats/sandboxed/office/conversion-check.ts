// Compares the text of a conversion with that of its original. LibreOffice differs between versions in what it keeps out
// and in what it loses, so its result is checked, whatever the cause. Rely on this check instead of adding repairs for
// single cases in which LibreOffice would reveal hidden text.
import type { OriginalRun, OriginalText } from './original-text.ts';

/** Only ASCII is compared, so that the original's encodings need not be known. */
const wordsOf = (text: string): string[] => text.toLowerCase().match(/[a-z]{1,200}|\d{1,200}/g) ?? [];

const textOf = (runs: readonly OriginalRun[]): string => runs.map(({ text }) => text).join('');
const shownText = (runs: readonly OriginalRun[]): string => textOf(runs.filter(({ isConcealed }) => !isConcealed));

const pairsOf = (words: readonly string[]): string[] => words.slice(1).map((word, at) => `${words[at]} ${word}`);

function countsOf(keys: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

/** True unless the conversion is known to lack all that the original conceals. */
export function mayShowConcealed({ body, asides, concealsObject }: OriginalText, converted: string): boolean {
  const runs = [...body, { text: ' ', isConcealed: false }, ...asides];
  const concealed = runs.flatMap(({ text, isConcealed }) => (isConcealed ? wordsOf(text) : []));
  if (concealsObject || concealed.length === 0) return concealsObject;
  const [all, shown, found] = [wordsOf(textOf(runs)), wordsOf(shownText(runs)), wordsOf(converted)];
  if (!new Set([...all, ...concealed]).difference(new Set(shown)).isDisjointFrom(new Set(found))) return true;
  // Moved text is also shown in its new place, so its words are counted together with their neighbours.
  const [allPairs, shownPairs] = [countsOf(pairsOf(all)), countsOf(pairsOf(shown))];
  return countsOf(pairsOf(found))
    .entries()
    .some(([pair, count]) => Math.min(count, allPairs.get(pair) ?? 0) > (shownPairs.get(pair) ?? 0));
}

/** Fewer words are missing from a good conversion too, such as those of date fields. A loss must reach both numbers of one row. */
const losses = [
  { words: 10, share: 0.1 },
  { words: 50, share: 0.01 },
];

/** The number of the body's words that the conversion lacks, or 0 if they are few. `omitted` were left out on purpose. */
export function lostWords({ body }: OriginalText, converted: string, omitted: number): number {
  const [words, found] = [wordsOf(shownText(body)), countsOf(wordsOf(converted))];
  const missing = countsOf(words)
    .entries()
    .reduce((sum, [word, count]) => sum + Math.max(0, count - (found.get(word) ?? 0)), 0);
  const lost = missing - omitted;
  return losses.some((loss) => lost >= loss.words && lost >= loss.share * words.length) ? lost : 0;
}
