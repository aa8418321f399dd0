// Measures of words, lines and printed rules that several parts of layout share.

import { runsOf } from '#extractors/text/runs.ts';
import type { Rule, Word } from '#schemas/pages.ts';
import { type Line, right } from '../model.ts';
import { layoutThresholds as t } from '../thresholds.ts';

/** The ends of a horizontal rule in a scan differ by less (points). */
const levelPt = 3;

export function wordsOfLines(lines: readonly Line[]): Word[] {
  const words: Word[] = [];
  for (const line of lines) for (const { word } of line.words) words.push(word);
  return words;
}

/** The gaps (points) between the words of a line. */
export function gapsOf({ words }: Pick<Line, 'words'>): number[] {
  return words.slice(1).map(({ word }, i) => word.box[0] - right(words[i]?.word.box ?? word.box));
}

/** The left and right end of some words. */
export function extentOf(words: readonly Word[]): { from: number; to: number; width: number } {
  let from = Infinity;
  let to = -Infinity;
  for (const { box } of words) {
    from = Math.min(from, box[0]);
    to = Math.max(to, right(box));
  }
  return { from, to, width: Math.max(0, to - from) };
}

/** Rows from top to bottom, each from left to right. `reach` is how far (points) a row extends below its highest word. */
export function rowsBy(words: readonly Word[], reach: (highest: Word) => number): Word[][] {
  const rows = runsOf(
    words.toSorted((a, b) => a.baseline - b.baseline),
    (_, word, row) => word.baseline - row[0].baseline < reach(row[0]),
  );
  return rows.map((row) => row.sort((a, b) => a.box[0] - b.box[0]));
}

/** Whether a vertical rule between `left` and `end` covers the heights from `top` to `foot`. */
export function hasVerticalRule(rules: readonly Rule[], left: number, end: number, top: number, foot: number): boolean {
  const covers = ({ y1, y2 }: Rule): boolean => Math.min(y1, y2) <= top && Math.max(y1, y2) >= foot;
  return rules.some(
    (rule) => Math.abs(rule.x1 - rule.x2) < t.straightPt && rule.x1 >= left && rule.x1 <= end && covers(rule),
  );
}

/** The horizontal rules between two heights that reach `overhang` points beyond `x` on both sides. */
export function rulesAcross(rules: readonly Rule[], x: number, overhang: number, from: number, to: number): Rule[] {
  const between = rules.filter(({ y1, y2 }) => Math.abs(y1 - y2) < levelPt && y1 > from && y1 < to);
  return between.filter(({ x1, x2 }) => Math.min(x1, x2) < x - overhang && Math.max(x1, x2) > x + overhang);
}
