// Gives the text of each glyph of a font, once: from the Unicode map or, where that is broken, from the font itself.
//
//     printed   Martin     U+FFFD  Mar�n     no entry  MarQn     first letter  Martn     blank  Mar n
//
// A glyph that neither explains is marked as suspect, and `pipeline/readers/ocr/glyphs` reads a few of its words by OCR.
import type { Dict, Font, Glyph } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import { readOr } from '../document/fallible.ts';
import { core } from '../patches/pdfjs.ts';
import { isControl, isSpace } from './characters.ts';
import { type FontTables, fontTables } from './font-tables.ts';
import { drawsCharacters, glyphId, hasOutline } from './glyph-outlines.ts';
import type { Suspect } from './glyphs.ts';
import { isReadable, ligatures, strayLetters, textOfName, unshifted } from './ligatures.ts';
import { type SymbolTable, symbolText } from './symbol-fonts.ts';
import { texEncoding } from './tex-encoding.ts';
import { textOfUnmapped } from './unmapped-glyphs.ts';

export interface GlyphText {
  readonly text: string;
  readonly suspect?: Suspect;
  /** What the Unicode map says, if `text` rests on the glyph's shape. Invisible text has no shapes to go by. */
  readonly mapped?: string;
}

export interface FontSource {
  readonly font: Font;
  readonly descriptor: Dict | null;
  /** Tells the font from the others of its document. */
  readonly id: number;
  readonly symbols: SymbolTable | null;
  /** No glyph has a mapping, so its words need OCR. */
  readonly unmapped: boolean;
  /** It has a Unicode map, and not only the names of its glyphs. */
  readonly hasMap: boolean;
  /** Ems per unit of glyph width. */
  readonly scale: number;
}

/** Ems. Ligatures are wider; spaces and single narrow letters are narrower, except in monospaced fonts. */
const minLigatureWidth = 0.42;
/** Ems. The widest `f`, `i`, `l` or `t` of a proportional font; bold Verdana's and DejaVu's have up to 0.48. */
const maxNarrowLetter = 0.52;
/** A ligature is at least this many times as wide as its first letter. */
const ligatureToLetter = 1.4;

/** Ems. Spaces of proportional fonts are narrower than the first, those of monospaced ones than the second. */
const maxSpace = { proportional: 0.36, monospaced: 0.62 };

export function glyphTexts(source: FontSource): (glyph: Glyph, isInvisible?: boolean) => GlyphText {
  const known = new Map<Glyph, GlyphText>();
  const lookUp = ownTexts(source);
  return (glyph, isInvisible) => {
    let found = known.get(glyph);
    if (found === undefined) {
      found = glyphText(glyph, source, lookUp);
      known.set(glyph, found);
    }
    return isInvisible && found.mapped !== undefined ? { text: found.mapped } : found;
  };
}

function glyphText(glyph: Glyph, source: FontSource, lookUp: (glyph: Glyph) => string | null): GlyphText {
  const { unicode, originalCharCode: code } = glyph;
  const { font, symbols, id } = source;
  const symbol = symbolText(unicode, symbols);
  if (symbol !== undefined) return { text: symbol };
  if (code === undefined) return { text: unicode };
  const isMapped = font.toUnicode?.has(code) ?? true;
  const text = font.composite && !isMapped ? textOfUnmapped(code) : unshifted(unicode);
  if (symbols !== null) return { text };
  if (readOr(() => isEmpty(glyph, text, isMapped, source), false)) return { text: ' ', mapped: text };
  // Taken for characters, the ids of digits and punctuation are control characters.
  if (source.unmapped) {
    const isLost = (isControl(text) || isSpace(text)) && readOr(() => hasOutline(font, glyph), false);
    return isLost ? { text: '\ufffd', mapped: text } : { text };
  }
  const doubt = doubtOf(glyph, text, isMapped, source);
  if (doubt === null) return { text };
  const own = lookUp(glyph);
  if (own !== null && (doubt === 'unknown' || doubt === 'blank' || ligatures.includes(own))) return { text: own };
  // Stray letters are told from real ones by their words, once the whole document is read.
  if (doubt === 'stray' || isPlainGuess(text, isMapped, font)) return { text };
  const suspect = { font: id, code, doubt };
  return doubt === 'blank' ? { text: '\ufffd', suspect, mapped: text } : { text, suspect };
}

