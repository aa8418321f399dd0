// Guesses the characters of glyphs that have no Unicode mapping.
//
// pdf.js uses the glyph id as the code point, giving `Ɵ` (415) for the ligature `ti`.

/**
 * Glyph ids of the ligatures of Calibri, Word's default font, which producers most often leave unmapped. In
 * another font the guess is checked by OCR.
 */
const calibri = new Map([
  [0x142, 'fj'],
  [0x14c, 'ft'],
  [0x19f, 'ti'],
  [0x1a9, 'tt'],
]);

const unknown = '\ufffd';
/** Lower glyph ids are spaces and punctuation; as code points they are invisible control characters. */
const firstVisible = 0x20;

/** The text to use for an unmapped glyph. */
export function textOfUnmapped(code: number): string {
  return calibri.get(code) ?? (code < firstVisible ? String.fromCharCode(code) : unknown);
}
