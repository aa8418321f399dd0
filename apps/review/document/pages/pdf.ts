// Opens an original with pdf.js. Only its canvas renderer is used, so a PDF's scripts, forms and links stay inert.
import type { getDocument, PDFDocumentProxy } from 'pdfjs-dist';
import workerUrl from 'pdfjs-dist/legacy/build/pdf.worker.min.mjs?url';
import { useEffect, useState } from 'react';
import { request } from '#apps/review/frame/api.ts';
import type { FileFacts } from '#schemas/record.ts';

/** Up to this size, one request is faster than many ranges. */
const maxWholeBytes = 8 * 2 ** 20;

/** Larger than an A2 sheet at 600 dpi. */
const maxImagePixels = 150e6;

/** The file that was opened last stays open, because the meetings of a volume are read one after another. */
let opened: { readonly url: string; readonly pdf: Promise<PDFDocumentProxy>; readonly abort: AbortController } | null =
  null;

// The legacy build also runs in browsers that are a few years old.
const loadPdfjs = () => import('pdfjs-dist/legacy/build/pdf.mjs');

async function load(url: string, size: number, abort: AbortController): Promise<PDFDocumentProxy> {
  const { PDFDataRangeTransport } = await loadPdfjs();
  const range = new PDFDataRangeTransport(size, null);
  range.requestDataRange = (begin, end) => {
    request(url, { headers: { range: `bytes=${begin}-${end - 1}` }, signal: abort.signal })
      .then(async (response) => range.onDataRange(begin, new Uint8Array(await response.arrayBuffer())))
      .catch((error: unknown) => abort.abort(error));
  };
  return openPdf(size > maxWholeBytes ? { range, disableStream: true, disableAutoFetch: true } : { url }, abort.signal);
}

export async function openPdf(
  source: Parameters<typeof getDocument>[0],
  signal: AbortSignal,
): Promise<PDFDocumentProxy> {
  const pdfjs = await loadPdfjs();
  signal.throwIfAborted();
  pdfjs.GlobalWorkerOptions.workerSrc = workerUrl;
  const task = pdfjs.getDocument({
    ...source,
    cMapUrl: '/pdfjs/cmaps/',
    iccUrl: '/pdfjs/iccs/',
    standardFontDataUrl: '/pdfjs/standard_fonts/',
    wasmUrl: '/pdfjs/wasm/',
    enableXfa: false,
    maxImageSize: maxImagePixels,
    verbosity: 0,
  });
  signal.addEventListener('abort', () => void task.destroy().catch(() => undefined));
  return task.promise;
}

/** Null while it loads. A range that fails later also turns it into an error. */
export function usePdf(file: FileFacts): PDFDocumentProxy | Error | null {
  const url = `/v1/documents/${file.sha256}/${file.revised ? 'revised' : 'original'}`;
  // Revised pages are not served in ranges.
  const size = file.revised ? 0 : file.size;
  const [result, setResult] = useState<PDFDocumentProxy | Error | null>(null);
  useEffect(() => {
    if (opened?.url !== url || opened.abort.signal.aborted) {
      opened?.abort.abort();
      const abort = new AbortController();
      opened = { url, abort, pdf: load(url, size, abort) };
    }
    const { pdf, abort } = opened;
    const fail = (): void => setResult(new Error(String(abort.signal.reason)));
    abort.signal.addEventListener('abort', fail);
    pdf.then(setResult, (error: unknown) => abort.abort(error));
    return () => abort.signal.removeEventListener('abort', fail);
  }, [url, size]);
  return result;
}
