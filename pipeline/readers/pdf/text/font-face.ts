// Extracts the name, weight, slant and vertical metrics of a pdf.js font.
import type { Dict, Font, Glyph, TranslatedFont } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import { readOr } from '../document/fallible.ts';
import { core } from '../patches/pdfjs.ts';
import { type FontTraits, traitsOfFile, traitsOfName } from './font-traits.ts';
import { type GlyphText, glyphTexts } from './glyph-text.ts';
import { symbolTable } from './symbol-fonts.ts';

export interface FontFace extends FontTraits {
  /** Tells the font from the others of its document. */
  readonly id: number;
  readonly name: string;
  readonly vertical: boolean;
  readonly textOf: (glyph: Glyph, isInvisible?: boolean) => GlyphText;
  /** The font has no Unicode mapping, so its characters are only glyph ids. */
  readonly unmapped: boolean;
  /** Scale from glyph space to text space: [horizontal, vertical], usually 0.001. */
  readonly unit: readonly [number, number];
  /** Text space units per em: 1, unless a Type 3 font counts otherwise. */
  readonly em: number;
  /** Ems above and (positive) below the baseline. */
  readonly ascent: number;
  readonly descent: number;
}

/** ISO 32000-1, table 123: bits of the font descriptor's Flags. */
const italicFlag = 1 << 6;
const forceBoldFlag = 1 << 18;
/** CSS weights: 600 is semi-bold. */
const boldWeight = 600;
/** Degrees; smaller angles are rounding error. */
const italicAngle = 4;

export function fontFace({ font, dict }: TranslatedFont, id: number): FontFace {
  const descriptor = readOr(() => descriptorOf(dict), null);
  const name = plainName(font.name ?? 'unknown');
  const named = traitsOfName(name);
  const filed = traitsOfFile(font.data);
  const entry = (key: string): number => numberIn(descriptor, key);
  const unmapped = isUnmapped(font, dict);
  const metrics = font.isType3Font ? drawnMetrics(font) : usualMetrics(font);
  const scale = Math.abs(metrics.unit[0]) / metrics.em;
  return {
    id,
    name,
    bold: named.bold || filed.bold || (entry('Flags') & forceBoldFlag) !== 0 || entry('FontWeight') >= boldWeight,
    italic:
      named.italic ||
      filed.italic ||
      (entry('Flags') & italicFlag) !== 0 ||
      Math.abs(entry('ItalicAngle')) >= italicAngle,
    vertical: font.vertical === true,
    textOf: glyphTexts({
      font,
      descriptor,
      id,
      symbols: symbolTable(name),
      unmapped,
      hasMap: dict?.has('ToUnicode') === true,
      scale,
    }),
    unmapped,
    ...metrics,
  };
}

/** Some producers write an identity mapping (`/ToUnicode /Identity-H`) instead of a real one. */
function isUnmapped({ composite, toUnicode }: Font, dict: Dict | null): boolean {
  if (composite !== true || !(toUnicode instanceof core.IdentityToUnicodeMap)) return false;
  return !(readOr(() => dict?.get('ToUnicode'), null) instanceof core.BaseStream);
}

/** `ABCDEF+Name` is a subset of the font `Name` (ISO 32000-1, 9.6.4). */
function plainName(name: string): string {
  return name.replace(/^[A-Z]{6}\+/, '').slice(0, longestName);
}

/** Real font names have under 64 characters; the limit bounds the output for hostile files. */
const longestName = 127;

function descriptorOf(dict: Dict | null): Dict | null {
  const own = dict?.get('FontDescriptor');
  if (own instanceof core.Dict) return own;
  const descendants = dict?.getArray('DescendantFonts');
  const [first] = Array.isArray(descendants) ? descendants : [];
  const inherited = first instanceof core.Dict ? first.get('FontDescriptor') : null;
  return inherited instanceof core.Dict ? inherited : null;
}

function numberIn(dict: Dict | null, key: string): number {
  const value = readOr(() => dict?.get(key), 0);
  return typeof value === 'number' && Number.isFinite(value) ? value : 0;
}

type Metrics = Pick<FontFace, 'unit' | 'em' | 'ascent' | 'descent'>;

/** Fallback for missing or implausible metrics, typical of Times, Helvetica and Calibri. */
const usual = { ascent: 0.8, descent: 0.2 };
const sane = { ascent: [0.5, 1.2], descent: [0.05, 0.5] } as const;

function usualMetrics(font: Font): Metrics {
  const [horizontal, vertical] = unitOf(font);
  const descent = typeof font.descent === 'number' ? Math.abs(font.descent) : null;
  return {
    unit: [horizontal, vertical],
    em: 1,
    ascent: within(font.ascent, sane.ascent) ?? usual.ascent,
    descent: within(descent, sane.descent) ?? usual.descent,
  };
}

function within(value: number | null | undefined, [min, max]: readonly [number, number]): number | null {
  return typeof value === 'number' && value >= min && value <= max ? value : null;
}

function unitOf(font: Font): readonly [number, number] {
  const [horizontal = 0.001, , , vertical = 0.001] = font.fontMatrix ?? [];
  return [horizontal || 0.001, vertical || 0.001];
}

/**
 * Type 3 fonts use arbitrary units, so the font size is meaningless. The em is estimated from the bounding
 * box, or else as twice the mean glyph width.
 */
function drawnMetrics(font: Font): Metrics {
  const unit = unitOf(font);
  const [, bottom = 0, , top = 0] = font.bbox ?? [];
  const boxed = (top - bottom) * Math.abs(unit[1]);
  const em = boxed > 0 ? boxed / (usual.ascent + usual.descent) : (meanWidth(font) * Math.abs(unit[0])) / letterWidth;
  return { unit, em: em > 0 ? em : 1, ...usual };
}

/** Mean glyph width of running text, in ems. */
const letterWidth = 0.5;

function meanWidth(font: Font): number {
  const widths = Object.values(Object(font.widths)).filter((width) => typeof width === 'number' && width > 0);
  return widths.reduce((sum: number, width) => sum + Number(width), 0) / Math.max(1, widths.length);
}
