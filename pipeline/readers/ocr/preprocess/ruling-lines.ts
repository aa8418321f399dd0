// Finds ruling lines in a binary image: table borders and underlines.

import { rounded } from '#pipeline/readers/pdf/matrix.ts';
import type { Rule } from '#schemas/pages.ts';
import { type PlacedImage, pointOf } from '../render/placed-image.ts';
import { rulingLines as t } from '../thresholds.ts';
import type { GreyImage } from './grey-image.ts';
import { type Ink, upTo } from './ink.ts';

/** A stretch of ink along one axis, in pixels: `from` to `to`, and across it `near` to `far`; ends exclusive. */
interface Bar {
  from: number;
  to: number;
  near: number;
  far: number;
}

/** The grey borders of a table are too pale for `ink`. `grey` is the same page. */
export function rulesWithPale(ink: Ink, grey: GreyImage, placed: PlacedImage): Rule[] {
  const dark = rulesInImage(ink, placed);
  const pale = rulesInImage(upTo(t.pale.grey, grey), placed).filter(
    ({ x1, y1, x2, y2 }) => x2 - x1 + y2 - y1 >= t.pale.length,
  );
  const isWithin = (part: Rule, whole: Rule): boolean =>
    Math.max(whole.x1 - part.x1, whole.y1 - part.y1, part.x2 - whole.x2, part.y2 - whole.y2) <= t.joint;
  const added = pale.filter((rule) => !dark.some((other) => isWithin(rule, other)));
  // Ruled paper has only level lines and a margin.
  if (added.filter(({ x1, x2 }) => x1 === x2).length < t.pale.upright) return dark;
  return [...dark.filter((rule) => !added.some((other) => isWithin(rule, other))), ...added].slice(0, t.max);
}

/** Given the ink of a placed image, its rules in points: level ones first, then upright ones. */
export function rulesInImage(ink: Ink, placed: PlacedImage): Rule[] {
  const { width, height, pixels } = ink;
  const rows: Lines = { pixels, lines: height, length: width, step: 1, stride: width };
  const columns: Lines = { pixels, lines: width, length: height, step: width, stride: 1 };
  const level = barsOf(rows, placed.scaleX, placed.scaleY, t.level).map((bar) => ruleOf(bar, placed, true));
  const bars = barsOf(columns, placed.scaleY, placed.scaleX, t.upright);
  const upright = bars.map((bar) => ruleOf(bar, placed, false)).filter((rule) => isBorder(rule, level));
  return [...level, ...upright].slice(0, t.max);
}

/** Short upright strokes are letters, unless they meet a level rule. */
function isBorder({ x1, y1, y2 }: Rule, level: readonly Rule[]): boolean {
  const meets = (rule: Rule): boolean =>
    x1 >= rule.x1 - t.joint && x1 <= rule.x2 + t.joint && rule.y1 >= y1 - t.joint && rule.y1 <= y2 + t.joint;
  return y2 - y1 >= t.surelyUpright || level.some(meets);
}

/**
 *     ▬▬▬▬▬▬▬▬▬
 *           ▬▬▬▬▬▬▬▬▬▬   runs of neighbouring rows that touch are one bar, so that it may fall a little
 */
function barsOf(ink: Lines, along: number, across: number, shape: BarShape): readonly Bar[] {
  const bars: Bar[] = [];
  let open: Bar[] = [];
  for (let y = 0; y < ink.lines; y += 1) {
    const next: Bar[] = [];
    for (const [from, to] of longRuns(ink, y, shape.run * along)) {
      const touching = open.find((bar) => bar.far >= y && from <= bar.to + along && to >= bar.from - along);
      if (touching === undefined) next.push({ from, to, near: y, far: y + 1 });
      else {
        touching.from = Math.min(touching.from, from);
        touching.to = Math.max(touching.to, to);
        touching.far = y + 1;
      }
    }
    const done = open.filter((bar) => bar.far < y);
    bars.push(...done);
    open = [...open.filter((bar) => bar.far >= y), ...next];
  }
  return [...bars, ...open].filter(
    ({ from, to, near, far }) => to - from >= shape.length * along && far - near <= shape.thickness * across,
  );
}

/** In points. */
interface BarShape {
  /** Shortest run of ink in one row of pixels. */
  readonly run: number;
  readonly length: number;
  readonly thickness: number;
}

/**
 * Ink line by line, across the image or down it: from one pixel of a line to the next it is `step`, between lines
 * `stride`.
 */
interface Lines {
  readonly pixels: Uint8Array;
  readonly lines: number;
  readonly length: number;
  readonly step: number;
  readonly stride: number;
}

/**
 * Runs of ink of at least `min` pixels in a line: each has ink at some multiple of that length, so no more is looked
 * at.
 */
function longRuns(
  { pixels, length, step, stride }: Lines,
  line: number,
  min: number,
): readonly (readonly [number, number])[] {
  const runs: (readonly [number, number])[] = [];
  const pitch = Math.max(1, Math.floor(min));
  const isInk = (place: number): boolean => pixels[line * stride + place * step] === 1;
  for (let place = pitch - 1; place < length; place += pitch) {
    if (!isInk(place)) continue;
    let [from, to] = [place, place + 1];
    while (from > 0 && isInk(from - 1)) from -= 1;
    while (to < length && isInk(to)) to += 1;
    if (to - from >= min) runs.push([from, to]);
    while (place + pitch < to) place += pitch;
  }
  return runs;
}

function ruleOf({ from, to, near, far }: Bar, placed: PlacedImage, level: boolean): Rule {
  const middle = (near + far) / 2;
  const [x1, y1] = level ? pointOf(placed, from, middle) : pointOf(placed, middle, from);
  const [x2, y2] = level ? pointOf(placed, to, middle) : pointOf(placed, middle, to);
  const width = (far - near) / (level ? placed.scaleY : placed.scaleX);
  return { x1: rounded(x1), y1: rounded(y1), x2: rounded(x2), y2: rounded(y2), width: rounded(width) };
}
