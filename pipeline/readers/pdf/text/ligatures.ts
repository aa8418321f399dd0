// Lists the ligatures of Latin fonts, and spells glyph names.

/** What text fonts join: the f and t ligatures of Calibri, Carlito and Lato, and those of book faces. */
export const ligatures: readonly string[] =
  'ff fi fl ffi ffl fb fh fj fk ft ffb ffh ffj ffk fft fti ti tt tf tti ttf tfi tfl ct st Th'.split(' ');

/** Letters that a wrong map gives for Calibri's ligatures, whose glyph ids it takes for code points. */
export const strayLetters = /^[\u0129\u012b-\u012f\u0138\u0142\u0147\u0148\u014c-\u014f\u0180-\u01cc]$/u;

/** Ghostscript 10.0 writes a ligature as two high bytes: its first letter, and the sum of the others. `tf` is `琀昀`. */
const shiftedLigatures = new Map(
  ligatures
    .map((ligature) => {
      const [first = 0, ...others] = [...ligature].map((letter) => letter.charCodeAt(0) << 8);
      const second = others.reduce((sum, code) => sum + code, 0);
      // pdf.js takes a lone surrogate for the first half of a pair.
      const isSurrogate = (second & 0xf800) === 0xd800;
      return [String.fromCodePoint(first, isSurrogate ? ((second & 0x3ff) << 10) + 0x10000 : second), ligature];
    })
    .reverse() as [string, string][],
);

/** The ligature that a damaged Unicode map means, or else its text as it is. */
export function unshifted(text: string): string {
  return shiftedLigatures.get(text) ?? text;
}

/**
 * `t_i`, `t_i.liga`, `uni00740069` and `ti` give `ti` (Adobe Glyph List Specification); null for a name such as
 * `g415`. `unicodeOf` looks up one component.
 */
export function textOfName(name: string, unicodeOf: (name: string) => number | undefined): string | null {
  const [stem = ''] = name.split('.');
  if (ligatures.includes(stem)) return stem;
  const parts = stem.split('_').map((part) => {
    const units = /^uni((?:[\dA-F]{4}){1,4})$/u.exec(part)?.[1]?.match(/.{4}/gu);
    const codes = units?.map((unit) => Number.parseInt(unit, 16)) ?? [unicodeOf(part) ?? 0];
    return String.fromCharCode(...codes);
  });
  return isReadable(parts.join('')) ? parts.join('').replace(/[\ufb00-\ufb06]/gu, (c) => c.normalize('NFKC')) : null;
}

/** Neither blank, control, private use nor U+FFFD, and no longer than a ligature. */
export function isReadable(text: string): boolean {
  return /^[^\p{C}\p{Z}\ufffd]{1,4}$/u.test(text);
}
