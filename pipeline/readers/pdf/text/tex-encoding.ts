// Decodes TeX's bitmap fonts, whose glyphs are named only by their code: `a255` is `ß`, not Latin-1's `ÿ`.

/** Where TeX's T1 (Cork) encoding differs from Latin-1, as runs that start at a code. */
const runs: readonly (readonly [first: number, texts: string])[] = [
  [13, '‚ ‹ › “ ” „ « » – —'],
  [25, 'ı ȷ ff fi fl ffi ffl'],
  [127, '- Ă Ą Ć Č Ď Ě Ę Ğ Ĺ Ľ Ł Ń Ň Ŋ Ő Ŕ Ř Ś Š Ş Ť Ţ Ű Ů Ÿ Ź Ž Ż IJ İ đ §'],
  [160, 'ă ą ć č ď ě ę ğ ĺ ľ ł ń ň ŋ ő ŕ ř ś š ş ť ţ ű ů ÿ ź ž ż ij ¡ ¿ £'],
  [215, 'Œ'],
  [223, 'SS'],
  [247, 'œ'],
  [255, 'ß'],
];

const cork: ReadonlyMap<number, string> = new Map(
  runs.flatMap(([first, texts]) => texts.split(' ').map((text, index) => [first + index, text] as const)),
);

/** A text font shows several lowercase letters; TeX's symbol fonts, which use the same names, show few of these codes. */
const minLetters = 5;

/**
 * The T1 table if the glyph names of a Type 3 font show that encoding; otherwise null. The older OT1 ends at code 127
 * and has other glyphs at the low codes, so only an accented letter proves T1.
 */
export function texEncoding(names: ReadonlyMap<number, string>): ReadonlyMap<number, string> | null {
  const codes = [...names].filter(([, name]) => name !== '.notdef');
  if (!codes.every(([code, name]) => name === `a${code}`)) return null;
  const letters = codes.filter(([code]) => code >= 0x61 && code <= 0x7a);
  return letters.length >= minLetters && codes.some(([code]) => code >= 0xc0) ? cork : null;
}
