// The font of invisible text: one box glyph stands for every character, and a ToUnicode map says which is meant.
import { addCompressed, type PdfObjects, utf16 } from './objects.ts';

/** In thousandths of the font size. */
export const glyph = { width: 500, ascent: 800, descent: -200 } as const;

export interface GlyphlessFont {
  readonly reference: string;
  /** A PDF string with one code for each code point. */
  encode(text: string): string;
  /** Writes the font. Call it once, after the last `encode`. */
  finish(): void;
}

const maxCode = 0xffff;
/** The most that one section of a CMap may hold. */
const maxMappings = 100;

export function startFont(pdf: PdfObjects): GlyphlessFont {
  const reference = pdf.reserve();
  const codes = new Map<string, string>([[' ', '0001']]);
  const codeOf = (character: string): string => {
    if (!codes.has(character) && codes.size < maxCode)
      codes.set(character, (codes.size + 1).toString(16).padStart(4, '0'));
    return codes.get(character) ?? '0001';
  };
  return {
    reference,
    encode: (text) => `<${Array.from(text, codeOf).join('')}>`,
    finish() {
      const { width, ascent, descent } = glyph;
      const program = trueType();
      const descriptor = pdf.add(
        `/Type /FontDescriptor /FontName /Glyphless /Flags 5 /FontBBox [0 ${descent} ${width} ${ascent}] /ItalicAngle 0 ` +
          `/Ascent ${ascent} /Descent ${descent} /CapHeight ${ascent} /StemV 80 ` +
          `/FontFile2 ${addCompressed(pdf, program, `/Length1 ${program.length}`)}`,
      );
      const glyphs = addCompressed(pdf, int16(0, ...Array.from(codes, () => 1)));
      const descendant = pdf.add(
        `/Type /Font /Subtype /CIDFontType2 /BaseFont /Glyphless /FontDescriptor ${descriptor} /DW ${width} ` +
          `/CIDSystemInfo << /Registry (Adobe) /Ordering (Identity) /Supplement 0 >> /CIDToGIDMap ${glyphs}`,
      );
      const font = `/Type /Font /Subtype /Type0 /BaseFont /Glyphless /Encoding /Identity-H /DescendantFonts [${descendant}]`;
      pdf.add(`${font} /ToUnicode ${addCompressed(pdf, toUnicode(codes))}`, undefined, reference);
    },
  };
}

function toUnicode(codes: ReadonlyMap<string, string>): string {
  const mappings = Array.from(codes, ([character, code]) => `<${code}> <${utf16(character)}>`);
  const sections = Map.groupBy(mappings, (_, index) => Math.floor(index / maxMappings)).values();
  return [
    '/CIDInit /ProcSet findresource begin 12 dict begin begincmap',
    '/CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def',
    '/CMapName /Adobe-Identity-UCS def /CMapType 2 def 1 begincodespacerange <0000> <ffff> endcodespacerange',
    ...sections.map((section) => `${section.length} beginbfchar\n${section.join('\n')}\nendbfchar`),
    'endcmap CMapName currentdict /CMap defineresource pop end end',
  ].join('\n');
}

const int16 = (...values: number[]): Buffer => Buffer.from(Uint16Array.from(values).buffer).swap16();
const int32 = (...values: number[]): Buffer => Buffer.from(Uint32Array.from(values).buffer).swap32();
const zeros = (count: number): number[] => Array.from({ length: count }, () => 0);

/** The tables that a CID font needs (ISO 32000-1, 9.9), as OpenType defines them. Each is a multiple of four bytes. */
function trueType(): Buffer {
  const { width, ascent, descent } = glyph;
  const [bounds, height] = [[0, descent, width, ascent], ascent - descent];
  const glyf = int16(1, ...bounds, 3, 0, 0x0101, 0x0101, 0, 0, width, 0, descent, height, 0, -height, 0);
  const tables = Object.entries({
    glyf,
    head: int16(1, 0, 1, 0, 0, 0, 0x5f0f, 0x3cf5, 3, 1000, ...zeros(8), ...bounds, 0, 8, 2, 1, 0, 0),
    hhea: int16(1, 0, ascent, descent, 0, width, 0, 0, width, 1, ...zeros(7), 2),
    hmtx: int16(width, 0, width, 0),
    loca: int32(0, 0, glyf.length),
    maxp: int16(1, 0, 2, 4, 1, 0, 0, 1, ...zeros(8)),
  });
  let offset = 12 + 16 * tables.length;
  const directory = tables.flatMap(([tag, data]) => {
    let checksum = 0;
    for (let at = 0; at < data.length; at += 4) checksum += data.readUInt32BE(at);
    offset += data.length;
    return [Buffer.from(tag), int32(checksum, offset - data.length, data.length)];
  });
  return Buffer.concat([int16(1, 0, tables.length, 64, 2, 32), ...directory, ...tables.map(([, data]) => data)]);
}
