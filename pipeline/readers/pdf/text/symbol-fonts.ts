// Maps the bullets and check marks of symbol fonts to Unicode.
//
// Such fonts report a character code, as Latin-1 or at U+F000 plus the code: Wingdings' square bullet reads as `§`.

/** From the Latin-1 reading of a code to its meaning. */
export type SymbolTable = ReadonlyMap<string, string>;

function tableOf(codes: Readonly<Record<string, string>>): SymbolTable {
  return new Map(Object.entries(codes).flatMap(([symbol, all]) => [...all].map((code) => [code, symbol] as const)));
}

const wingdings = tableOf({
  '•': '§ØlmnstuvwFÄàèð¡¢¤ª«²·\u009e\u009fŸ',
  '✓': 'ü',
  '✗': 'û',
  '☑': 'þ',
  '☒': 'ýx',
  '☐': '¨opqr',
});
const symbol = tableOf({ '•': '·¨§àÞ®♦♣◊', '-': '-¾' });
const dingbats = tableOf({ '•': 'lmnstuvwFHÔÙâãä', '✓': '34', '✗': '5678', '☐': 'opqr' });
/** The codes of Word's default bullets, which are recognisable when the font has lost its name. */
const unnamed = tableOf({ '•': '·§Øv', '✓': 'ü' });
/** Bullets that have their own code point. */
const ornaments = new Set('➢➣➤❖◆◇►▶▸➔✦⚫⬧⮚∙⦁⁃');

/** The table for a font name; null for a text font. */
export function symbolTable(font: string): SymbolTable | null {
  if (/^wingdings(?![ -]?[23])/iu.test(font)) return wingdings;
  if (/zapf ?dingbats/iu.test(font)) return dingbats;
  return /^symbol(?:mt)?(?![a-z])/iu.test(font) ? symbol : null;
}

/** The text of a glyph if it is a known symbol. */
export function symbolText(unicode: string, table: SymbolTable | null): string | undefined {
  const code = unicode.charCodeAt(0);
  if (code >> 8 === 0xf0) return (table ?? unnamed).get(String.fromCharCode(code & 0xff));
  return code > 0x2000 && ornaments.has(unicode) ? '•' : table?.get(unicode);
}

export function isBullet(text: string): boolean {
  return text.length === 1 && '•●▪■◦'.includes(text);
}
