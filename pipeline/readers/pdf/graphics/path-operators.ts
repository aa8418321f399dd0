// Handles path operators, collecting line segments, areas and painted regions.

import { type Bounds, imageOf, intersection, scaleOf } from '../matrix.ts';
import { inHiddenLayer, inMask, keep, type PageState, type PaintMode } from '../page/page-state.ts';
import type { Arguments, Operator } from '../text/text-operators.ts';
import { lines, redaction, sight } from '../thresholds.ts';
import { isBox, markerAreas } from './blackouts.ts';
import { isDark, looksSame, white } from './colour.ts';
import { addRegion, clipTo } from './graphics-operators.ts';
import { isLetterSized } from './outline-rows.ts';
import { type Subpath, subpathsOf } from './path-shapes.ts';

export const pathOperators: Readonly<Record<string, Operator>> = {
  constructPath: (page, args) => paintPath(page, args),
  paintSolidColorImageMask: (page) => fillRectangle(page, imageOf(page.state.toDisplay, [0, 0, 1, 1])),
};

/** Path-painting operators, by paint mode. */
const paintModes: Readonly<Record<PaintMode, readonly string[]>> = {
  fill: ['fill', 'eoFill'],
  stroke: ['stroke', 'closeStroke'],
  both: ['fillStroke', 'eoFillStroke', 'closeFillStroke', 'closeEOFillStroke'],
  none: ['endPath'],
};

/** Maps pdf.js operator codes to paint modes. */
export function paintModeCodes(operators: Readonly<Record<string, number>>): ReadonlyMap<number, PaintMode> {
  const codes = new Map<number, PaintMode>();
  for (const paintMode of ['fill', 'stroke', 'both', 'none'] as const) {
    for (const name of paintModes[paintMode]) codes.set(operators[name] ?? -1, paintMode);
  }
  return codes;
}

function paintPath(page: PageState, [code, data]: Arguments): void {
  const clipped = page.clipPending;
  page.clipPending = false;
  const [path] = Array.isArray(data) ? data : [];
  const subpaths = path instanceof Float32Array ? subpathsOf(path, page.state.toDisplay, page.maxDrawings) : [];
  const paintMode = typeof code === 'number' ? page.paintModes.get(code) : undefined;
  if (paintMode !== undefined && paintMode !== 'none' && shows(page)) paintSubpaths(page, subpaths, paintMode);
  if (clipped) clipTo(page, unionOf(subpaths));
}

function shows(page: PageState): boolean {
  return !inHiddenLayer(page) && !inMask(page);
}

function unionOf(subpaths: readonly Subpath[]): Bounds {
  if (subpaths.length === 0) return [0, 0, 0, 0];
  return [
    Math.min(...subpaths.map(({ bounds }) => bounds[0])),
    Math.min(...subpaths.map(({ bounds }) => bounds[1])),
    Math.max(...subpaths.map(({ bounds }) => bounds[2])),
    Math.max(...subpaths.map(({ bounds }) => bounds[3])),
  ];
}

function paintSubpaths(page: PageState, subpaths: readonly Subpath[], paintMode: PaintMode): void {
  const { state } = page;
  const fills = paintMode !== 'stroke' && state.groupAlpha * state.fillAlpha >= sight.transparent;
  const strokes = paintMode !== 'fill' && state.groupAlpha * state.strokeAlpha >= sight.transparent;
  const [outer, inner] = subpaths;
  if (fills && subpaths.length === 2 && outer !== undefined && inner !== undefined && isFrame(outer, inner)) {
    outline(page, outer.bounds);
    return;
  }
  for (const subpath of subpaths) {
    if (fills) fillSubpath(page, subpath, subpaths);
    if (strokes) strokeSubpath(page, subpath, fills);
  }
}

/** A border drawn as the space between two rectangles. */
function isFrame(outer: Subpath, inner: Subpath): boolean {
  if (outer.kind !== 'rectangle' || inner.kind !== 'rectangle') return false;
  const [left, top, right, bottom] = outer.bounds;
  return left < inner.bounds[0] && top < inner.bounds[1] && right > inner.bounds[2] && bottom > inner.bounds[3];
}

