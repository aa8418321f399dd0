// Loads an original, or some of its pages, for amending.
import { readFileSync } from 'node:fs';
import {
  EncryptedPDFError,
  ParseSpeeds,
  PDFDict,
  PDFDocument,
  PDFInvalidObject,
  PDFName,
  PDFObjectCopier,
  PDFPage,
} from '@cantoo/pdf-lib';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { SearchableRequest } from '../messages.ts';

/** The meetings of a volume are cut from one parsed file. */
let volume: { readonly path: string; readonly document: PDFDocument } | null = null;

/** The document may be changed. Its pages begin with those of the request. */
export async function loadOriginal({ path, pages, pageCount, isPart }: SearchableRequest): Promise<PDFDocument> {
  if (volume?.path !== path) volume = null;
  const source = volume?.document ?? (await load(path));
  if (source.getPageCount() !== pageCount) throw new MinutebookError('malformed', 'The list of pages is damaged.');
  if (!isPart) {
    if (isSigned(source)) throw new MinutebookError('unsupported', 'Any change would break its digital signature.');
    volume = null;
    return source;
  }
  volume = { path, document: source };
  const part = await PDFDocument.create({ updateMetadata: false });
  const copier = PDFObjectCopier.for(source.context, part.context);
  for (const { number } of pages) {
    const node = copier.copy(withoutLinks(source.getPage(number - 1)));
    part.addPage(PDFPage.of(node, part.context.register(node), part));
  }
  // Without it, hidden layers would show.
  const layers = source.catalog.get(PDFName.of('OCProperties'));
  if (layers) part.catalog.set(PDFName.of('OCProperties'), copier.copy(layers));
  return part;
}

async function load(path: string): Promise<PDFDocument> {
  const options = { updateMetadata: false, parseSpeed: ParseSpeeds.Fastest, preserveXFA: true };
  const document = await PDFDocument.load(readFileSync(path), options).catch((error: unknown) => {
    throw error instanceof EncryptedPDFError ? new MinutebookError('encrypted', 'The PDF is encrypted.') : error;
  });
  if (document.context.enumerateIndirectObjects().some(([, object]) => object instanceof PDFInvalidObject))
    throw new MinutebookError('malformed', 'The PDF has damaged objects.');
  return document;
}

function isSigned({ context }: PDFDocument): boolean {
  const isSignature = (object: unknown): boolean => object instanceof PDFDict && object.has(PDFName.of('ByteRange'));
  return context
    .enumerateIndirectObjects()
    .some(([, object]) => isSignature(object) || (object instanceof PDFDict && object.values().some(isSignature)));
}

/** Removes the references to pages, through which a copy would take the whole volume along. */
function withoutLinks({ node }: PDFPage): PDFPage['node'] {
  node.delete(PDFName.of('B'));
  for (const reference of node.Annots()?.asArray() ?? []) {
    const annotation = node.context.lookup(reference);
    if (!(annotation instanceof PDFDict)) continue;
    const action = annotation.lookup(PDFName.of('A'));
    const isWebLink = action instanceof PDFDict && action.has(PDFName.of('URI'));
    for (const key of ['P', 'Dest', 'Parent', ...(isWebLink ? [] : ['A'])]) annotation.delete(PDFName.of(key));
  }
  return node;
}
