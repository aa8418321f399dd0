// Shows the page of a sum with the sum highlighted, and the pages beside it, on which its decision may stand.
import { type ReactNode, useEffect, useRef } from 'react';
import type { SumToCheck } from '../../../../catalogue/browse/largest-sums.ts';
import { turnedBox } from '../../../../extractors/layout/geometry/rotation.ts';
import type { Box } from '../../../../schemas/pages.ts';
import type { MinutesRecord } from '../../../../schemas/record.ts';
import { lineBoxes } from '../../document/pages/geometry.ts';
import { PageCanvas } from '../../document/pages/page-canvas.tsx';
import { type ShownPage, shownSize, usePageView } from '../../document/pages/page-view.ts';
import { usePdf } from '../../document/pages/pdf.ts';
import { useDocument, usePageWords } from '../../document/queries.ts';
import { useMessages } from '../../frame/language.tsx';
import { ErrorState, QueryState } from '../../ui/states.tsx';
import { largestMessages } from './messages.ts';

/** CSS pixels. A narrower window scales the image down. */
const pageWidth = 900;

export function SumOnPage({ sum }: { readonly sum: SumToCheck }): ReactNode {
  const t = useMessages(largestMessages);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <section className="largest-pages" aria-label={t.page(sum.page ?? 1)} tabIndex={0}>
      <QueryState query={useDocument(sum.document)}>{({ record }) => <Pages record={record} sum={sum} />}</QueryState>
    </section>
  );
}

function Pages({ record, sum }: { readonly record: MinutesRecord; readonly sum: SumToCheck }): ReactNode {
  const pdf = usePdf(record.file);
  const { pages, onDrawn } = usePageView(record, true);
  const number = sum.page ?? pages[0]?.number ?? 1;
  const words = usePageWords(record, number, true).data;
  if (pdf instanceof Error) return <ErrorState error={pdf} />;
  const lines = words?.textSha256 === record.extraction.textSha256 ? words.lines : [];
  // The offsets of an outdated record refer to another text, but its boxes still hold.
  const stored = record.items
    .flatMap(({ decisions }) => decisions.flatMap(({ amounts }) => amounts.flatMap(({ evidence = [] }) => evidence)))
    .find(({ start }) => start === sum.start);
  const box = stored?.box ?? lineBoxes(lines, { start: sum.start ?? 0, end: sum.end ?? 0 })[0];
  return pages
    .filter((page) => Math.abs(page.number - number) <= (box ? 1 : 0))
    .map((page) => (
      <div
        key={page.number}
        className="largest-sheet"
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
        {page.number === number && box && <Highlight key={`${sum.id} ${page.turn}`} page={page} box={box} />}
      </div>
    ));
}

function Highlight({ page, box }: { readonly page: ShownPage; readonly box: Box }): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => void ref.current?.scrollIntoView({ block: 'center' }), []);
  const size = shownSize(page);
  const [left, top, width, height] = turnedBox(page, box, page.turn).map(
    (points, at) => `${(100 * points) / (size[at % 2] ?? 1)}%`,
  );
  return <div ref={ref} className="largest-highlight" style={{ left, top, width, height }} />;
}
