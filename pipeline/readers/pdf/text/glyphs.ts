// Defines the glyphs of a page, and an index that finds them by position.
import type { SuspectGlyph } from '#schemas/pages.ts';
import type { Bounds } from '../matrix.ts';

/** Properties shared by the glyphs of one text-showing operator. */
export interface Run {
  readonly font: string;
  readonly bold: boolean;
  readonly italic: boolean;
  /** The font has no Unicode mapping, so the characters are guesses. */
  readonly unmapped: boolean;
  /** Height of the font as displayed, in points. */
  readonly em: number;
  readonly ascent: number;
  readonly descent: number;
  /** Unit vector along the baseline, in display space. */
  readonly along: readonly [number, number];
  /** Baseline offset perpendicular to that vector. */
  readonly across: number;
  /** Visible colour; null for a pattern. */
  readonly colour: string | null;
  /** 0..1. */
  readonly opacity: number;
  /** Invisible because of its rendering mode, layer or transparency. */
  readonly invisible: boolean;
  readonly clip: Bounds;
  readonly order: number;
  /** Its paragraph in a tagged PDF. */
  readonly paragraph?: number | undefined;
}

export type Suspect = Pick<SuspectGlyph, 'font' | 'code' | 'doubt'>;

/** `start` and `end` are points along the baseline of its run. */
export interface PrintedGlyph {
  text: string;
  readonly start: number;
  end: number;
  readonly em: number;
  /** A space was typed before it. */
  spaced: boolean;
  readonly run: Run;
  overprinted: boolean;
  /** Set if the glyph is no part of the word around it. */
  role: 'struck' | 'footnoteMark' | null;
  /** Set if `text` may not be what is printed. */
  readonly suspect?: Suspect | undefined;
  /** Its font and code, if it has an ActualText. */
  readonly id?: string | undefined;
}

/** The glyphs of one direction that start near `from`..`to`, on baselines near `across`. */
export type GlyphsNear = (along: Run['along'], across: number, from: number, to: number) => PrintedGlyph[];

/** Points. A search includes the neighbouring cells, which covers type of up to this size. */
const cellSize = 24;
/** The smallest legible print has fewer glyphs in a cell, and A0 is fewer cells long. Both bound the cost of a search. */
const maxPerCell = 128;
const maxCells = 150;

/** A spatial hash, built on first use. */
export function glyphIndex(glyphs: readonly PrintedGlyph[]): GlyphsNear {
  const cellOf = (points: number): number => Math.floor(points / cellSize);
  const keyOf = (row: number, column: number): number => row * 4096 + column;
  let cells: Map<number, PrintedGlyph[]> | undefined;
  return ([dx, dy], across, from, to) => {
    cells ??= Map.groupBy(glyphs, ({ run, start }) => keyOf(cellOf(run.across), cellOf(start)));
    const found: PrintedGlyph[] = [];
    const columns = Math.min(maxCells, cellOf(to) - cellOf(from) + 2);
    for (let row = -1; row <= 1; row += 1) {
      for (let column = -1; column < columns; column += 1)
        found.push(...(cells.get(keyOf(cellOf(across) + row, cellOf(from) + column))?.slice(0, maxPerCell) ?? []));
    }
    return found.filter(({ run }) => run.along[0] === dx && run.along[1] === dy);
  };
}

export function centreOf({ start, end }: PrintedGlyph): number {
  return (start + end) / 2;
}
