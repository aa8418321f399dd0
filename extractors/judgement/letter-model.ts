// A word into how likely its letters follow each other in a language: bits a letter, few for a word of the language.

/** How often three letters follow each other, as it stands in a `letters.json`. */
export interface LetterTable {
  /** The letters that are told apart, the commonest first; every other letter is taken for `otherLetter`. */
  readonly alphabet: string;
  /** One character a row of three signs, in the order of `signsOf`: the bits of the third after the first two. */
  readonly bits: string;
  /** Bits a letter that so many of a hundred words of the language stay below. */
  readonly below: { readonly 50: number; readonly 95: number; readonly 99: number };
}

/** Bits are kept in quarters, as characters from `!` on: quotes and backslashes, which JSON doubles, are few. */
const packing = { first: 0x23, perBit: 4, most: 80, escape: 0x5c } as const;

/** The edge of a word, and any letter that the alphabet does not hold. */
export const edge = ' ';
export const otherLetter = '?';

/** All signs of a table, in their order. */
export function signsOf(alphabet: string): readonly string[] {
  return [edge, otherLetter, ...alphabet];
}

export interface LetterModel {
  /** As in the table. */
  readonly below: LetterTable['below'];
  /** Bits a letter, the end of the word counted as one; the word is in lower case and not empty. */
  bitsOf(word: string): number;
}

/** Given a table of letters, the model. */
export function letterModel({ alphabet, bits, below }: LetterTable): LetterModel {
  const signs = signsOf(alphabet);
  const other = signs.indexOf(otherLetter);
  const places = new Uint8Array(Math.max(...signs.map((sign) => sign.codePointAt(0) ?? 0)) + 1).fill(other);
  for (const [place, sign] of signs.entries()) places[sign.codePointAt(0) ?? 0] = place;
  const costAt = (before: number, last: number, place: number): number =>
    unpackedBits(bits.charCodeAt((before * signs.length + last) * signs.length + place));
  return {
    below,
    bitsOf(word) {
      let before = 0;
      let last = 0;
      let sum = 0;
      let letters = 1;
      for (let at = 0; at < word.length; at++) {
        const code = word.codePointAt(at) ?? 0;
        if (code > 0xffff) at++;
        const place = places[code] ?? other;
        sum += costAt(before, last, place);
        before = last;
        last = place;
        letters += 1;
      }
      sum += costAt(before, last, 0);
      return sum / letters;
    },
  };
}

/** The backslash is left out, so that every sign stands for itself in JSON. */
export function packedBits(bits: number): string {
  const code = packing.first + Math.min(packing.most, Math.round(bits * packing.perBit));
  return String.fromCharCode(code < packing.escape ? code : code + 1);
}

function unpackedBits(code: number): number {
  return (code - packing.first - (code > packing.escape ? 1 : 0)) / packing.perBit;
}
