// The page model: what the reader hands over for one PDF, whether its words come from the text layer or from OCR.
import * as z from 'zod';

/** `[x, y, width, height]` in PDF points, origin at the top left of the page as displayed (rotation applied). */
export const boxSchema = z.tuple([z.number(), z.number(), z.number(), z.number()]);
export type Box = z.infer<typeof boxSchema>;

/** Why a reader of the printed page would not see a word; `visible` words carry no `hidden` key. */
export const hiddenReason = z.enum(['invisible', 'same-colour', 'covered', 'tiny', 'off-page', 'redacted']);
export type HiddenReason = z.infer<typeof hiddenReason>;

/** Why text of a TEI, Markdown, HTML or DOCX file is not typeset. With `unknown`, it may or may not be visible. */
export const omissionReason = z.enum([...hiddenReason.options, 'struck', 'unknown']);
export type OmissionReason = z.infer<typeof omissionReason>;

/** How glyphs look; words point to one by its index in `PageModel.styles`. */
export const textStyle = z.strictObject({
  font: z.string(),
  size: z.number().describe('height of the font in points as displayed, rounded to 0.1'),
  bold: z.boolean(),
  italic: z.boolean(),
  colour: z.string().describe('#rrggbb of the fill'),
  opacity: z.number().optional().describe('0..1; omitted when opaque'),
  descent: z.number().optional().describe('points from the baseline to the foot of the box; only for turned text'),
  diagonal: z.literal(true).optional().describe('the baseline is parallel to no edge of the page'),
  watermark: z
    .literal(true)
    .optional()
    .describe('read by OCR from grey shapes behind the text, or from a strip of the facing page'),
  struck: z.literal(true).optional().describe('a line is drawn through the text'),
  furniture: z.enum(['page-number', 'running-line', 'margin']).optional().describe('as a transcription marks it'),
  footnoteMark: z.literal(true).optional().describe('a superscript that refers to a note'),
});
export type TextStyle = z.infer<typeof textStyle>;

export const word = z.strictObject({
  text: z.string().min(1),
  box: boxSchema,
  baseline: z.number().describe('y of the baseline in points'),
  style: z.int().nonnegative(),
  turned: z
    .literal([90, 180, 270])
    .optional()
    .describe('clockwise rotation on the displayed page, in degrees; omitted when upright'),
  hidden: hiddenReason.optional(),
  garbled: z.literal(true).optional().describe('its font does not tell its letters, and OCR has not read them'),
  unknownAt: z.array(z.int()).optional().describe('if garbled in part, the offsets of its unknown characters'),
  paragraph: z.int().positive().optional().describe('in a tagged PDF, the number of its paragraph on the page'),
  region: z.int().nonnegative().optional().describe('in a transcription, the place of its region in the reading order'),
  row: z.int().nonnegative().optional().describe('if that region is a table cell, the number of its row on the page'),
  line: z.int().nonnegative().optional().describe('in a transcription or on a corrected page, the index of its line'),
  corrected: z.int().positive().optional().describe('the number of the correction that wrote it'),
  lineBox: boxSchema
    .optional()
    .describe('if its own box is only estimated: that of its line, on the PDF page even where the word is moved'),
  confidence: z.number().optional().describe('0..1, only for words read by OCR'),
  readAs: z.string().optional().describe('what OCR read, if its spelling was corrected automatically'),
  underMarker: z.literal(true).optional().describe('on a scan, it lies under a marker that may be meant to hide it'),
});
export type Word = z.infer<typeof word>;

/** A thin drawn line, horizontal or vertical; `width` is its thickness. */
export const rule = z.strictObject({
  x1: z.number(),
  y1: z.number(),
  x2: z.number(),
  y2: z.number(),
  width: z.number(),
});
export type Rule = z.infer<typeof rule>;

/** A drawn area: filled (its colour) or only outlined (`fill` null). */
export const area = z.strictObject({ box: boxSchema, fill: z.string().nullable() });
export type Area = z.infer<typeof area>;

export const image = z.strictObject({ box: boxSchema, pixelWidth: z.number(), pixelHeight: z.number() });
export type PageImage = z.infer<typeof image>;

/** A row of filled shapes of the size of letters: text drawn as outlines, or part of a drawing. */
export const outlineRow = z.strictObject({ box: boxSchema, shapes: z.int().positive() });
export type OutlineRow = z.infer<typeof outlineRow>;

