// Handles text operators and positions their glyphs (ISO 32000-1, 9.3 and 9.4).
import type { Glyph } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import type { GraphicsState, TextState } from '../graphics/graphics-state.ts';
import { compose, identity, type Matrix, matrixOf } from '../matrix.ts';
import { inHiddenLayer, inMask, type PageState } from '../page/page-state.ts';
import { angles, sight } from '../thresholds.ts';
import type { FontFace } from './font-face.ts';
import type { Run } from './glyphs.ts';
import { addGlyph } from './printed-text.ts';
import { countGlyph } from './twin-glyphs.ts';

export type Arguments = readonly unknown[];
export type Operator = (page: PageState, args: Arguments) => void;

/** A numeric operand, or the fallback if it is malformed. */
export function numberAt(args: Arguments, index: number, otherwise = 0): number {
  const value = args[index];
  return typeof value === 'number' && Number.isFinite(value) ? value : otherwise;
}

export const textOperators: Readonly<Record<string, Operator>> = {
  beginText: ({ state: { text } }) => place(text, identity),
  setTextMatrix: ({ state: { text } }, args) => place(text, matrixOf(args[0]) ?? identity),
  moveText: ({ state: { text } }, args) => move(text, numberAt(args, 0), numberAt(args, 1)),
  setLeadingMoveText({ state: { text } }, args) {
    text.leading = numberAt(args, 1);
    move(text, numberAt(args, 0), numberAt(args, 1));
  },
  nextLine: ({ state: { text } }) => move(text, 0, text.leading),
  setLeading: ({ state: { text } }, args) => {
    text.leading = -numberAt(args, 0);
  },
  setCharSpacing: ({ state: { text } }, args) => {
    text.charSpacing = numberAt(args, 0);
  },
  setWordSpacing: ({ state: { text } }, args) => {
    text.wordSpacing = numberAt(args, 0);
  },
  setHScale: ({ state: { text } }, args) => {
    text.stretch = numberAt(args, 0, 100) / 100;
  },
  setTextRise: ({ state: { text } }, args) => {
    text.rise = numberAt(args, 0);
  },
  setTextRenderingMode: ({ state: { text } }, args) => {
    text.mode = numberAt(args, 0);
  },
  setFont: (page, args) => setFont(page, args),
  showText: (page, args) => showText(page, args[0]),
};

export function setFont({ state: { text }, fonts }: PageState, args: Arguments): void {
  text.face = fonts.get(String(args[0])) ?? null;
  text.size = numberAt(args, 1);
}

function place(text: TextState, matrix: Matrix): void {
  text.matrix = matrix;
  text.x = text.lineX = 0;
  text.y = text.lineY = 0;
}

function move(text: TextState, x: number, y: number): void {
  text.x = text.lineX += x;
  text.y = text.lineY += y;
}

function showText(page: PageState, glyphs: unknown): void {
  const { state } = page;
  const { text } = state;
  if (text.face === null || text.size === 0 || !Array.isArray(glyphs)) return;
  page.order += 1;
  const matrix = glyphMatrix(state);
  const run = inMask(page) ? null : runOf(page, state, text.face, matrix);
  if (text.face.vertical) showDown(page, run, text.face, matrix, glyphs);
  else showAcross(page, run, text.face, matrix, glyphs);
}

/** From the line's own coordinates (x along it, y up, in text space units) to display points. */
function glyphMatrix({ toDisplay, text }: GraphicsState): Matrix {
  const direction = text.size < 0 ? -1 : 1;
  const line: Matrix = [text.stretch * direction, 0, 0, direction, text.x, text.y + text.rise];
  return compose(toDisplay, compose(text.matrix, line));
}

function isGlyph(value: unknown): value is Glyph {
  return typeof value === 'object' && value !== null && 'unicode' in value;
}

/** Horizontal writing, as in pdf.js: glyph widths, spacing, and TJ adjustments in thousandths of the font size. */
function showAcross(
  page: PageState,
  run: Run | null,
  face: FontFace,
  matrix: Matrix,
  glyphs: readonly unknown[],
): void {
  const { text } = page.state;
  const size = Math.abs(text.size);
  const direction = text.size < 0 ? -1 : 1;
  const unit = size * face.unit[0];
  const [stretch, start] = alongAndStart(matrix, run);
  const hasActualText = page.marks.at(-1)?.actualText !== undefined;
  let x = 0;
  for (const glyph of glyphs) {
    if (typeof glyph === 'number') {
      x -= (glyph * size) / 1000;
      continue;
    }
    if (!isGlyph(glyph)) continue;
    const width = (glyph.width || 0) * unit;
    if (run !== null && !run.invisible) countGlyph(page.glyphs, face, glyph);
    if (run !== null) {
      const { text: letters, suspect } = face.textOf(glyph, run.invisible);
      const id = hasActualText ? `${face.id} ${glyph.originalCharCode}` : undefined;
      addGlyph(page.text, run, letters, start + x * stretch, start + (x + width) * stretch, suspect, id);
    }
    x += width + ((glyph.isSpace ? text.wordSpacing : 0) + text.charSpacing) * direction;
  }
  text.x += x * text.stretch * direction;
}

