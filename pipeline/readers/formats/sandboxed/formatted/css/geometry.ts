// Estimates without a layout whether a box is moved off the screen, shrunk, clipped or laid over other text.
import type { Style } from './cascade.ts';
import { sides } from './properties.ts';
import { callOf, factorOf, partsOf, pixels, screen } from './values.ts';

type Values = Style['values'];

/** In pixels. Layouts move boxes by less than `near`, and no text returns from beyond `far`. */
const distance = { near: 60, far: 900 } as const;
/** In font sizes: the width of a character with its share of the spaces, a line, and a box too thin to show one. */
const em = { character: 0.6, line: 1.2, sliver: 0.35 } as const;

export const isOutOfFlow = ({ position }: Values): boolean => position === 'absolute' || position === 'fixed';
export const isPositioned = ({ position = 'static' }: Values): boolean => position !== 'static';

function transformsOf(values: Values): [string, string[]][] {
  const single = ['translate', 'scale', 'rotate'].flatMap((name) => (values[name] ? `${name}(${values[name]})` : []));
  return [...single, ...partsOf(values.transform)].filter((part) => !part.includes('none')).map(callOf);
}

export const isRotated = (values: Values): boolean =>
  transformsOf(values).some(([name, [angle = '']]) => name === 'rotate' && Number.parseFloat(angle) % 90 !== 0);

/** The factor by which text is drawn smaller, or NaN if it is turned in space. */
export function scaleOf(values: Values): number {
  const factors = transformsOf(values).map(([name, parts]) => {
    const [a = 1, b = a, c = 0, d = 1] = parts.map((part) => Math.abs(factorOf(part)));
    if (name.startsWith('scale')) return Math.min(a, b);
    if (name === 'matrix') return Math.min(Math.hypot(a, b), Math.hypot(c, d));
    const isTurned = /^(?:rotate[xy3]|matrix3d)/.test(name) || (name === 'rotate' && parts.length > 1);
    return isTurned && parts.some((part) => Number.parseFloat(part)) ? Number.NaN : 1;
  });
  return factors.reduce((product, factor) => product * factor, factorOf(values.zoom) || 1);
}

/** How far the content of the box lies to the right of its place, and below it. */
export function shiftOf(values: Values, font: number): [x: number, y: number] {
  const along = (start: string, end: string, whole: number, axis: 0 | 1): number => {
    const size = (value?: string): number => pixels(value, font, whole) || 0;
    const moves = transformsOf(values).map(([name, parts]) => {
      if (/^translate(?:3d)?$/.test(name)) return size(parts[axis]);
      return size(name === 'matrix' ? parts[4 + axis] : name === `translate${'xy'[axis]}` ? parts[0] : '0');
    });
    const fromEnd =
      isOutOfFlow(values) && size(values[end]) ? whole - size(values[end]) - distance.near * 2 : -size(values[end]);
    const offset = isPositioned(values) ? size(values[start]) || fromEnd : 0;
    // Columns are floated into place with a margin of -100%.
    const isColumn = values.float && values[`margin-${start}`]?.endsWith('%');
    const padding = pixels(values[`padding-${start}`], font, 0) || 0;
    return moves.reduce((sum, move) => sum + move, offset + padding + (isColumn ? 0 : size(values[`margin-${start}`])));
  };
  return [along('left', 'right', screen.width, 0), along('top', 'bottom', screen.height, 1)];
}

/** `x` includes the shifts of the boxes around it. A reader can scroll down to anything that is not fixed. */
export function placeOf(values: Values, font: number, x: number, y: number): 'off-page' | 'unknown' | null {
  const indent = pixels(values['text-indent'], font, screen.width) || 0;
  const [start, isBelow] = [x + indent, values.position === 'fixed' && y >= screen.height];
  if (Math.min(start, y) <= -distance.far || start >= screen.width || isBelow) return 'off-page';
  // Hanging indents are made up for by the indents of lists.
  return Math.min(x, y, start / 3) < -distance.near ? 'unknown' : null;
}

/** How many characters fit into a box that cuts off the rest. 1 if its shape is unknown. */
export function capacityOf(values: Values, font: number, isBox: boolean): number {
  const shape = shapeOf(values, font);
  if (shape !== null || !isBox) return shape ?? Number.POSITIVE_INFINITY;
  const sizeOf = (name: string): number => {
    const sizes = [name, `max-${name}`].map((key) => pixels(values[key], font, Number.NaN)).filter((size) => size >= 0);
    return Math.max(Math.min(...sizes), pixels(values[`min-${name}`], font, screen.height) || 0) / font;
  };
  const [width, height] = [
    sizeOf('width'),
    /size|strict/.test(values.contain ?? '') && !values.height ? 0 : sizeOf('height'),
  ];
  const overflow = ['x', 'y'].map((axis) =>
    /paint|strict|content/.test(values.contain ?? '') ? 'clip' : (values[`overflow-${axis}`] ?? 'visible'),
  );
  if (overflow.some((each) => each !== 'visible') && Math.min(width, height) < em.sliver) return 0;
  const [cutsSide, cutsEnd] = overflow.map((each) => each === 'hidden' || each === 'clip');
  const perLine = Math.min(width, screen.width / font) / em.character;
  if (cutsSide && (values['white-space'] === 'nowrap' || width < 3)) return perLine;
  const lines = Number(values['line-clamp']) || Math.max(1, Math.floor(height / em.line));
  return cutsEnd ? perLine * lines : Number.POSITIVE_INFINITY;
}

function shapeOf(values: Values, font: number): 0 | 1 | null {
  const [kind, edges] = callOf(values.clip ?? '');
  if (kind === 'rect' && isOutOfFlow(values) && edges.some((edge) => edge !== 'auto')) {
    const [top, right = 0, bottom = 0, left] = edges.map((edge) => pixels(edge, font, 0));
    return Math.min(right - (left || 0), bottom - (top || 0)) < em.sliver * font ? 0 : 1;
  }
  const [shape, parts] = callOf(values['clip-path'] ?? 'none');
  const [top = 0, right = top, bottom = top, left = right] = parts.map((part) => pixels(part, font, 100));
  if (shape === 'none' || (shape === 'inset' && top <= 0 && !(right + bottom + left > 0))) return null;
  return (shape === 'inset' ? Math.max(top + bottom, left + right) >= 100 : shape === 'circle' && top === 0) ? 0 : 1;
}

/** How much of its containing block a painted box may cover. Rules, bullets and icons cover nothing. */
export function coverOf(values: Values, font: number): 'all' | 'part' | null {
  const size = (name: string): number => pixels(values[name], font, screen.width);
  const isPulled = size('margin-left') < -2 * font || size('margin-top') <= -font;
  if ((values.position !== 'absolute' && !isPulled) || Number(values['z-index']) < 0) return null;
  const [top = 0, right = 0, bottom = 0, left = 0] = sides.map(size);
  const isWide = (left <= 0 && right <= 0) || size('width') >= screen.width;
  const isHigh = (top <= 0 && bottom <= 0) || size('height') >= screen.width;
  if (size('width') < 2 * font || size('height') < em.sliver * font) return null;
  return isWide && isHigh ? 'all' : 'part';
}