/** One use of a glyph whose text may not be what is printed. */
export const suspectGlyph = z.strictObject({
  font: z.int().nonnegative().describe('number of the font within the document'),
  code: z.int().nonnegative(),
  doubt: z
    .enum(['unknown', 'blank', 'twin'])
    .describe('it maps to no character; to a blank, though it prints; or to the letter of a narrower glyph'),
  word: z.int().nonnegative().describe('index in `words`'),
  at: z.int().nonnegative().describe('offset of its text in the word'),
  length: z.int().nonnegative(),
});
export type SuspectGlyph = z.infer<typeof suspectGlyph>;

export const link = z.strictObject({ box: boxSchema, url: z.string() });

export const textSource = z.enum(['text-layer', 'ocr', 'mixed', 'none']);
export type TextSource = z.infer<typeof textSource>;

/** What was found of a page's text layer, where it is not plain text that a reader of the page sees. */
export const layerFinding = z.enum([
  /** Nothing is drawn on the page, or hardly anything: a line, a small picture. */
  'blank',
  /** The page could not be read at all. */
  'failed',
  /** A picture of a page, and not a word. */
  'no-text',
  /** A picture of a page; the words are only those stamped, signed or numbered over it. */
  'little-text',
  /** Beside or under the page's own words is a picture that shows text. */
  'text-picture',
  /** Letters drawn as shapes. */
  'outlines',
  /** The letters that the file tells are not those that are printed. */
  'broken-letters',
  /** A hidden layer over or under a scan that reads badly. */
  'poor-layer',
  /** A hidden layer over or under a scan that reads well. */
  'hidden-layer',
  /** It repeats the scan before it in type, and its words have been dropped. */
  'typed-copy',
]);
export type LayerFinding = z.infer<typeof layerFinding>;

export const uncheckedReason = z
  .enum(['ocr-off', 'too-large', 'not-rendered', 'misaligned'])
  .describe("why a scan's text layer was not checked for words that are blacked out in its image");
export type UncheckedReason = z.infer<typeof uncheckedReason>;

export const pageTranscription = z.strictObject({
  name: z.string().describe('file name at import'),
  sha256: z.string().describe('of that file, hex'),
  format: z.enum(['alto', 'page', 'hocr']),
  producer: z.string().nullable().describe('the software that the file names'),
});

export const machineTranscription = z.strictObject({
  model: z.string().describe('the language model that read the image of the page'),
  placed: z.boolean().describe('whether its lines were found in the image; if not, evidence is the whole page'),
});

export const pageModel = z.strictObject({
  number: z.int().positive().describe('1-based'),
  width: z.number().describe('points, as displayed'),
  height: z.number(),
  rotation: z.literal([0, 90, 180, 270]),
  textSource,
  textTrust: z.number().min(0).max(1).describe('reliability of the text layer, 0..1'),
  layerFinding: layerFinding.optional().describe('omitted before the text layer is assessed, and for ordinary text'),
  ocrConfidence: z.number().min(0).max(1).nullable(),
  fraktur: z.literal(true).optional().describe('read with the Fraktur OCR model'),
  unchecked: uncheckedReason.optional(),
  transcription: pageTranscription.optional().describe('the source of its hidden text layer, or of a typeset page'),
  machineTranscription: machineTranscription.optional(),
  isReimported: z.literal(true).optional().describe('the model read another image, so this one may be redacted'),
  transcribedLines: z
    .array(z.strictObject({ box: boxSchema, baseline: z.array(z.tuple([z.number(), z.number()])) }))
    .optional()
    .describe('on a scan, by the `line` of its words'),
  hasCorrectedLines: z.literal(true).optional(),
  isReread: z.literal(true).optional().describe('a reviewer had its text replaced by OCR'),
  hadLayer: z.literal(true).optional().describe('the transcription replaces a hidden layer of the PDF'),
  ignoredTranscription: z.strictObject({ name: z.string(), cause: z.string() }).optional(),
  hasTypedCopy: z.literal(true).optional().describe('a scan whose text the next page repeats'),
  handwritten: z.literal(true).optional().describe('OCR found handwriting, which it cannot read'),
  unreadInk: z.array(boxSchema).optional().describe('lines of ink in which OCR read no words; omitted when empty'),
  unreadWords: z
    .array(boxSchema)
    .optional()
    .describe('shorter ink that OCR could not read or place; omitted when empty'),
  poorText: z.literal(true).optional().describe('a scan with many misread words or much unread ink'),
  placesChanged: z
    .literal(true)
    .optional()
    .describe('OCR replaced a text layer or transcription that may have had its words in other places'),
  secondEngine: z.literal(true).optional().describe('PP-OCR has read it'),
  fallbackEngine: z.literal(true).optional().describe('Tesseract has read it, because PP-OCR could not'),
  failed: z.string().nullable().describe('error code, if the page could not be read'),
  styles: z.array(textStyle),
  words: z.array(word).describe('in the order in which they are painted'),
  rules: z.array(rule),
  areas: z.array(area),
  images: z.array(image),
  links: z.array(link),
  redactionMarks: z.array(boxSchema).optional().describe('areas of unapplied Redact annotations; omitted when empty'),
  outlineRows: z.array(outlineRow).optional().describe('omitted when empty'),
  suspectGlyphs: z.array(suspectGlyph).optional().describe('omitted when empty, and after glyph recovery'),
  twinGlyphs: z
    .int()
    .positive()
    .optional()
    .describe('number of glyphs that map to the same character as another glyph of their font; omitted when zero'),
});
export type PageModel = z.infer<typeof pageModel>;

