// Defines the PDF graphics state (ISO 32000-1, 8.4).

import { type Bounds, identity, type Matrix } from '../matrix.ts';
import type { FontFace } from '../text/font-face.ts';
import { black } from './colour.ts';

/** Saved by `q`, restored by `Q`. */
export interface GraphicsState {
  /** From the current user space to display points. */
  toDisplay: Matrix;
  /** Clipping bounds in display points. */
  clip: Bounds;
  /** `#rrggbb`, or null for a pattern. */
  fill: string | null;
  stroke: string | null;
  /** 0..1; `groupAlpha` is that of the enclosing groups. */
  fillAlpha: number;
  strokeAlpha: number;
  groupAlpha: number;
  /** `darken` (also `Multiply`, as highlights use) shows the backdrop through light colours; `other` through all. */
  blend: 'normal' | 'darken' | 'other';
  lineWidth: number;
  text: TextState;
}

/** ISO 32000-1, 9.3. The position on the line is kept apart from the text matrix, as pdf.js does. */
export interface TextState {
  face: FontFace | null;
  size: number;
  charSpacing: number;
  wordSpacing: number;
  /** 1 is normal. */
  stretch: number;
  leading: number;
  rise: number;
  mode: number;
  matrix: Matrix;
  x: number;
  y: number;
  lineX: number;
  lineY: number;
}

export function initialState(toDisplay: Matrix, clip: Bounds): GraphicsState {
  return {
    toDisplay,
    clip,
    fill: black,
    stroke: black,
    fillAlpha: 1,
    strokeAlpha: 1,
    groupAlpha: 1,
    blend: 'normal',
    lineWidth: 1,
    text: initialText(),
  };
}

function initialText(): TextState {
  return {
    face: null,
    size: 0,
    charSpacing: 0,
    wordSpacing: 0,
    stretch: 1,
    leading: 0,
    rise: 0,
    mode: 0,
    matrix: identity,
    x: 0,
    y: 0,
    lineX: 0,
    lineY: 0,
  };
}

export function copyOf(state: GraphicsState): GraphicsState {
  return { ...state, text: { ...state.text } };
}
