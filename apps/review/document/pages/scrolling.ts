// Sizes the pages, renders only those near the viewport, and scrolls to what is selected.
import { useVirtualizer, type VirtualItem } from '@tanstack/react-virtual';
import { type RefObject, useCallback, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { turnedBox } from '#extractors/layout/geometry/rotation.ts';
import type { Box } from '#schemas/pages.ts';
import { usePageWords } from '../queries.ts';
import type { Workspace } from '../workspace.ts';
import { lineBoxes } from './geometry.ts';
import { type ShownPage, shownSize } from './page-view.ts';
import { lineAt } from './selection.ts';

export interface PageLayout {
  /** Of each page, in pixels. */
  readonly width: number;
  /** Of all pages. */
  readonly height: number;
  readonly visible: readonly VirtualItem[];
}

/** Pixels around each page. */
const gap = 16;
/** On a wide screen, a page that filled the pane would show only a few lines. */
const maxFittedWidth = 1100;
/** Pixels of context to keep above and below the selection. */
const scrollMargin = 70;

export function usePageLayout(workspace: Workspace): PageLayout {
  const { pages, zoom, scrollRef, setCurrentPage } = workspace.view;
  const width = Math.round(Math.max(0, Math.min(maxFittedWidth, useWidth(scrollRef) - 2 * gap)) * zoom);
  const virtualizer = useVirtualizer({
    count: width > 0 ? pages.length : 0,
    getScrollElement: () => scrollRef.current,
    estimateSize: (index) => heightOf(pages[index], width),
    // A new function makes the virtualizer compute the sizes again.
    getItemKey: useCallback((index: number) => `${pages[index]?.number} ${width}`, [pages, width]),
    gap,
    paddingStart: gap,
    paddingEnd: gap,
  });
  const height = virtualizer.getTotalSize();
  const middle = (virtualizer.scrollOffset ?? 0) + (virtualizer.scrollRect?.height ?? 0) / 3;
  const current = pages[virtualizer.getVirtualItemForOffset(middle)?.index ?? 0]?.number ?? 1;
  useEffect(() => setCurrentPage(current), [current, setCurrentPage]);

  const previousHeight = useRef(height);
  useLayoutEffect(() => {
    scrollRef.current?.scrollTo({ top: ((virtualizer.scrollOffset ?? 0) * height) / previousHeight.current });
    previousHeight.current = height;
  }, [height, scrollRef, virtualizer]);

  const place = useTargetPlace(workspace);
  const index = pages.findIndex(({ number }) => number === place?.page);
  const page = pages[index];
  const scroll = useEffectEvent(() => {
    const top = virtualizer.measurementsCache[index]?.start;
    if (!scrollRef.current || !page || top === undefined) return;
    if (!place?.box) return scrollRef.current.scrollTo({ top: top - gap });
    const scale = width / shownSize(page)[0];
    const [x, y, wide, high] = turnedBox(page, place.box, page.turn);
    reveal(scrollRef.current, [gap + x * scale, top + y * scale, wide * scale, high * scale]);
  });
  const isReady = width > 0 && page !== undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new target or a turned page must scroll again
  useLayoutEffect(() => void (isReady && scroll()), [workspace.cursor.target, isReady, page?.turn]);
  return { width, height, visible: virtualizer.getVirtualItems() };
}

function heightOf(page: ShownPage | undefined, width: number): number {
  const [wide, high] = page ? shownSize(page) : [1, 1];
  return Math.round((width * high) / wide);
}

/** Null until the words that locate a span are loaded. Without a target, it is where the meeting starts. */
function useTargetPlace({ record, cursor: { target }, view }: Workspace): { page: number; box?: Box } | null {
  const span = target && 'span' in target ? target.span : view.pages[0]?.before[0] && view.text?.lines[0];
  const page = span && view.text ? lineAt(view.text, span.start)?.page : undefined;
  const words = usePageWords(record, page ?? 0, page !== undefined).data;
  if (target && 'page' in target) return target;
  const box = span && words && lineBoxes(words.lines, span)[0];
  return page && box ? { page, box } : null;
}

function reveal(element: HTMLElement, [x, y, width, height]: Box): void {
  const { scrollTop, scrollLeft, clientHeight, clientWidth } = element;
  if (y < scrollTop + scrollMargin || y + height > scrollTop + clientHeight - scrollMargin)
    element.scrollTo({ top: y - clientHeight / 3 });
  if (x < scrollLeft || x + width > scrollLeft + clientWidth) element.scrollTo({ left: x - scrollMargin });
}

function useWidth(ref: RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => setWidth(ref.current?.clientWidth ?? 0));
    if (ref.current) observer.observe(ref.current);
    return () => observer.disconnect();
  }, [ref]);
  return width;
}
