// Opens a PDF with the pdf.js parser.
import type { Handler, PdfDocument, TranslatedFont } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import { type FontFace, fontFace } from '../text/font-face.ts';
import { type Layers, layersOf } from './optional-content.ts';
import { packageData, parserOptions } from './package-data.ts';
import '../patches/error-recovery.ts';
import { core } from '../patches/pdfjs.ts';
import '../patches/skip-images.ts';

export interface OpenPdf {
  readonly document: PdfDocument;
  readonly handler: Handler;
  readonly layers: Layers;
  /** Fonts loaded so far, by their pdf.js name. */
  readonly fonts: ReadonlyMap<string, FontFace>;
  close(): Promise<void>;
}

/** The loaded fonts of each open document. */
const fontsByHandler = new WeakMap<Handler, Map<string, FontFace>>();

core.TranslatedFont.prototype.send = function send(this: TranslatedFont, handler: Handler): void {
  const loaded = fontsByHandler.get(handler);
  if (loaded !== undefined && !loaded.has(this.loadedName)) loaded.set(this.loadedName, fontFace(this, loaded.size));
};

/** Rejects with pdf.js exceptions; `codeOf` maps them to error codes. */
export async function openPdf(bytes: Uint8Array): Promise<OpenPdf> {
  const fonts = new Map<string, FontFace>();
  const handler: Handler = { ...packageData };
  fontsByHandler.set(handler, fonts);
  const manager = new core.LocalPdfManager({
    source: bytes,
    docId: 'document',
    password: null,
    docBaseUrl: null,
    enableXfa: false,
    handler,
    evaluatorOptions: { ...parserOptions },
  });
  const close = async (): Promise<void> => {
    await manager.cleanup(true);
    manager.terminate(new Error('The document was closed'));
  };
  await initialise(manager);
  const { pdfDocument } = manager;
  return { document: pdfDocument, handler, fonts, layers: layersOf(pdfDocument.catalog.optionalContentConfig), close };
}

/** Retries in recovery mode if the cross-reference table is damaged. */
async function initialise(manager: { initDocument(recovering: boolean): Promise<void> }): Promise<void> {
  try {
    await manager.initDocument(false);
  } catch (error) {
    if (!(error instanceof core.XRefParseException)) throw error;
    await manager.initDocument(true);
  }
}

/** Maps a pdf.js exception class to an error code. */
export function codeOf(error: unknown): 'encrypted' | 'not_pdf' | 'malformed' {
  if (error instanceof core.PasswordException) return 'encrypted';
  if (error instanceof core.InvalidPDFException) return 'not_pdf';
  return 'malformed';
}
