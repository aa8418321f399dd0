// What ALTO, PAGE XML and hOCR have in common: pages of regions, lines and words, in the units of their file.
import * as z from 'zod';
import { boxSchema, pageTranscription, textStyle } from '#schemas/pages.ts';

const point = z.tuple([z.number(), z.number()]);
export type Point = z.infer<typeof point>;

/** It has no confidence, because every program has its own scale. */
const transcribedWord = z.strictObject({
  /** Without spaces. A word that is broken at the end of its line ends in a hyphen or `¬`. */
  text: z.string().min(1),
  /** A part of a broken word as the whole word spells it, if that differs. Needs store format 5. */
  spelled: z.string().min(1).optional(),
  box: boxSchema.optional(),
  bold: z.literal(true).optional(),
  struck: z.literal(true).optional(),
  /** Redacted by the archive. */
  blackened: z.literal(true).optional(),
});
export type TranscribedWord = z.infer<typeof transcribedWord>;

const transcribedLine = z.strictObject({
  box: boxSchema.optional(),
  /** In the direction of writing. */
  baseline: z.array(point).min(2).optional(),
  words: z.array(transcribedWord).min(1),
});
export type TranscribedLine = z.infer<typeof transcribedLine>;

const transcribedRegion = z.strictObject({
  box: boxSchema.optional(),
  /** Omitted for the body text. */
  furniture: textStyle.shape.furniture,
  /** The number of its table on the page, its row and its column. */
  cell: z.tuple([z.number(), z.number(), z.number()]).optional(),
  lines: z.array(transcribedLine).min(1),
});
export type TranscribedRegion = z.infer<typeof transcribedRegion>;

export const transcribedPage = z.strictObject({
  /** The image that the file names, as it is written there. */
  image: z.string().optional(),
  /** Width and height. Without them, the coordinates are in `unit`. */
  size: point.optional(),
  unit: z.enum(['pixel', 'mm10', 'inch1200']),
  /** The y axis points up, from the bottom of the image. */
  upwards: z.literal(true).optional(),
  /** In reading order. */
  regions: z.array(transcribedRegion),
  /** Areas that the archive has redacted. */
  blackened: z.array(boxSchema).optional(),
  /** The language model that wrote the text, as an export of minutebook names it. */
  model: z.string().optional(),
});
export type TranscribedPage = z.infer<typeof transcribedPage>;

export const transcription = z.strictObject({
  format: pageTranscription.shape.format,
  /** The software that the file names. */
  producer: z.string().nullable(),
  pages: z.array(transcribedPage),
});
export type Transcription = z.infer<typeof transcription>;

/** As the converter sends it. `json` is a `transcribedPage`, which is validated when it is used. */
export const packedTranscription = transcription.extend({
  pages: z.array(z.strictObject({ image: z.string().optional(), hasText: z.boolean(), json: z.string().optional() })),
});
export type PackedTranscription = z.infer<typeof packedTranscription>;

/** The physical pages of a METS file in order, each with the addresses of its files. */
export const mets = z.strictObject({ format: z.literal('mets'), pages: z.array(z.array(z.string())) });
export type Mets = z.infer<typeof mets>;