function fillSubpath(page: PageState, subpath: Subpath, path: readonly Subpath[]): void {
  const { kind, bounds } = subpath;
  if (kind === 'rectangle') fillRectangle(page, bounds);
  else if (kind === 'straight' && isThin(bounds)) addThin(page, bounds, page.state.fill);
  else fillShape(page, bounds, isDark(page.state.fill) && isBox(subpath, path));
}

/** A white shape on a white background is not counted as a letter. */
function fillShape(page: PageState, bounds: Bounds, blackout: boolean): void {
  const { fill, clip } = page.state;
  const shown = intersection(bounds, clip);
  const vanishes = fill !== null && looksSame(fill, white) && backgroundAt(page, bounds) === white;
  if (shown !== null && isLetterSized(shown) && !vanishes) keep(page, page.shapes, shown);
  addRegion(page, bounds, blackout ? fill : null, blackout);
}

function fillRectangle(page: PageState, bounds: Bounds): void {
  const { fill } = page.state;
  if (isThin(bounds)) {
    addThin(page, bounds, fill);
    return;
  }
  const shown = intersection(bounds, page.state.clip);
  if (shown === null || !shows(page)) return;
  if (fill !== null) keep(page, page.areas, { bounds: shown, fill });
  addRegion(page, bounds, fill, true);
}

function isThin([left, top, right, bottom]: Bounds): boolean {
  return Math.min(right - left, bottom - top) <= lines.thickest;
}

/** A line drawn as a filled strip. */
function addThin(page: PageState, bounds: Bounds, colour: string | null): void {
  addStroke(page, bounds, Math.min(bounds[2] - bounds[0], bounds[3] - bounds[1]), colour);
}

function strokeSubpath(page: PageState, subpath: Subpath, filled: boolean): void {
  const { kind, bounds, points, closed } = subpath;
  const { state } = page;
  const width = state.lineWidth * scaleOf(state.toDisplay);
  if (width >= redaction.markerWidth && isDark(state.stroke) && state.strokeAlpha >= sight.opaque)
    for (const area of markerAreas(subpath, width)) addRegion(page, area, state.stroke, true);
  if (kind === 'curved') return;
  if (kind === 'rectangle' && !isThin(bounds)) {
    if (!filled) outline(page, bounds);
    return;
  }
  for (let at = 2; at < points.length; at += 2) strokeBetween(page, points, at - 2, at, width);
  if (closed && points.length > 4) strokeBetween(page, points, points.length - 2, 0, width);
}

function outline(page: PageState, bounds: Bounds): void {
  const shown = intersection(bounds, page.state.clip);
  if (shown !== null) keep(page, page.areas, { bounds: shown, fill: null });
}

function strokeBetween(page: PageState, points: readonly number[], from: number, to: number, width: number): void {
  const [x1, y1, x2, y2] = [points[from] ?? 0, points[from + 1] ?? 0, points[to] ?? 0, points[to + 1] ?? 0];
  const bounds: Bounds = [Math.min(x1, x2), Math.min(y1, y2), Math.max(x1, x2), Math.max(y1, y2)];
  const alongAxis = Math.min(bounds[2] - bounds[0], bounds[3] - bounds[1]) <= lines.askew;
  if (!alongAxis) return;
  if (width > lines.thickest) addRegion(page, widened(bounds, width / 2), page.state.stroke, true);
  addStroke(page, bounds, width, page.state.stroke);
}

function widened([left, top, right, bottom]: Bounds, by: number): Bounds {
  return right - left > bottom - top ? [left, top - by, right, bottom + by] : [left - by, top, right + by, bottom];
}

/** White lines are invisible on white, but separate cells on a coloured background. */
function addStroke(page: PageState, bounds: Bounds, width: number, colour: string | null): void {
  const shown = intersection(bounds, page.state.clip);
  if (shown === null || !shows(page)) return;
  if (colour !== null && looksSame(colour, white) && backgroundAt(page, shown) === white) return;
  keep(page, page.strokes, { bounds: shown, width });
}

function backgroundAt(page: PageState, [left, top, right, bottom]: Bounds): string | null {
  const x = (left + right) / 2;
  const y = (top + bottom) / 2;
  const backdrop = page.regions.findLast(
    ({ bounds }) => x >= bounds[0] && y >= bounds[1] && x <= bounds[2] && y <= bounds[3],
  );
  return backdrop === undefined ? white : backdrop.colour;
}
