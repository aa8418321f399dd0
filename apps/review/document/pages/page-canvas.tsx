// Draws one page of a PDF. After a zoom, the old image stays until the new one is complete.
import type { PDFDocumentProxy } from 'pdfjs-dist';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { messages } from '../messages/page.ts';
import type { PageView } from './page-view.ts';

interface Drawing {
  readonly pdf: PDFDocumentProxy;
  readonly number: number;
  /** Clockwise degrees. Replaces the PDF's own rotation, because OCR may have turned the page. */
  readonly rotation: number;
  /** CSS pixels. */
  readonly width: number;
}

/** The largest canvas that all browsers allow. */
const maxCanvasPixels = 2 ** 24;

export function PageCanvas({ pdf, number, rotation, width, onDrawn }: Drawing & Pick<PageView, 'onDrawn'>): ReactNode {
  const t = useMessages(messages);
  const ref = useRef<HTMLDivElement>(null);
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => {
    const abort = new AbortController();
    const show = ([canvas, ownRotation]: [HTMLCanvasElement | null, number]): void => {
      if (abort.signal.aborted) return;
      if (canvas) ref.current?.replaceChildren(canvas);
      setFailed(canvas === null);
      onDrawn(number, ownRotation);
    };
    draw({ pdf, number, rotation, width }, abort.signal).then(show, () => show([null, 0]));
    return () => abort.abort();
  }, [pdf, number, rotation, width, onDrawn]);
  return (
    <>
      <div ref={ref} className="page-canvas" />
      {hasFailed && <p className="notice danger">{t.pageFailed}</p>}
    </>
  );
}

/** Also gives the rotation that the page has in the PDF. */
async function draw(
  { pdf, number, rotation, width }: Drawing,
  signal: AbortSignal,
): Promise<[HTMLCanvasElement, number]> {
  const page = await pdf.getPage(number);
  signal.throwIfAborted();
  const size = page.getViewport({ scale: 1, rotation });
  const scale = Math.min(
    (width * devicePixelRatio) / size.width,
    Math.sqrt(maxCanvasPixels / size.width / size.height),
  );
  const viewport = page.getViewport({ scale, rotation });
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(viewport.width);
  canvas.height = Math.round(viewport.height);
  const task = page.render({ canvas, viewport });
  signal.addEventListener('abort', () => task.cancel());
  // Decoded scans would otherwise stay in memory for every page that was visited.
  await task.promise.finally(() => page.cleanup());
  return [canvas, page.rotate];
}
