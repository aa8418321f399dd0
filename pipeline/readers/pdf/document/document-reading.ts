// Reads a PDF page by page, within the configured limits.
import type { Page, PdfDocument } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import { pagesPerTimeLimit, type ReadLimits } from '#pipeline/system/limits.ts';
import type { ErrorCode } from '#schemas/failure.ts';
import type { DocumentInfo, PageModel } from '#schemas/pages.ts';
import type { DocumentFaultCode } from '../messages.ts';
import { blankPage, frameOf, PageTooFull, readPage } from '../page/page-reading.ts';
import { core } from '../patches/pdfjs.ts';
import { limitStreams, streamsStopped } from '../patches/stream-limits.ts';
import { documentActions, pageActions } from './active-content.ts';
import { documentInfo } from './document-info.ts';
import { codeOf, type OpenPdf, openPdf } from './open-pdf.ts';

/** An error that fails the whole document. */
export class DocumentError extends Error {
  override readonly name = 'DocumentError';
  readonly code: DocumentFaultCode;

  constructor(code: DocumentFaultCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** Emits each page as soon as it is read. Rejects with a `DocumentError`. */
export async function readPdf(
  bytes: Uint8Array,
  limits: ReadLimits,
  onPage: (page: PageModel) => void,
): Promise<DocumentInfo> {
  limitStreams(limits.streamBytes);
  const pdf = await opened(bytes);
  try {
    rejectUnsupported(pdf.document);
    return await readPages(pdf, limits, onPage);
  } finally {
    await pdf.close();
  }
}

async function opened(bytes: Uint8Array): Promise<OpenPdf> {
  try {
    return await openPdf(bytes);
  } catch (error) {
    rejectOversizedStreams();
    const code = codeOf(error);
    throw new DocumentError(code, openErrorMessages[code], { cause: error });
  }
}

const openErrorMessages: Readonly<Record<ReturnType<typeof codeOf>, string>> = {
  encrypted: 'The PDF can only be opened with a password.',
  not_pdf: 'The file has a PDF header but no valid PDF structure; it may be truncated.',
  malformed: 'The PDF is damaged: its page tree cannot be read.',
};

function rejectOversizedStreams(): void {
  if (streamsStopped() === 0) return;
  throw new DocumentError('limit', 'The PDF contains a stream that decompresses to more than the limit `streamBytes`.');
}

/** Rejects XFA forms and PDF portfolios, whose pages are only placeholders. */
function rejectUnsupported({ catalog, numPages }: PdfDocument): void {
  const form = catalog.acroForm;
  const fields = form?.getArray('Fields');
  const isEmptyForm = !Array.isArray(fields) || fields.length === 0;
  if (form?.has('XFA') && (catalog.needsRendering || isEmptyForm)) {
    throw new DocumentError(
      'unsupported',
      'The PDF is an XFA form: its pages are generated only when it is opened in Adobe Reader.',
    );
  }
  if (catalog.collection !== null && (catalog.attachments?.size ?? 0) > 0 && numPages <= 1) {
    throw new DocumentError('unsupported', 'The PDF is a portfolio: a cover page around other files.');
  }
}

async function readPages(pdf: OpenPdf, limits: ReadLimits, onPage: (page: PageModel) => void): Promise<DocumentInfo> {
  const { document } = pdf;
  const active = new Set<string>();
  documentActions(document, active);
  const last = Math.min(document.numPages, limits.pages);
  const nextDeadline = (): number => performance.now() + limits.budgetSeconds * 1000;
  let deadline = nextDeadline();
  const failures: (string | null)[] = [];
  let characters = 0;
  for (let number = 1; number <= last && (number === 1 || performance.now() < deadline); number += 1) {
    const page = await pageOrFailure(pdf, number, limits, active);
    rejectOversizedStreams();
    characters += page.words.reduce((sum, { text }) => sum + text.length + 1, 0);
    if (characters > limits.characters) break;
    onPage(page);
    failures.push(page.failed);
    if (number % pagesPerTimeLimit === 0) deadline = nextDeadline();
  }
  const cutBy = characters > limits.characters ? 'characters' : failures.length < last ? 'budgetSeconds' : undefined;
  rejectUnreadable(failures, cutBy);
  return { ...(await documentInfo(document, failures.length, active)), ...(cutBy && { cutBy }) };
}

/** `failures` has the error code or null of each emitted page. */
function rejectUnreadable(failures: readonly (string | null)[], cutBy: DocumentInfo['cutBy']): void {
  if (failures.includes(null)) return;
  if (cutBy === 'budgetSeconds')
    throw new DocumentError('limit', 'No page was read within the time limit `budgetSeconds`.');
  if (failures.includes('limit') || cutBy === 'characters') {
    throw new DocumentError(
      'limit',
      'The pages have more characters than the limits `pageCharacters` or `characters`.',
    );
  }
  throw new DocumentError('malformed', 'No page of the PDF can be read.');
}

/** An unreadable page is marked as failed and does not fail the document. */
async function pageOrFailure(
  pdf: OpenPdf,
  number: number,
  limits: ReadLimits,
  active: Set<string>,
): Promise<PageModel> {
  let page: Page | null = null;
  try {
    page = await pdf.document.getPage(number - 1);
    rejectMissingContent(page);
    pageActions(page, pdf.document, active);
    return await readPage(pdf, page, number, limits);
  } catch (error) {
    const failed: ErrorCode = error instanceof PageTooFull ? 'limit' : 'malformed';
    return { ...blankPage(number, frameOf(page)), failed };
  }
}

/** pdf.js treats a missing content stream as an empty page, but a truly empty page has no Contents entry. */
function rejectMissingContent({ pageDict, content }: Page): void {
  if (!pageDict.has('Contents') || content instanceof core.BaseStream) return;
  const parts = Array.isArray(content) ? content : [null];
  if (parts.length > 0 && parts.every((part) => !(part instanceof core.BaseStream))) {
    throw new DocumentError('malformed', 'The content of the page is missing.');
  }
}
