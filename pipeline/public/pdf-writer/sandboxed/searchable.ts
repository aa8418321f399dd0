// Writes a copy of an original with text layers and bookmarks: as PDF/A if it is only images, otherwise amended.
import { closeSync, openSync, writeFileSync } from 'node:fs';
import {
  decodePDFRawStream,
  PDFDict,
  type PDFDocument,
  PDFHexString,
  PDFName,
  PDFNumber,
  type PDFObject,
  PDFObjectParser,
  type PDFPage,
  PDFRawStream,
  PDFRef,
} from '@cantoo/pdf-lib';
import { type Bounds, boundsOf, intersection } from '#pipeline/readers/pdf/matrix.ts';
import { pageFrame } from '#pipeline/readers/pdf/page/page-frame.ts';
import { type GlyphlessFont, startFont } from '#pipeline/readers/pdf/writing/glyphless-font.ts';
import { addCompressed, type PdfObjects } from '#pipeline/readers/pdf/writing/objects.ts';
import { addOutline, type LastEntry, type PageTarget } from '../bookmarks.ts';
import { addPageImage } from '../image-object.ts';
import { fontName, inverse, invisibleText } from '../invisible-text.ts';
import type { LayerPage, SearchableRequest } from '../messages.ts';
import { startPdfA } from '../pdfa.ts';
import { copyImagePage, NotArchival } from './image-pages.ts';
import { loadOriginal } from './original.ts';

/** Points. The page sizes that PDF/A-2 allows. */
const pageSide = { min: 3, max: 14_400 } as const;
/** The PDF/A identification in XMP, as an element or an attribute, and its namespace. */
const pdfaClaim =
  /<pdfaid:(\w{1,20})\b[^>]{0,200}>[^<]{0,200}<\/pdfaid:\1>|\s(?:pdfaid:\w{1,20}|xmlns:pdfaid)\s{0,9}=\s{0,9}["'][^"']{0,50}["']/gu;

export async function writeSearchable(request: SearchableRequest): Promise<void> {
  const document = await loadOriginal(request);
  for (const [index, page] of request.pages.entries())
    if (page.replacesLayer) await replaceWithImage(document.getPage(index), page, request.path);
  try {
    writeArchival(document, request);
  } catch (error) {
    if (!(error instanceof NotArchival)) throw error;
    amend(document, request);
    writeFileSync(request.output, await document.save({ addDefaultPage: false, updateFieldAppearances: false }));
  }
}

/** A text layer cannot be told from the page's other text, so the page is replaced with what it shows. */
async function replaceWithImage(page: PDFPage, shape: LayerPage, path: string): Promise<void> {
  const { renderContent } = await import('./render.ts');
  const [width, height] = shape.rotation % 180 === 0 ? [shape.width, shape.height] : [shape.height, shape.width];
  const image = await renderContent(path, { number: shape.number, width, height, rotation: 0 });
  const pdf = objectsOf(page.doc);
  const { drawing, images } = addPageImage(pdf, image, visibleBounds(page));
  page.node.set(PDFName.of('Contents'), parsed(page.doc, addCompressed(pdf, drawing)));
  page.node.set(PDFName.of('Resources'), parsed(page.doc, `<< /XObject << ${images} >> >>`));
}

function writeArchival(document: PDFDocument, request: SearchableRequest): void {
  // The original's own bookmarks are kept only by amending it.
  if (request.pages.length !== document.getPageCount() || existingOutline(document)) throw new NotArchival();
  const descriptor = openSync(request.output, 'w');
  try {
    const pdf = startPdfA(descriptor);
    for (const [index, { number, rotation, lines, keepsOwnRotation }] of request.pages.entries()) {
      const page = document.getPage(index);
      const bounds = visibleBounds(page);
      const sides = [bounds[2] - bounds[0], bounds[3] - bounds[1]];
      if (sides.some((side) => side < pageSide.min || side > pageSide.max)) throw new NotArchival();
      const shown = keepsOwnRotation ? page.getRotation().angle : rotation;
      pdf.addPage({ number, rotation, shown, lines, bounds, ...copyImagePage(pdf.objects, page) });
    }
    pdf.finish(request);
  } finally {
    closeSync(descriptor);
  }
}

