// Writes a PDF/A-2b file from page images, with invisible text and bookmarks, one page at a time.
import { buildPDFAMetadata, getDefaultSRGBProfile } from '@cantoo/pdf-lib';
import type { Bounds, Matrix } from '#pipeline/readers/pdf/matrix.ts';
import { pageFrame } from '#pipeline/readers/pdf/page/page-frame.ts';
import { startFont } from '#pipeline/readers/pdf/writing/glyphless-font.ts';
import {
  addCompressed,
  numbers,
  type PdfObjects,
  startPdf,
  textString,
} from '#pipeline/readers/pdf/writing/objects.ts';
import { addOutline, type Bookmark, type PageTarget } from './bookmarks.ts';
import { fontName, inverse, invisibleText, type TextLine } from './invisible-text.ts';

export interface Description {
  readonly title: string;
  readonly subject?: string | undefined;
  /** BCP 47. */
  readonly language: string;
  readonly bookmarks: readonly Bookmark[];
}

export interface ImagePage {
  /** In the original. */
  readonly number: number;
  readonly bounds: Bounds;
  /** That of the page on which the lines were measured. */
  readonly rotation: number;
  /** The rotation at which the page is shown, if it is another. */
  readonly shown?: number;
  /** Operators that draw the images. */
  readonly drawing: string;
  /** The entries of the XObject resources. */
  readonly images: string;
  readonly lines: readonly TextLine[];
}

export interface PdfA {
  readonly objects: PdfObjects;
  addPage(page: ImagePage): void;
  finish(description: Description): void;
}

export function startPdfA(descriptor: number): PdfA {
  const pdf = startPdf(descriptor, { identified: true });
  const font = startFont(pdf);
  const targets = new Map<number, PageTarget>();
  return {
    objects: pdf,
    addPage({ number, bounds, rotation, shown = rotation, drawing, images, lines }) {
      const toUser: Matrix = inverse(pageFrame(bounds, rotation, 1).toDisplay);
      const contents = addCompressed(pdf, `q\n${drawing}\nQ\n${invisibleText(lines, font, toUser)}`);
      const resources = `/XObject << ${images} >> /Font << /${fontName} ${font.reference} >>`;
      const frame = `/MediaBox [${numbers(bounds)}] /Rotate ${shown}`;
      const page = `/Type /Page /Parent ${pdf.tree} ${frame} /Contents ${contents} /Resources << ${resources} >>`;
      targets.set(number, { reference: pdf.add(page), toUser });
    },
    finish({ title, subject, language, bookmarks }) {
      font.finish();
      const xmp = buildPDFAMetadata({
        conformance: { part: 2, level: 'B' },
        title,
        ...(subject && { subject }),
        producer: 'minutebook',
      });
      const profile = addCompressed(pdf, getDefaultSRGBProfile(), '/N 3');
      const intent = `/S /GTS_PDFA1 /OutputConditionIdentifier (sRGB IEC61966-2.1) /DestOutputProfile ${profile}`;
      const catalog = [
        `/Metadata ${pdf.add('/Type /Metadata /Subtype /XML', Buffer.from(xmp))}`,
        `/OutputIntents [<< /Type /OutputIntent ${intent} >>]`,
        `/Lang (${language.replaceAll(/[^\w-]/gu, '')}) /ViewerPreferences << /DisplayDocTitle true >>`,
        bookmarks.length > 0 ? `/Outlines ${addOutline(pdf, bookmarks, targets)}` : '',
      ];
      const pages = Array.from(targets.values(), ({ reference }) => reference);
      const note = subject ? ` /Subject ${textString(subject)}` : '';
      pdf.finish(pages, catalog.join(' '), `/Title ${textString(title)}${note} /Producer (minutebook)`);
    },
  };
}
