// Copies pages that are nothing but images into a PDF/A file, without recompressing them. It works by allowlist.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  decodePDFRawStream,
  PDFArray,
  PDFDict,
  PDFName,
  type PDFObject,
  type PDFPage,
  PDFRawStream,
} from '@cantoo/pdf-lib';
import { addCompressed, type PdfObjects } from '#pipeline/readers/pdf/writing/objects.ts';
import type { ImagePage } from '../pdfa.ts';

/** The page has something that PDF/A-2 forbids, or that is not known to be allowed. */
export class NotArchival extends Error {}

const setOf = (names: string): ReadonlySet<string> => new Set(names.split(' '));

/** Drawing images, clipping and plain rectangles. */
const operators = setOf('q Q cm Do re m l h W W* n f f* g G rg RG w j J');
/** The entries that are copied. */
const streamKeys = setOf(
  '/Type /Subtype /Width /Height /BitsPerComponent /ColorSpace /Filter /DecodeParms /Decode /ImageMask /Mask /SMask /N',
);
const names = setOf(
  '/XObject /Image /DeviceGray /DeviceRGB /Indexed /ICCBased ' +
    '/FlateDecode /DCTDecode /CCITTFaxDecode /JBIG2Decode /RunLengthDecode /ASCII85Decode /ASCIIHexDecode',
);
/** A text object that shows nothing, as some libraries write on every page. */
const emptyText = /\bBT\s[^()<>[\]]{0,200}?ET\b/gu;
const operand = /^(?:[-+]?\d{0,5}\.?\d{0,12}|\/[\w.-]{1,100})$/u;
/** Bytes. Longer content is more than a list of images. */
const maxContent = 1_000_000;
/** The deepest allowed value is the profile of the base of a mask's palette. */
const maxDepth = 8;

/** Throws `NotArchival`. */
export function copyImagePage(pdf: PdfObjects, { node }: PDFPage): Pick<ImagePage, 'drawing' | 'images'> {
  if (node.Annots()?.size() || node.has(PDFName.of('UserUnit'))) throw new NotArchival();
  const contents: unknown = node.Contents();
  const parts = contents instanceof PDFArray ? contents.asArray().map((part) => node.context.lookup(part)) : [contents];
  const content = parts.flatMap((part) => (part === undefined ? [] : decoded(part).toString('latin1'))).join('\n');
  if (content.length > maxContent) throw new NotArchival();
  const tokens = content.replaceAll(emptyText, ' ').replaceAll('/', ' /').trim().split(/\s+/u);
  if (!tokens.every((token) => operators.has(token) || operand.test(token))) throw new NotArchival();
  const count = (operator: string): number => tokens.filter((token) => token === operator).length;
  if (count('q') !== count('Q')) throw new NotArchival();
  const xObjects = node.Resources()?.lookupMaybe(PDFName.of('XObject'), PDFDict);
  const images = [...new Set(tokens.filter((token) => token.startsWith('/')))].map((name) => {
    const image = xObjects?.lookup(PDFName.of(name.slice(1)));
    if (!(image instanceof PDFRawStream) || image.dict.has(PDFName.of('OC'))) throw new NotArchival();
    return `${name} ${copied(pdf, image, 0)}`;
  });
  return { drawing: tokens.join(' '), images: images.join(' ') };
}

function decoded(stream: unknown): Buffer {
  if (!(stream instanceof PDFRawStream)) throw new NotArchival();
  return Buffer.from(decodePDFRawStream(stream).decode());
}

/** The value in PDF syntax. Its streams are added to `pdf`. */
function copied(pdf: PdfObjects, value: PDFObject | undefined, depth: number): string {
  if (depth > maxDepth) throw new NotArchival();
  const entries = (dict: PDFDict, keys: PDFName[]): string =>
    keys.map((key) => `${key} ${copied(pdf, dict.lookup(key), depth + 1)}`).join(' ');
  if (value instanceof PDFRawStream) {
    if (value.dict.has(PDFName.of('N'))) checkProfile(decoded(value), String(value.dict.lookup(PDFName.of('N'))));
    const keys = value.dict.keys().filter((key) => streamKeys.has(key.asString()));
    return pdf.add(entries(value.dict, keys), value.contents);
  }
  if (value instanceof PDFDict) return `<< ${entries(value, value.keys())} >>`;
  if (value instanceof PDFArray)
    return `[${Array.from(value.asArray().keys(), (at) => copied(pdf, value.lookup(at), depth + 1)).join(' ')}]`;
  if (value === PDFName.of('DeviceCMYK')) return cmykSpace(pdf);
  if (value === undefined || (value instanceof PDFName && !names.has(value.asString()))) throw new NotArchival();
  return value.toString();
}

/** ISO 19005-2, 6.2.4.2: the version, device class and colour space in the profile's header. */
function checkProfile(profile: Buffer, components: string): void {
  const space = { 1: 'GRAY', 3: 'RGB ' }[components];
  const isAllowed = setOf('prtr mntr scnr spac').has(profile.toString('latin1', 12, 16)) && (profile[8] ?? 5) < 5;
  if (!isAllowed || profile.toString('latin1', 16, 20) !== space) throw new NotArchival();
}

const cmykSpaces = new WeakMap<PdfObjects, string>();

/** The output intent is RGB, so CMYK needs a profile of its own. */
function cmykSpace(pdf: PdfObjects): string {
  const file = fileURLToPath(import.meta.resolve('pdfjs-dist/iccs/CGATS001Compat-v2-micro.icc'));
  return cmykSpaces.getOrInsertComputed(pdf, () => `[/ICCBased ${addCompressed(pdf, readFileSync(file), '/N 4')}]`);
}
