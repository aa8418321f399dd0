// Describes a token by its letters and by how it is printed.

import { withoutDiacritics } from '../../../text/normalisation.ts';
import type { Token } from '../tokens.ts';

const gramLength = 4;
const maxGrams = 13;

/** Takes folded text. The parts of a word carry over to its inflections, its compounds and related languages. */
export function wordFeatures(word: string): string[] {
  const plain = withoutDiacritics(word).replaceAll('ø', 'o').replaceAll('æ', 'a');
  const marked = `<${plain}>`;
  const grams = Array.from({ length: Math.min(maxGrams, marked.length - gramLength + 1) }, (_, i) =>
    marked.slice(i, i + gramLength),
  );
  const prefix = plain.length > gramLength ? [`prefix=${plain.slice(0, 5)}`] : [];
  return [`word=${word}`, ...prefix, ...grams.map((gram) => `gram=${gram}`)];
}

/** Numbers above 2 differ only in their length. */
export function wordKey(folded: string): string {
  return /^\d/u.test(folded) && !/^[012]$/u.test(folded) ? '9'.repeat(Math.min(5, folded.length)) : folded;
}

/** `Aaa` for "Holm", `§00.` for "§12.". */
export function shapeOf(text: string): string {
  return text
    .replaceAll(/[\p{Ll}\p{Lo}\p{M}]/gu, 'a')
    .replaceAll(/\p{Lu}/gu, 'A')
    .replaceAll(/\p{N}/gu, '0')
    .replaceAll(/(.)\1{2,80}/gu, '$1$1');
}

/** A capitalised word that is never printed in lowercase is probably a name, and its first mention counts most. */
export function tokenFeatures(tokens: readonly Token[], words: readonly string[], text: string): string[][] {
  const shapes = new Map<string, string>();
  const mentions = Map.groupBy(words.keys(), (i) => words[i]);
  const shapeAt = tokens.map(({ start, end }) => {
    const printed = text.slice(start, end);
    return shapes.get(printed) ?? shapes.set(printed, shapeOf(printed)).get(printed) ?? '';
  });
  const lowercase = new Set(words.filter((_, i) => shapeAt[i]?.startsWith('a')));
  return tokens.map((token, i) => {
    const same = mentions.get(words[i]) ?? [];
    const isName = shapeAt[i]?.startsWith('A') && !lowercase.has(words[i] ?? '');
    const name = isName ? [`name=${same[0] === i},${Math.min(same.length, 3)}`] : [];
    return [`shape=${shapeAt[i]}`, ...printFeatures(token, tokens[i + 1]), ...name];
  });
}

function printFeatures({ gap, style, line }: Token, next: Token | undefined): string[] {
  return [
    `gap=${gap}`,
    `next=${next?.gap ?? 'block'}`,
    ...(style?.bold ? ['bold'] : []),
    ...(style?.italic ? ['italic'] : []),
    ...(line.underlined ? ['underlined'] : []),
    ...(style && next?.style && style !== next.style ? ['restyled'] : []),
  ];
}

/** Buckets a count, with finer steps for small ones. */
export function magnitude(count: number): number {
  return Math.round(1.5 * Math.log2(1 + Math.max(0, count)));
}