function amend(document: PDFDocument, { pages, bookmarks, title, subject, language }: SearchableRequest): void {
  const { catalog } = document;
  const pdf = objectsOf(document);
  let font: GlyphlessFont | undefined;
  const targets = new Map<number, PageTarget>();
  for (const [index, { number, rotation, lines, keepsOwnRotation }] of pages.entries()) {
    const page = document.getPage(index);
    const unit = page.node.lookupMaybe(PDFName.of('UserUnit'), PDFNumber)?.asNumber() ?? 1;
    const toUser = inverse(pageFrame(visibleBounds(page), rotation, unit).toDisplay);
    targets.set(number, { reference: page.ref.toString(), toUser });
    if (lines.length === 0) continue;
    font ??= startFont(pdf);
    if (!keepsOwnRotation) page.node.set(PDFName.of('Rotate'), PDFNumber.of(rotation));
    page.node.setFontDictionary(PDFName.of(fontName), referenceOf(font.reference));
    // First, because the page's own content may leave any graphics state behind.
    const layer = addCompressed(pdf, `q\n${invisibleText(lines, font, toUser)}\nQ\n`);
    const contents = page.node.normalizedEntries().Contents?.asArray() ?? [];
    page.node.set(PDFName.of('Contents'), document.context.obj([referenceOf(layer), ...contents]));
  }
  font?.finish();
  if (bookmarks.length > 0)
    catalog.set(PDFName.of('Outlines'), referenceOf(addOutline(pdf, bookmarks, targets, existingOutline(document))));
  if (!document.getTitle()) document.setTitle(title);
  if (subject) document.setSubject(`${document.getSubject() ?? ''} ${subject}`.trim());
  if (!catalog.has(PDFName.of('Lang'))) document.setLanguage(language);
  dropPdfAClaim(document);
}

/** The original's outline, as one collapsed entry. */
function existingOutline(document: PDFDocument): LastEntry | undefined {
  const reference = document.catalog.get(PDFName.of('Outlines'));
  const root = document.context.lookup(reference);
  if (!(reference instanceof PDFRef && root instanceof PDFDict && root.has(PDFName.of('First')))) return undefined;
  return {
    reference: reference.toString(),
    link(parent, previous) {
      const count = root.lookupMaybe(PDFName.of('Count'), PDFNumber)?.asNumber() || 1;
      root.delete(PDFName.of('Type'));
      root.set(PDFName.of('Title'), PDFHexString.fromText('Original bookmarks'));
      root.set(PDFName.of('Count'), PDFNumber.of(-Math.abs(count)));
      root.set(PDFName.of('Parent'), referenceOf(parent));
      if (previous) root.set(PDFName.of('Prev'), referenceOf(previous));
    },
  };
}

/** Nothing here checks that the original conformed, or that it still does. */
function dropPdfAClaim({ catalog, context }: PDFDocument): void {
  const reference = catalog.get(PDFName.of('Metadata'));
  const stream = context.lookup(reference);
  if (!(reference instanceof PDFRef && stream instanceof PDFRawStream)) return;
  const xmp = Buffer.from(decodePDFRawStream(stream).decode()).toString('latin1').replaceAll(pdfaClaim, '');
  context.assign(reference, context.stream(Buffer.from(xmp, 'latin1'), { Type: 'Metadata', Subtype: 'XML' }));
}

function visibleBounds(page: PDFPage): Bounds {
  const [media, crop] = [page.getMediaBox(), page.getCropBox()].map(({ x, y, width, height }) =>
    boundsOf([x, y, x + width, y + height]),
  );
  if (!media) throw new Error('The page has no size.');
  return (crop && intersection(media, crop)) ?? media;
}

const referenceOf = (reference: string): PDFRef => PDFRef.of(Number.parseInt(reference, 10));

function parsed({ context }: PDFDocument, syntax: string): PDFObject {
  return PDFObjectParser.forBytes(Buffer.from(`${syntax} `, 'latin1'), context).parseObject();
}

function objectsOf(document: PDFDocument): PdfObjects {
  const reserve = (): string => document.context.nextRef().toString();
  return {
    reserve,
    add(entries, stream, reference = reserve()) {
      const dict = parsed(document, `<< ${entries} >>`);
      const object = stream && dict instanceof PDFDict ? PDFRawStream.of(dict, stream) : dict;
      document.context.assign(referenceOf(reference), object);
      return reference;
    },
  };
}
