// Describes a token by its letters and by how it is printed.

import type { Line } from '../../layout/model.ts';
import { withoutDiacritics } from '../../text/normalisation.ts';
import type { Token } from '../tokens.ts';

const gramLength = 4;
const maxGrams = 13;
const nearLines = 3;

/** Takes folded text. The parts of a word carry over to its inflections, its compounds and related languages. */
export function wordFeatures(word: string): string[] {
  const plain = withoutDiacritics(word).replaceAll('ø', 'o').replaceAll(/æ|aa/gu, 'a');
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
  const fills = lineFills(tokens);
  return tokens.map((token, i) => {
    const same = mentions.get(words[i]) ?? [];
    const isName = shapeAt[i]?.startsWith('A') && !lowercase.has(words[i] ?? '');
    const name = isName ? [`name=${same[0] === i},${Math.min(same.length, 3)}`] : [];
    const [above, below] = [tokens[i - 1]?.line, tokens[i + 1]?.line];
    return [
      `shape=${shapeAt[i]}`,
      ...printFeatures(token, tokens[i + 1]),
      ...name,
      ...(above && above !== token.line ? [`fillAbove=${fills.get(above)}`] : []),
      ...(below === token.line ? [] : [`fill=${fills.get(token.line)}`]),
    ];
  });
}

/** How far each line fills the width of those around it. Without punctuation, only a short line ends a matter. */
function lineFills(tokens: readonly Token[]): Map<Line, number> {
  const lines = [...new Set(tokens.map(({ line }) => line))];
  return new Map(
    lines.map((line, i) => {
      const widths = lines.slice(Math.max(0, i - nearLines), i + nearLines + 1).map(({ box }) => box[2]);
      const usual = widths.sort((a, b) => b - a)[Math.min(1, widths.length - 1)] || 1;
      return [line, Math.min(6, Math.round((6 * line.box[2]) / usual))];
    }),
  );
}

function printFeatures({ gap, style, line }: Token, next: Token | undefined): string[] {
  return [
    `gap=${gap}`,
    `next=${next?.gap ?? 'block'}`,
    ...(style?.bold ? ['bold'] : []),
    ...(style?.italic ? ['italic'] : []),
    ...(line.underlined ? ['underlined'] : []),
    // Each PDF page has its own styles, so the network has learned a new page as a new style.
    // The halves of a spread share theirs.
    ...(style && next?.style && (style !== next.style || line.page !== next.line.page) ? ['restyled'] : []),
  ];
}

/** In tenths. It is high where all nouns have a capital, as in German and old Danish, so a capital marks no name there. */
export function capitalShare(tokens: readonly Token[], text: string): number {
  const count = (letter: RegExp): number => tokens.filter(({ start }) => letter.test(text.charAt(start))).length;
  return Math.round((10 * count(/\p{Lu}/u)) / Math.max(1, count(/\p{L}/u)));
}

/** Buckets a count, with finer steps for small ones. */
export function magnitude(count: number): number {
  return Math.round(1.5 * Math.log2(1 + Math.max(0, count)));
}
