// The pages of a meeting, as one scrolling column.

import { type ReactNode, useEffect, useRef } from 'react';
import { Link } from 'wouter';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Failure } from '#apps/review/ui/failure.tsx';
import { turnedBox } from '#extractors/layout/geometry/rotation.ts';
import { adjacentMeeting } from '../commands/navigation.ts';
import { messages } from '../messages/page.ts';
import { useWorkspace } from '../workspace.ts';
import { PageCanvas } from './page-canvas.tsx';
import { type Drag, PageOverlay } from './page-overlay.tsx';
import { type ShownPage, shownSize } from './page-view.ts';
import { usePdf } from './pdf.ts';
import { usePageLayout } from './scrolling.ts';
import { selectByKey } from './text-keys.ts';
import { Transcript } from './transcript.tsx';

export function Pages(): ReactNode {
  const t = useMessages(messages);
  const workspace = useWorkspace();
  const { record, view, cursor } = workspace;
  const pdf = usePdf(record.file);
  const { width, height, visible } = usePageLayout(workspace);
  const drag = useRef<Drag | null>(null);
  useCopy(cursor.span && view.text?.text.slice(cursor.span.start, cursor.span.end));
  useEffect(() => {
    const forget = (): void => {
      drag.current = null;
    };
    addEventListener('pointerdown', forget, true);
    return () => removeEventListener('pointerdown', forget, true);
  }, []);
  return (
    <>
      {pdf instanceof Error && <Failure error={pdf} title={t.pdfFailed} />}
      <div className="page-columns">
        <section
          ref={view.scrollRef}
          className="pdf-pages"
          aria-label={t.pages}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, and takes the keys that select text
          tabIndex={0}
          onKeyDown={(event) => selectByKey(event, workspace)}
        >
          <div style={{ width, height }}>
            {visible.map(({ index, start, size }) => {
              const page = view.pages[index];
              if (!page) return null;
              const { number, rotation, turn } = page;
              return (
                <div key={number} className="pdf-page" data-page={number} style={{ top: start, width, height: size }}>
                  {!(pdf instanceof Error) && (
                    <p className="state loading">
                      <span className="spinner" />
                      {t.pageLoading(number)}
                    </p>
                  )}
                  {pdf && !(pdf instanceof Error) && (
                    <PageCanvas
                      pdf={pdf}
                      number={number}
                      rotation={rotation + turn}
                      width={width}
                      onDrawn={view.onDrawn}
                    />
                  )}
                  <PageOverlay page={page} drag={drag} />
                  <OtherMeeting page={page} part="before" />
                  <OtherMeeting page={page} part="after" />
                </div>
              );
            })}
          </div>
        </section>
        {view.hasTranscript && <Transcript />}
      </div>
    </>
  );
}

/** Shades the part of a page that belongs to another meeting. */
function OtherMeeting({ page, part }: { readonly page: ShownPage; readonly part: 'before' | 'after' }): ReactNode {
  const t = useMessages(messages);
  const href = adjacentMeeting(useWorkspace(), part === 'before' ? -1 : 1);
  const [pageWidth, pageHeight] = shownSize(page);
  const across = (points: number): string => `${(100 * points) / pageWidth}%`;
  const down = (points: number): string => `${(100 * points) / pageHeight}%`;
  return page[part].map((box, index) => {
    const [x, y, width, height] = turnedBox(page, box, page.turn);
    const style = { left: across(x), top: down(y), width: across(width), height: down(height) };
    return (
      <div key={String(box)} className={`other-meeting ${part}`} style={style}>
        {href && index === 0 && (
          <Link className="button small" href={href}>
            {t.otherMeeting[part]}
          </Link>
        )}
      </div>
    );
  });
}

/** The browser does not know of the selection on the page, so it has to be put on the clipboard here. */
function useCopy(text: string | null | undefined): void {
  useEffect(() => {
    const copy = (event: ClipboardEvent): void => {
      if (!text || !document.activeElement?.matches('.pdf-pages')) return;
      event.clipboardData?.setData('text/plain', text);
      event.preventDefault();
    };
    document.addEventListener('copy', copy);
    return () => document.removeEventListener('copy', copy);
  }, [text]);
}
