// Aligns two typesettings of a text word by word. Whole lines and long passages match first (Ratcliff/Obershelp),
// because a minimal diff would match the common words of a removed paragraph.

/** Comparisons for one document, which take a few seconds. What is left then counts as changed. */
const maxSteps = 50_000_000;

/** From and to in the old sequence, and in the new one. */
type Gap = readonly [number, number, number, number];

interface Budget {
  steps: number;
}

/** Given the words of each line, returns the old word for each new one that has it. */
export function align<Word extends { readonly text: string }>(
  old: readonly Word[][],
  now: readonly Word[][],
): Map<Word, Word> {
  const pairs = new Map<Word, Word>();
  const budget = { steps: maxSteps };
  const pair = (before: Word | undefined, word: Word | undefined): void =>
    void (before && word && pairs.set(word, before));
  const textsOf = (words: readonly Word[]): string[] => words.map(({ text }) => text);
  const keyOf = (line: readonly Word[]): string => textsOf(line).join(' ');
  const gaps = match(old.map(keyOf), now.map(keyOf), budget, (i, j) => {
    for (const [k, word] of (now[j] ?? []).entries()) pair(old[i]?.[k], word);
  });
  for (const [from, to, start, end] of gaps) {
    const [before, words] = [old.slice(from, to).flat(), now.slice(start, end).flat()];
    match(textsOf(before), textsOf(words), budget, (i, j) => pair(before[i], words[j]));
  }
  return pairs;
}

/** Returns the parts that have nothing in common. */
function match(
  old: readonly string[],
  now: readonly string[],
  budget: Budget,
  onPair: (i: number, j: number) => void,
): Gap[] {
  const places = Map.groupBy(old.keys(), (i) => old[i]);
  const longestIn = ([from, to, start, end]: Gap): { i: number; j: number; length: number } => {
    let best = { i: 0, j: 0, length: 0 };
    for (let j = start; j + best.length < end && budget.steps-- > 0; j++)
      for (const i of places.get(now[j]) ?? []) {
        let length = 0;
        const isStart = i === from || (i > from && (j === start || old[i - 1] !== now[j - 1]));
        while (isStart && i + length < to && j + length < end && old[i + length] === now[j + length]) length++;
        if (length > best.length) best = { i, j, length };
        budget.steps -= 1 + length;
        if (budget.steps < 0) break;
      }
    return best;
  };
  const open: Gap[] = [[0, old.length, 0, now.length]];
  const gaps: Gap[] = [];
  for (const gap of open) {
    const { i, j, length } = longestIn(gap);
    for (let k = 0; k < length; k++) onPair(i + k, j + k);
    if (length === 0) gaps.push(gap);
    else open.push([gap[0], i, gap[2], j], [i + length, gap[1], j + length, gap[3]]);
  }
  return gaps;
}
