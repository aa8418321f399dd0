// Finds the comments and tracked changes that a word processor prints as balloons beside the text.
//
//   The grant was refused. ┄┄┄┄┄┄┄┄┄┄ Commented [KB1]: Was it not
//                                     approved? Ask Martin.

import { lexicons } from '#extractors/languages/languages.ts';
import type { Area, PageModel, Rule, Word } from '#schemas/pages.ts';
import { sizeOf } from '../lines.ts';
import { type Furniture, right } from '../model.ts';
import { rowsOf } from '../rows.ts';
import { bodySize } from './watermarks.ts';

const t = {
  /** Share of the page's width, from its edge, within which balloons lie. */
  marginShare: 0.45,
  /** Words of the longest label: "Met opmerkingen [KB1]:", "heeft opmaak toegepast:". */
  labelWords: 3,
  /** Widest gap (em) between the words of a label. */
  labelGapEm: 0.8,
  /** Points by which the lines of balloons may begin left of a label. */
  edgePt: 3,
  /** Lines of a header or footer that may reach into the margin. */
  crossingLines: 3,
  /** Points between the end of a connector and its balloon; the last stretch is slanted and is no rule. */
  connectorPt: 24,
  /** A connector begins this near (em) to the baseline of the commented word, and to the word itself. */
  anchorEm: 0.5,
  /** Points within which a rule is level, or two rules meet. */
  straightPt: 1,
} as const;

/** `[KB1]:`, `[KB2R1]:`, `[3]:`: the author's initials and the comment's number, in every language. */
const commentId = /^\[[^[\]]{0,40}\d\]:$/u;
const changeLabels = new Set(lexicons.flatMap(({ language }) => language.general.trackedChanges));

/** Given the visible words of a page, returns the lines of its balloons. `taken` is already furniture. */
export function commentsOn(page: PageModel, visible: readonly Word[], taken: readonly Furniture[]): Furniture[] {
  const hasLabel = visible.some((_, i) => labelEndingAt(page, visible, i));
  const boxes = page.rules.length > 0 ? page.areas.filter(({ box }) => box[0] > (1 - t.marginShare) * page.width) : [];
  if (!hasLabel && boxes.length === 0) return [];
  const stamped = new Set(taken.flatMap(({ line }) => line.words.map(({ word }) => word)));
  const words = visible.filter((word) => !word.turned && !stamped.has(word));
  const labelled = hasLabel ? labelledWords(page, words) : [];
  const found = labelled.length > 0 ? labelled : connectedWords(page, words, boxes);
  return rowsOf(page, found).flatMap(({ lines }) => lines.map((line): Furniture => ({ kind: 'comment', line })));
}

/** The first word of the label that ends with the word at `end`, if it begins a line. */
function labelEndingAt(page: PageModel, words: readonly Word[], end: number): Word | undefined {
  const last = words[end];
  if (!last?.text.endsWith(':')) return undefined;
  const label = [last];
  for (let first = last, i = end - 1; label.length <= t.labelWords + 1; i--) {
    const word = words[i];
    if (!word || !adjoins(page, word, first)) break;
    label.unshift(word);
    first = word;
  }
  const printed = label.map(({ text }) => text).join(' ');
  if (label.length > t.labelWords + 1) return undefined;
  const isComment = label.length > 1 && commentId.test(printed.replace(/^[^[]{1,60}/u, '').replace(' :', ':'));
  return isComment || changeLabels.has(printed.slice(0, -1).trim().toLowerCase()) ? label[0] : undefined;
}

function adjoins(page: PageModel, before: Word, word: Word): boolean {
  const em = sizeOf(page, word);
  const isLevel = Math.abs(before.baseline - word.baseline) < t.straightPt && sizeOf(page, before) === em;
  return isLevel && Math.abs(word.box[0] - right(before.box)) < t.labelGapEm * em;
}

/** The margin that holds a label in smaller type than the text. Where a running header reaches into it, only that type. */
function labelledWords(page: PageModel, words: readonly Word[]): Word[] {
  const labels = words.flatMap((_, i) => labelEndingAt(page, words, i) ?? []);
  const [label] = labels.toSorted((a, b) => a.box[0] - b.box[0]);
  const outer = labels.find(({ box }) => box[0] > (1 - t.marginShare) * page.width);
  if (!label) return [];
  const size = sizeOf(page, outer ?? label);
  const isLarger = (word: Word): boolean => sizeOf(page, word) > size;
  const edge = outer ? outer.box[0] - t.edgePt : Math.min(...words.filter(isLarger).map(({ box }) => box[0]));
  const { margin = [], text = [] } = Object.groupBy(words, ({ box }) =>
    (outer ? box[0] >= edge : right(box) < edge) ? 'margin' : 'text',
  );
  if (!margin.includes(outer ?? label) || bodySize(page, text) <= size) return [];
  const balloons = margin.filter((word) => !isLarger(word));
  const crossing = text.filter(({ box }) => box[0] < edge && right(box) > edge);
  const isBeside = ({ baseline }: Word): boolean => balloons.some((word) => Math.abs(word.baseline - baseline) < size);
  return crossing.length > t.crossingLines || crossing.some(isBeside) ? [] : balloons;
}

/** Balloons without a label: boxes of small type to the right of all text, one of which is tied to a word by a line. */
function connectedWords(page: PageModel, words: readonly Word[], boxes: readonly Area[]): Word[] {
  const tied = boxes.filter((area) => page.rules.some((rule) => leadsTo(rule, area)));
  if (tied.length === 0) return [];
  const edge = Math.min(...tied.map(({ box }) => box[0]));
  const { margin = [], text = [] } = Object.groupBy(words, ({ box }) => (right(box) > edge ? 'margin' : 'text'));
  const size = bodySize(page, text);
  const isBalloon = (word: Word): boolean => sizeOf(page, word) < size && boxes.some((area) => holds(area, word));
  if (margin.length === 0 || !margin.every(isBalloon)) return [];
  const connects = (rule: Rule) => tied.some((area) => leadsTo(rule, area)) && startsAtWord(page, rule, text);
  return page.rules.some(connects) ? margin : [];
}

function leadsTo({ x1, x2, y1, y2 }: Rule, { box }: Area): boolean {
  const isBeside = y1 > box[1] - t.connectorPt && y1 < box[1] + box[3] + t.connectorPt;
  return isBeside && Math.abs(y1 - y2) < t.straightPt && Math.abs(Math.max(x1, x2) - box[0]) < t.connectorPt;
}

/** The border of a table row begins left of its text, or at another border. */
function startsAtWord(page: PageModel, rule: Rule, text: readonly Word[]): boolean {
  const [x, y] = [Math.min(rule.x1, rule.x2), rule.y1];
  const meets = (other: Rule): boolean =>
    other !== rule && Math.abs(other.y1 - y) < t.straightPt && Math.abs(Math.max(other.x1, other.x2) - x) < t.edgePt;
  return (
    !page.rules.some(meets) &&
    text.some((word) => {
      const reach = t.anchorEm * sizeOf(page, word);
      return Math.abs(y - word.baseline) < reach && x > word.box[0] + reach && x < right(word.box) + reach;
    })
  );
}

function holds({ box: [x, y, width, height] }: Area, { box, baseline }: Word): boolean {
  return box[0] >= x && box[0] < x + width && baseline > y && baseline <= y + height;
}
