// Cuts the pages of one meeting out of a volume.
import type { MeetingRange, Position } from '#schemas/edits/input.ts';
import type { Box, PageModel, ReadDocument, Rule, Word } from '#schemas/pages.ts';
import { logicalPage } from '../layout/geometry/logical-pages.ts';
import { quarterTurn, turnedBox } from '../layout/geometry/rotation.ts';
import type { PageOrigin, SliceInfo } from '../layout/model.ts';
import { comparePositions, isInRange, positionOfPoint, positionOn, startOfFile } from './position.ts';
import { type Volume, volumeOf } from './volume.ts';

const cache = new WeakMap<readonly PageModel[], Volume>();

/** Pages keep their PDF numbers and sizes. Of adjacent ranges, exactly one gets each word. */
export function sliceDocument({ info, pages }: ReadDocument, range: MeetingRange): ReadDocument & { info: SliceInfo } {
  const volume = cache.getOrInsertComputed(pages, () => volumeOf({ info, pages }));
  const { byPage, cover, stampsOn, bandsOn } = volume;
  const { from, to } = range;
  const isFirst = to !== null && comparePositions(from, startOfFile) === 0;
  const indexPages = [...volume.indexPages, ...(isFirst ? volume.prefaceBefore(to) : [])];
  const parts = pages
    .filter(({ number }) => number >= from.page && number <= (to?.page ?? Infinity))
    .flatMap((page) => {
      const all = byPage.get(page.number) ?? [];
      const origins = all.filter((origin) => overlaps(origin, range));
      if (origins.length === 0) return [];
      const isWhole = all.every((origin) => [0, Infinity].every((y) => isInRange(positionOn(origin, y), range)));
      return [{ origins, isWhole, page: isWhole ? page : cropPage(page, all, range) }];
    });
  const lastPage = Math.min(info.pageCount, to === null ? Infinity : to.page - 1);
  const unreadPages = Math.max(0, lastPage - Math.max(pages.at(-1)?.number ?? 0, from.page - 1));
  const origins = parts.flatMap((part) => part.origins);
  const sharedStamps = parts.every(({ isWhole }) => isWhole) ? [] : parts.flatMap(({ page }) => stampsOn(page.number));
  const sharedBands = [from, to].flatMap((edge) => (edge?.column ? bandsOn(edge.page) : []));
  const slice = { from, to, unreadPages, origins, indexPages, cover, sharedStamps };
  const sliced: SliceInfo = { ...info, slice: sharedBands.length > 0 ? { ...slice, sharedBands } : slice };
  return { info: sliced, pages: parts.map(({ page }) => page) };
}

function overlaps(origin: PageOrigin, { from, to }: MeetingRange): boolean {
  if (comparePositions(positionOn(origin, Infinity), from) < 0) return false;
  return to === null || comparePositions(positionOn(origin, 0), to) < 0;
}

/** Images stay whole, since the image of a scan belongs to both meetings. */
function cropPage(page: PageModel, origins: readonly PageOrigin[], range: MeetingRange): PageModel {
  const windows = origins.filter((origin) => overlaps(origin, range)).map((origin) => windowOf(origin, range));
  const isVisible = ({ box }: { box: Box }): boolean => windows.some((window) => intersects(window, box));
  const bare: PageModel = { ...page, rules: [], areas: [], images: [], links: [], outlineRows: [] };
  return {
    ...page,
    words: page.words.filter((word) =>
      origins.some((origin) => {
        const position = positionOfWord(bare, word, origin);
        return position !== null && isInRange(position, range);
      }),
    ),
    rules: page.rules.filter((rule) => isVisible({ box: boxOfRule(rule) })),
    areas: page.areas.filter(isVisible),
    images: page.images.filter(isVisible),
    links: page.links.filter(isVisible),
    ...(page.unreadWords && { unreadWords: page.unreadWords.filter((box) => isVisible({ box })) }),
    ...(page.unreadInk && { unreadInk: page.unreadInk.filter((box) => isVisible({ box })) }),
    ...(page.outlineRows && { outlineRows: page.outlineRows.filter(isVisible) }),
  };
}

/** Null if the word is on another logical page. */
function positionOfWord(page: PageModel, word: Word, origin: PageOrigin): Position | null {
  const [placed] = logicalPage({ ...page, words: [word] }, origin).words;
  return placed ? positionOfPoint(origin, placed.box[0], placed.baseline - origin.slope * placed.box[0]) : null;
}

/** The area of a logical page that is in the range, with all the columns that it shares, on the PDF page as displayed. */
function windowOf(origin: PageOrigin, { from, to }: MeetingRange): Box {
  const own = (position: Position | null): Position | undefined =>
    position?.page === origin.page && position.side === origin.side ? position : undefined;
  const top = origin.height * (own(from)?.column?.top ?? own(from)?.y ?? 0);
  const bottom = origin.height * (own(to)?.column?.bottom ?? own(to)?.y ?? 1);
  const box: Box = [origin.left, top, origin.right - origin.left, bottom - top];
  return turnedBox(origin, box, quarterTurn(360 - origin.turn));
}

function boxOfRule({ x1, y1, x2, y2 }: Rule): Box {
  return [x1, y1, x2 - x1, y2 - y1];
}

function intersects([x, y, width, height]: Box, other: Box): boolean {
  return x <= other[0] + other[2] && other[0] <= x + width && y <= other[1] + other[3] && other[1] <= y + height;
}