export const outlineEntry = z.strictObject({
  title: z.string(),
  level: z.int().positive(),
  page: z.int().positive().nullable().describe('1-based target page, null if unresolved'),
});

/** The words of a stored line between two distances from its left edge, and how far they have moved. In points. */
const move = z.strictObject({
  page: z.int(),
  baseline: z.number(),
  start: z.number(),
  end: z.number(),
  toPage: z.int(),
  dx: z.number(),
  dy: z.number(),
});
export type Move = z.infer<typeof move>;

const typeset = z.strictObject({
  omitted: z.partialRecord(omissionReason, z.int().positive()).optional().describe('words that were not typeset'),
  doubt: z.string().optional().describe('why it is unknown what a reader of the text sees'),
  revised: z.enum(['in-place', 'reflowed']).optional().describe('how the pages differ from those of the stored PDF'),
  removedWords: z.array(z.string()).optional().describe('those that only the stored PDF has, in lowercase'),
  moves: z.array(move).optional().describe('where the words of the stored PDF are, if the pages are reflowed'),
  repeatedWords: z.array(z.string()).optional().describe('of the column heads that are repeated in each item'),
  unreadWords: z.int().optional().describe('distinct words of headers and footers that are not typeset'),
  lostWords: z.int().optional().describe('words of the original that its conversion lacks, if they are many'),
  language: z.string().optional().describe('as the file declares it'),
});
export type Typeset = z.infer<typeof typeset>;

/** What is stored with the PDF of a text, and decides its pages. Both are in base64. */
export interface Companions {
  /** Of a web page, as gzipped JSON. */
  readonly styleSheets?: string | undefined;
  /** Of a file that LibreOffice has converted. See pipeline/readers/formats/office/conversion.ts. */
  readonly conversion?: string | undefined;
}

/** What is known of the file as a whole. */
export const documentInfo = z.strictObject({
  pageCount: z.int().nonnegative(),
  title: z.string().nullable(),
  author: z.string().nullable(),
  creator: z.string().nullable(),
  producer: z.string().nullable(),
  createdAt: z.string().nullable().describe('ISO 8601 as far as the PDF gives it'),
  encrypted: z.boolean(),
  attachmentsEmbedded: z.array(z.string()),
  outline: z.array(outlineEntry),
  pageLabels: z.array(z.string()).nullable(),
  activeContent: z
    .array(z.string())
    .describe('active content that was found and never run, such as javascript, launch-action'),
  typeset: typeset.optional().describe('only for a PDF that was made from a text'),
  transcriptionInput: z
    .int()
    .positive()
    .optional()
    .describe('the number of the stored input that the pages were given'),
  lineInput: z.int().positive().optional().describe('the number of the last correction that changed their lines'),
  lostLines: z.array(z.int().positive()).optional().describe('numbers of the corrections whose line was not found'),
  cutBy: z
    .enum(['characters', 'budgetSeconds'])
    .optional()
    .describe('the limit that left pages out, unless it is `pages`'),
});
export type DocumentInfo = z.infer<typeof documentInfo>;

export const readDocument = z.strictObject({
  info: documentInfo,
  pages: z.array(pageModel),
  glyphsRecovered: z.literal(true).optional().describe('glyph recovery has run, and must not run again'),
});
export type ReadDocument = z.infer<typeof readDocument>;
