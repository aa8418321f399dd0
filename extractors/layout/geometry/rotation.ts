// Rotates a page model by quarter turns, and detects text pages that are displayed sideways or upside down.
import type { Box, PageModel, Rule, Word } from '#schemas/pages.ts';
import { round } from '../model.ts';
import { rotationThresholds as t } from './thresholds.ts';

/** Clockwise degrees. */
export type Turn = PageModel['rotation'];
type Size = Pick<PageModel, 'width' | 'height'>;

const turns: readonly Turn[] = [0, 90, 180, 270];

export function quarterTurn(degrees: number): Turn {
  return turns[(degrees / 90) % turns.length] ?? 0;
}

/** The turn that makes most of the text upright. A stamp along the margin does not outweigh upright body text. */
export function uprightTurn(page: PageModel, words: readonly Word[]): Turn {
  if (!words.some(({ turned }) => turned)) return 0;
  const straight = words.filter(({ style }) => !page.styles[style]?.diagonal);
  const inner = straight.filter(({ box }) => !isInMargin(page, box));
  const sizes = turns.map((turn) =>
    (inner.length > 0 ? inner : straight).reduce(
      (sum, { text, turned = 0 }) => sum + (turned === turn ? text.length : 0),
      0,
    ),
  );
  if (inner.length === 0 && (sizes[0] !== 0 || page.images.length > 0)) return 0;
  return quarterTurn(360 - 90 * sizes.indexOf(Math.max(...sizes)));
}

/** Whether the centre of a box is near an edge of the page. */
export function isInMargin(page: Size, [left, top, width, height]: Box): boolean {
  const [x, y] = [left + width / 2, top + height / 2];
  return Math.min(x, y, page.width - x, page.height - y) < t.margin * Math.min(page.width, page.height);
}

/** Rotates a page with everything on it. A viewer that applies the new `rotation` shows every box in its place. */
export function turnedPage(page: PageModel, turn: Turn): PageModel {
  if (turn === 0) return page;
  const { width, height } = page;
  const placed = <Thing extends { box: Box }>(thing: Thing): Thing => ({
    ...thing,
    box: turnedBox(page, thing.box, turn),
  });
  return {
    ...page,
    width: turn === 180 ? width : height,
    height: turn === 180 ? height : width,
    rotation: quarterTurn(page.rotation + turn),
    words: page.words.map((word) => turnedWord(page, word, turn)),
    rules: page.rules.map((rule) => turnedRule(page, rule, turn)).sort((a, b) => a.y1 - b.y1 || a.x1 - b.x1),
    areas: page.areas.map(placed),
    images: page.images.map(placed),
    links: page.links.map(placed),
    ...(page.redactionMarks && { redactionMarks: page.redactionMarks.map((box) => turnedBox(page, box, turn)) }),
    ...(page.outlineRows === undefined ? {} : { outlineRows: page.outlineRows.map(placed) }),
  };
}

/** Where a box is after its page has been rotated. */
export function turnedBox(page: Size, box: Box, turn: Turn): Box {
  if (turn === 0) return box;
  const [x, y, width, height] = box;
  const [fromRight, fromBottom] = [round(page.width - x - width), round(page.height - y - height)];
  if (turn === 180) return [fromRight, fromBottom, width, height];
  return turn === 90 ? [fromBottom, x, height, width] : [y, fromRight, height, width];
}

function turnedWord(page: PageModel, { turned, ...word }: Word, turn: Turn): Word {
  const box = turnedBox(page, word.box, turn);
  const direction = quarterTurn((turned ?? 0) + turn);
  const baseline = round(box[1] + box[3] - (page.styles[word.style]?.descent ?? 0));
  return { ...word, box, baseline, ...(direction === 0 ? {} : { turned: direction }) };
}

function turnedRule(page: Size, { x1, y1, x2, y2, width }: Rule, turn: Turn): Rule {
  const [left, top, wide, high] = turnedBox(page, [x1, y1, x2 - x1, y2 - y1], turn);
  return { x1: left, y1: top, x2: round(left + wide), y2: round(top + high), width };
}
