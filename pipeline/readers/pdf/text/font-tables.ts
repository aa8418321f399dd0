// Looks up the text of a glyph in the embedded font file: its `cmap`, `post` and `GSUB` tables.
import { createRequire } from 'node:module';
import { isReadable } from './ligatures.ts';

/** The part of fontkit's font that is used. A table that the file lacks is undefined. */
interface FontFile {
  readonly cmap?: { readonly tables: readonly { readonly platformID: number; readonly encodingID: number }[] };
  readonly GSUB?: { readonly lookupList: List<Lookup> };
  readonly post?: { readonly version: number };
  readonly characterSet: readonly number[];
  glyphForCodePoint(code: number): { readonly id: number };
  getGlyph(id: number): { readonly name?: string | null } | null;
}

interface List<Item> {
  toArray(): Item[];
}

interface Lookup {
  readonly lookupType: number;
  readonly subTables: readonly Substitution[];
}

interface Substitution {
  readonly lookupType?: number;
  readonly extension?: Substitution;
  readonly coverage?: {
    readonly glyphs?: readonly number[];
    readonly rangeRecords?: readonly { start: number; end: number; startCoverageIndex: number }[];
  };
  readonly ligatureSets?: List<readonly { readonly glyph: number; readonly components: readonly number[] }[]>;
}

/** The text of a glyph id; null if the tables do not have it. Throws on a damaged table. */
export type FontTables = (id: number) => string | null;

/** `spell` reads a glyph name. fontkit is loaded on first use, because only broken fonts need it. */
export function fontTables(bytes: Uint8Array, spell: (name: string) => string | null): FontTables {
  const fontkit: { create(bytes: Uint8Array): FontFile } = createRequire(import.meta.url)('fontkit');
  const file = fontkit.create(bytes);
  const components = ligatureComponents(file);
  // The other kinds of `cmap` only repeat the PDF's own codes.
  const hasUnicode = file.cmap?.tables.some(
    ({ platformID, encodingID }) => platformID === 0 || (platformID === 3 && (encodingID === 1 || encodingID === 10)),
  );
  const readable = hasUnicode ? file.characterSet.map((code) => String.fromCodePoint(code)).filter(isReadable) : [];
  const characters = Map.groupBy(readable, (text) => file.glyphForCodePoint(text.codePointAt(0) ?? 0).id);
  const textOf = (id: number, depth: number): string | null => {
    const parts = depth < maxDepth ? components.get(id)?.map((part) => textOf(part, depth + 1)) : undefined;
    if (parts !== undefined && !parts.includes(null)) return parts.join('');
    const name = file.post?.version === 2 ? file.getGlyph(id)?.name : null;
    return (name && spell(name)) || characters.get(id)?.[0] || null;
  };
  return (id) => textOf(id, 0);
}

/** `ffi` may be made of `ff` and `i`. The limit also ends a cycle. */
const maxDepth = 2;
/** Letters in the longest Latin ligature. */
const maxComponents = 3;

/** Maps each ligature glyph to the glyphs that it replaces (OpenType GSUB, lookup type 4). */
function ligatureComponents({ GSUB }: FontFile): ReadonlyMap<number, readonly number[]> {
  const found = new Map<number, readonly number[]>();
  for (const table of GSUB?.lookupList.toArray().flatMap(({ subTables }) => subTables) ?? []) {
    const { coverage, ligatureSets } = table.extension ?? table;
    for (const [index, set] of ligatureSets?.toArray().entries() ?? []) {
      const range = coverage?.rangeRecords?.findLast(({ startCoverageIndex }) => startCoverageIndex <= index);
      const first = range ? range.start + index - range.startCoverageIndex : coverage?.glyphs?.[index];
      for (const { glyph, components } of set) {
        if (first !== undefined && components.length < maxComponents && !found.has(glyph))
          found.set(glyph, [first, ...components]);
      }
    }
  }
  return found;
}