/** Whether a glyph is a space although its text is not. macOS gives the space the text of its code, mostly `!`. */
function isEmpty(
  glyph: Glyph,
  text: string,
  isMapped: boolean,
  { font, descriptor, scale, hasMap }: FontSource,
): boolean {
  // pdf.js substitutes its own fonts for those that are not embedded.
  if (!['FontFile', 'FontFile2', 'FontFile3'].some((key) => descriptor?.has(key))) return false;
  const width = glyph.width * scale;
  if (isSpace(text) || width <= 0 || width > maxSpace.monospaced || /^\p{Cf}$/u.test(text)) return false;
  if (isMapped && !mayBeSpace(glyph, text, width, hasMap)) return false;
  // Reading outlines is slow, so a font that has the glyph is asked only if there is a reason.
  if (glyph.isInFont && ((isMapped && text !== '!') || !font.data || hasOutline(font, glyph))) return false;
  return drawsCharacters(font);
}

/** A character that a subset lacks, as after an edit, is still what the author typed. */
function mayBeSpace({ originalCharCode }: Glyph, text: string, width: number, hasMap: boolean): boolean {
  if (/^[!\ufffd\p{Co}\p{Cc}]$/u.test(text)) return true;
  if (!hasMap || !/^[!-~]$/u.test(text)) return false;
  if (!/[\p{L}\d]/u.test(text)) return true;
  return text.charCodeAt(0) === originalCharCode && width <= maxSpace.proportional && !/[fijlrtIJ1]/u.test(text);
}

function doubtOf(glyph: Glyph, text: string, isMapped: boolean, source: FontSource): Suspect['doubt'] | 'stray' | null {
  const { font, scale } = source;
  const isWide = glyph.width * scale >= minLigatureWidth;
  if (isSpace(text) || isControl(text) || /^\p{Cf}$/u.test(text)) {
    const mayPrint = isWide || (isControl(text) && !isSpace(text) && glyph.width > 0);
    const prints = (): boolean =>
      font.isType3Font ? !isMapped && text !== ' ' : hasOutline(font, glyph) && drawsCharacters(font);
    return mayPrint && text !== '\u00ad' && readOr(prints, false) ? 'blank' : null;
  }
  if (!isMapped || /[\ufffd\p{Co}]/u.test(text)) return 'unknown';
  if (strayLetters.test(text)) return 'stray';
  return isWide && /^[ftil]$/u.test(text) && isTooWide(glyph, source) ? 'twin' : null;
}

/** True where the text of an unmapped glyph is as good as known: Calibri's own ids, or a font that maps by code alone. */
function isPlainGuess(
  text: string,
  isMapped: boolean,
  { name = '', composite, toUnicode, isType3Font }: Font,
): boolean {
  if (isMapped) return false;
  if (composite) return /calibri/iu.test(name) && ligatures.includes(text);
  return (isType3Font === true || toUnicode?.size === 0) && isReadable(text);
}

/** True if the font has a much narrower glyph for the same letter or, when the glyph is very wide, for any letter. */
function isTooWide({ unicode, width }: Glyph, { font, scale }: FontSource): boolean {
  const isVeryWide = !font.isType3Font && width * scale > maxNarrowLetter;
  let found = false;
  font.toUnicode?.forEach((code, codePoint) => {
    const isComparable = codePoint === unicode.charCodeAt(0) || (isVeryWide && codePoint >= 0x20 && codePoint <= 0x7a);
    const other = isComparable ? Number(Object(font.widths)[code]) : 0;
    found ||= other > 0 && other * ligatureToLetter <= width;
  });
  return found;
}

const spell = (name: string): string | null => textOfName(name, (part) => core.getGlyphsUnicode()[part]);

/** What the font says of a glyph: by its name in the PDF, by TeX's encoding, or in the tables of its file. */
function ownTexts({ font, descriptor }: FontSource): (glyph: Glyph) => string | null {
  let tables: FontTables | null | undefined;
  return (glyph) => {
    const code = glyph.originalCharCode ?? 0;
    const name = font.differences?.get(code);
    const named = name === undefined ? null : spell(name);
    if (named !== null) return named;
    if (font.isType3Font) return (font.differences && texEncoding(font.differences)?.get(code)) ?? null;
    if (tables === undefined) tables = readOr(() => tablesOf(descriptor), null);
    const id = tables === null ? 0 : readOr(() => glyphId(font, glyph), 0);
    const text = id === 0 ? null : readOr(() => tables?.(id) ?? null, null);
    // A subset's own map often gives each glyph its code again.
    return text === String.fromCharCode(code) ? null : (text?.normalize('NFKC') ?? null);
  };
}

/** From the file as embedded, since pdf.js drops these tables when it repairs a font. */
function tablesOf(descriptor: Dict | null): FontTables | null {
  const stream = descriptor?.get('FontFile2', 'FontFile3');
  if (!(stream instanceof core.BaseStream)) return null;
  stream.reset();
  return fontTables(stream.getBytes(), spell);
}
