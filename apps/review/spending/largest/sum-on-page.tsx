// Shows the page of a sum with the sum highlighted, and the pages beside it, on which its decision may stand.
import type { ReactNode } from 'react';
import { Excerpt } from '#apps/review/document/pages/excerpt.tsx';
import { lineBoxes } from '#apps/review/document/pages/geometry.ts';
import { useDocument, usePageWords } from '#apps/review/document/queries.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { QueryState } from '#apps/review/ui/states.tsx';
import type { SumToCheck } from '#catalogue/browse/largest-sums.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { largestMessages } from './messages.ts';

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
  const page = sum.page ?? record.extraction.pages[0]?.number ?? 1;
  const words = usePageWords(record, page, true).data;
  const lines = words?.textSha256 === record.extraction.textSha256 ? words.lines : [];
  // The offsets of an outdated record refer to another text, but its boxes still hold.
  const stored = record.items
    .flatMap(({ decisions }) => decisions.flatMap(({ amounts }) => amounts.flatMap(({ evidence = [] }) => evidence)))
    .find(({ start }) => start === sum.start);
  const box = stored?.box ?? lineBoxes(lines, { start: sum.start ?? 0, end: sum.end ?? 0 })[0];
  return <Excerpt record={record} page={page} places={box ? [{ page, box }] : []} />;
}