/** Display points per text space unit along the baseline, and where on the baseline the line starts. */
function alongAndStart([a, b, , , e, f]: Matrix, run: Run | null): readonly [number, number] {
  const [dx, dy] = run?.along ?? [1, 0];
  return [a * dx + b * dy, e * dx + f * dy];
}

/** Vertical writing: each glyph is below the previous one, on a baseline of its own. */
function showDown(page: PageState, run: Run | null, face: FontFace, matrix: Matrix, glyphs: readonly unknown[]): void {
  const { text } = page.state;
  const size = Math.abs(text.size);
  const direction = text.size < 0 ? -1 : 1;
  const unit = size * face.unit[0];
  let down = 0;
  for (const glyph of glyphs) {
    if (typeof glyph === 'number') {
      down += (glyph * size) / 1000;
      continue;
    }
    if (!isGlyph(glyph)) continue;
    const [advance = -1000, originX = glyph.width / 2, originY = 880] = glyph.vmetric ?? [];
    if (run !== null)
      addUpright(page, run, glyph, compose(matrix, [1, 0, 0, 1, -originX * unit, -down - originY * unit]), unit);
    down += -advance * unit - ((glyph.isSpace ? text.wordSpacing : 0) + text.charSpacing) * direction;
  }
  text.y -= down;
}

function addUpright(page: PageState, run: Run, glyph: Glyph, matrix: Matrix, unit: number): void {
  const here: Run = { ...run, across: acrossOf(matrix, run.along) };
  const [stretch, start] = alongAndStart(matrix, here);
  addGlyph(page.text, here, glyph.unicode, start, start + glyph.width * unit * stretch);
}

function acrossOf([, , , , e, f]: Matrix, [dx, dy]: readonly [number, number]): number {
  return f * dx - e * dy;
}

/** Sine of the largest angle that snaps to an axis. */
const onAxis = 0.002;

function directionOf([a, b, c, d]: Matrix): readonly [number, number] {
  const length = Math.hypot(a, b);
  if (length === 0) return c === 0 && d === 0 ? [1, 0] : snapped(-d / Math.hypot(c, d), c / Math.hypot(c, d));
  return snapped(a / length, b / length);
}

function snapped(dx: number, dy: number): readonly [number, number] {
  if (Math.abs(dy) < onAxis) return [Math.sign(dx), 0];
  if (Math.abs(dx) < onAxis) return [0, Math.sign(dy)];
  return [dx, dy];
}

function runOf(page: PageState, state: GraphicsState, face: FontFace, matrix: Matrix): Run {
  const along = directionOf(matrix);
  const [dx, dy] = along;
  const [, , c, d] = matrix;
  const em = Math.abs(d * dx - c * dy) * Math.abs(state.text.size) * face.em;
  return {
    font: face.name,
    bold: face.bold || isThickened(state, em),
    italic: face.italic || isSlanted(matrix, along),
    unmapped: face.unmapped,
    em,
    ascent: face.ascent * em,
    descent: face.descent * em,
    along,
    across: acrossOf(matrix, along),
    colour: strokesOnly(state.text.mode) ? state.stroke : state.fill,
    opacity: opacityOf(state),
    invisible: isInvisible(state) || inHiddenLayer(page),
    clip: state.clip,
    order: page.order,
    paragraph: page.marks.at(-1)?.paragraph,
  };
}

/** ISO 32000-1, table 106: fill, stroke, both, none; then the same again, added to the clipping path. */
const modes = { stroke: 1, both: 2, none: 3, count: 4 } as const;

function strokesOnly(mode: number): boolean {
  return mode % modes.count === modes.stroke;
}

function opacityOf({ text, groupAlpha, fillAlpha, strokeAlpha }: GraphicsState): number {
  return groupAlpha * (strokesOnly(text.mode) ? strokeAlpha : fillAlpha);
}

function isInvisible(state: GraphicsState): boolean {
  return state.text.mode % modes.count === modes.none || opacityOf(state) < sight.transparent;
}

/** Minimum stroke width, in ems, at which filled and stroked text of one colour looks bold. */
const thickened = 0.015;

function isThickened({ text, fill, stroke, lineWidth, toDisplay }: GraphicsState, em: number): boolean {
  if (text.mode % modes.count !== modes.both || fill !== stroke) return false;
  return lineWidth * Math.sqrt(Math.abs(toDisplay[0] * toDisplay[3] - toDisplay[1] * toDisplay[2])) >= thickened * em;
}

function isSlanted([, , c, d]: Matrix, [dx, dy]: readonly [number, number]): boolean {
  const up = Math.abs(d * dx - c * dy);
  const forward = c * dx + d * dy;
  return up > 0 && (Math.atan(forward / up) * 180) / Math.PI >= angles.slanted;
}
