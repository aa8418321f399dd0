// Finds dark shapes other than rectangles that hide text: rounded or skewed boxes, and marker strokes.
import { type Bounds, intersection } from '../matrix.ts';
import { redaction } from '../thresholds.ts';
import type { Subpath } from './path-shapes.ts';

/** Whether a subpath of a filled path fills most of its bounds. Another subpath within them may be a hole. */
export function isBox(subpath: Subpath, path: readonly Subpath[]): boolean {
  const { bounds, points } = subpath;
  const [width, height] = [bounds[2] - bounds[0], bounds[3] - bounds[1]];
  if (path.length > redaction.maxSubpaths || Math.min(width, height) < redaction.markerWidth) return false;
  if (areaOf(points) < redaction.filled * width * height) return false;
  return !path.some((other) => other !== subpath && areNested(bounds, other.bounds));
}

function areNested(one: Bounds, other: Bounds): boolean {
  const shared = intersection(one, other);
  return shared !== null && [one, other].some((bounds) => bounds.every((edge, at) => edge === shared[at]));
}

/** The shoelace formula. */
function areaOf(points: readonly number[]): number {
  const at = (index: number): number => points[index % points.length] ?? 0;
  let twice = 0;
  for (let x = 0; x < points.length; x += 2) twice += at(x) * at(x + 3) - at(x + 2) * at(x + 1);
  return Math.abs(twice) / 2;
}

/** The areas under those segments of a thick stroke that run along an axis, give or take the stroke's width. */
export function markerAreas({ points }: Subpath, width: number): Bounds[] {
  const areas: Bounds[] = [];
  for (let at = 0; at + 3 < points.length; at += 2) {
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = points.slice(at, at + 4);
    const [across, down] = [Math.abs(x2 - x1), Math.abs(y2 - y1)];
    if (Math.min(across, down) > width) continue;
    const [x, y] = [(x1 + x2) / 2, (y1 + y2) / 2];
    const [halfWidth, halfHeight] = across >= down ? [across / 2, width / 2] : [width / 2, down / 2];
    areas.push([x - halfWidth, y - halfHeight, x + halfWidth, y + halfHeight]);
  }
  return areas;
}
