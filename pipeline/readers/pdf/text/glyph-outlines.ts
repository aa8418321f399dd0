// Tells from the embedded font file whether a glyph prints anything.
import type { Font, Glyph } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import { core } from '../patches/pdfjs.ts';

/** Numbers in the path of a triangle, the simplest shape that prints. */
const minPathLength = 9;
/** So many characters that share one glyph are no coincidence. */
const placeholderSample = 4;

/** The id in the embedded font; 0 if the font lacks the glyph. */
export function glyphId(font: Font, { fontChar, isInFont, originalCharCode }: Glyph): number {
  if (!font.data || !fontChar || !isInFont || (font.composite && originalCharCode === 0)) return 0;
  return core.lookupCmap(font.renderer.cmap, fontChar).glyphId;
}

/** Throws on a damaged font. */
export function hasOutline(font: Font, glyph: Glyph): boolean {
  const id = glyphId(font, glyph);
  return id > 0 && font.renderer.compileGlyph(font.renderer.glyphs[id], id).length >= minPathLength;
}

/**
 * Whether the font is embedded and has a shape of its own for each character. The fonts of OCR programs have none, or
 * as Tesseract's one for all, the space too.
 */
export function drawsCharacters(font: Font): boolean {
  if (!font.data || font.missingFile || font.isType3Font || /glyphless/iu.test(font.name ?? '')) return false;
  const characters: string[] = [];
  for (const [code, character] of font.toFontChar ?? []) {
    if (code > 0 && characters.push(String.fromCodePoint(character)) === placeholderSample) break;
  }
  if (characters.length < placeholderSample) return characters.length > 0;
  return new Set(characters.map((character) => core.lookupCmap(font.renderer.cmap, character).glyphId)).size > 1;
}
