// Shows the pages around some highlighted places, for reading only.
import './excerpt.css';
import { type ReactNode, useEffect, useRef } from 'react';
import { ErrorState } from '#apps/review/ui/states.tsx';
import { turnedBox } from '#extractors/layout/geometry/rotation.ts';
import type { Box } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { PageCanvas } from './page-canvas.tsx';
import { type ShownPage, shownSize, usePageView } from './page-view.ts';
import { usePdf } from './pdf.ts';

/** CSS pixels. A narrower window scales the image down. */
const pageWidth = 900;

interface ExcerptProps {
  readonly record: MinutesRecord;
  readonly page: number;
  /** The first is scrolled into view. With any, the pages before and after are shown too. */
  readonly places: readonly { readonly page: number; readonly box: Box }[];
}

export function Excerpt({ record, page: number, places }: ExcerptProps): ReactNode {
  const pdf = usePdf(record.file);
  const { pages, onDrawn } = usePageView(record, true);
  if (pdf instanceof Error) return <ErrorState error={pdf} />;
  return pages
    .filter((page) => Math.abs(page.number - number) <= (places.length > 0 ? 1 : 0))
    .map((page) => (
      <div
        key={page.number}
        className="excerpt-sheet"
        data-page={page.number}
        style={{ aspectRatio: shownSize(page).join('/'), maxWidth: pageWidth }}
      >
        {pdf && (
          <PageCanvas
            pdf={pdf}
            number={page.number}
            rotation={page.rotation + page.turn}
            width={pageWidth}
            onDrawn={onDrawn}
          />
        )}
        {places
          .filter((place) => place.page === page.number)
          .map((place) => (
            <Highlight
              key={`${record.id} ${place.box} ${page.turn}`}
              page={page}
              box={place.box}
              isFirst={place === places[0]}
            />
          ))}
      </div>
    ));
}

function Highlight({
  page,
  box,
  isFirst,
}: {
  readonly page: ShownPage;
  readonly box: Box;
  readonly isFirst: boolean;
}): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => void (isFirst && ref.current?.scrollIntoView({ block: 'center' })), [isFirst]);
  const size = shownSize(page);
  const [left, top, width, height] = turnedBox(page, box, page.turn).map(
    (points, at) => `${(100 * points) / (size[at % 2] ?? 1)}%`,
  );
  return <div ref={ref} className="excerpt-highlight" style={{ left, top, width, height }} />;
}
