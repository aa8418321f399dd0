// The state of the page viewer: zoom, rotation, and the text of the pages.
import type { UseQueryResult } from '@tanstack/react-query';
import { type RefObject, useCallback, useMemo, useRef, useState } from 'react';
import { useCan } from '#apps/review/frame/session.ts';
import { quarterTurn, type Turn } from '#extractors/layout/geometry/rotation.ts';
import type { Extraction, MinutesRecord } from '#schemas/record.ts';
import type { IndexedPage, PageIndex } from '#schemas/text-layer.ts';
import { usePageIndex } from '../queries.ts';
import { type IndexedText, indexedText } from './selection.ts';

/** Boxes refer to the page at its `rotation`. It is shown turned by a further `turn`. */
export type ShownPage = Extraction['pages'][number] & Pick<IndexedPage, 'turn' | 'before' | 'after'>;

export interface PageView {
  readonly pages: readonly ShownPage[];
  readonly index: UseQueryResult<PageIndex>;
  /** Null while it loads, and if the offsets of the record refer to another text. */
  readonly text: IndexedText | null;
  /** 1 fits the width. */
  readonly zoom: number;
  readonly scrollRef: RefObject<HTMLElement | null>;
  readonly findRef: RefObject<HTMLInputElement | null>;
  readonly currentPage: number;
  /** It is shown beside the pages. */
  readonly hasTranscript: boolean;
  toggleTranscript(): void;
  /** An offset in the line whose form is open. */
  readonly editedLine: number | null;
  editLine(offset: number | null): void;
  setCurrentPage(page: number): void;
  setZoom(zoom: number): void;
  rotate(): void;
  /** Reports that a page has been drawn, or cannot be. `ownRotation` is the one that the PDF gives it. */
  onDrawn(page: number, ownRotation: number): void;
}

/** The server needs a while to load the text of a longer file, which would hold up the first page. */
const maxPagesLoadedAtOnce = 50;

const transcriptKey = 'minutebook.transcript';

const [minZoom, maxZoom] = [0.4, 4];

export function usePageView(record: MinutesRecord, needsText: boolean): PageView {
  const { extraction, file, language } = record;
  const [isDrawn, setDrawn] = useState(false);
  const [ownRotations, setOwnRotations] = useState<Readonly<Record<number, number>>>({});
  const [zoom, setZoom] = useState(1);
  const [turn, setTurn] = useState<Turn>(0);
  const [currentPage, setCurrentPage] = useState(extraction.pages[0]?.number ?? 1);
  const [choice, setChoice] = useState(() => localStorage.getItem(transcriptKey));
  const hasTranscript = choice ? choice === 'shown' : extraction.pages.some((page) => page.transcription);
  const [edited, setEdited] = useState<{ offset: number | null; textSha256: string }>();
  if (edited && edited.textSha256 !== extraction.textSha256) setEdited(undefined);
  const index = usePageIndex(
    record,
    useCan('read') && (isDrawn || needsText || file.pageCount <= maxPagesLoadedAtOnce),
  );
  const current = index.data?.textSha256 === extraction.textSha256 ? index.data : null;
  const pages = useMemo(() => {
    const indexed = new Map(current?.pages.map((page) => [page.number, page]));
    return extraction.pages.map((page) => {
      const { turn: ofText = 0, before = [], after = [] } = indexed.get(page.number) ?? {};
      // OCR cannot read handwriting, so its turn of such a page is a guess. The page is shown as it was scanned.
      const asScanned = 360 + (ownRotations[page.number] ?? 0) - page.rotation;
      const upright = extraction.coverage.handwrittenPages?.includes(page.number) ? asScanned : ofText;
      // A page that could not be read may have no size; it is shown as A4.
      const size = { width: page.width || 595, height: page.height || 842 };
      return { ...page, ...size, before, after, turn: quarterTurn(upright + turn) };
    });
  }, [extraction, current, turn, ownRotations]);
  return {
    pages,
    index,
    text: useMemo(() => current && indexedText(current, language), [current, language]),
    zoom,
    scrollRef: useRef(null),
    findRef: useRef(null),
    currentPage,
    hasTranscript,
    toggleTranscript() {
      const next = hasTranscript ? 'hidden' : 'shown';
      localStorage.setItem(transcriptKey, next);
      setChoice(next);
    },
    editedLine: edited?.offset ?? null,
    editLine(offset) {
      setEdited({ offset, textSha256: extraction.textSha256 });
      setChoice('shown');
    },
    setCurrentPage,
    setZoom: (next) => setZoom(Math.min(maxZoom, Math.max(minZoom, next))),
    rotate: () => setTurn(quarterTurn(turn + 90)),
    onDrawn: useCallback((page, own) => {
      setDrawn(true);
      setOwnRotations((known) => ((known[page] ?? 0) === own ? known : { ...known, [page]: own }));
    }, []),
  };
}

/** Width and height in points, after the turn. */
export function shownSize({ width, height, turn }: ShownPage): [number, number] {
  return turn % 180 === 0 ? [width, height] : [height, width];
}
