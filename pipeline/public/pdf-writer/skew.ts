// Maps the boxes of OCR words, which are measured on the deskewed image, back to where the words are printed.
import * as z from 'zod';
import { identity, type Matrix } from '#pipeline/readers/pdf/matrix.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { Skew } from './invisible-text.ts';
import { type SkewedPart, skewedPart } from './messages.ts';
import type { PdfWriter } from './writer.ts';

/** The OCR cache has neither the centre of rotation nor the two angles of an open book, so the sandbox measures again. */
export async function skewOf(writer: PdfWriter, path: string, model: PageModel): Promise<Skew> {
  const { number, width, height, rotation, words, styles, layerFinding, redactionMarks = [] } = model;
  if (words.every(({ confidence }) => confidence === undefined)) return () => identity;
  const known =
    layerFinding === 'text-picture'
      ? words.filter((word) => word.confidence === undefined && !word.hidden && !styles[word.style]?.diagonal)
      : [];
  const erase = [...redactionMarks, ...known.map(({ box }) => box)];
  const page = { number, width, height, rotation };
  const parts = await writer.send({ kind: 'skew', path, page, erase }, z.array(skewedPart).max(2));
  return ([left, , wide]) => rotationOf(parts.findLast((part) => part.left <= left + wide / 2) ?? parts[0]);
}

function rotationOf(part: SkewedPart | undefined): Matrix {
  if (part === undefined) return identity;
  const [x, y] = part.centre;
  const [cos, sin] = [Math.cos((part.degrees * Math.PI) / 180), Math.sin((part.degrees * Math.PI) / 180)];
  return [cos, sin, -sin, cos, x - cos * x + sin * y, y - sin * x - cos * y];
}
