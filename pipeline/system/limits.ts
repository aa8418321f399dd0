// Resource limits for reading PDFs and for OCR.

/** What one document may cost. Every value may be changed by the caller; the unit is part of the name. */
export interface ReadLimits {
  /** Bytes of the PDF file. */
  readonly fileBytes: number;
  /** Pages kept; the rest is left out (`info.pageCount` then exceeds `pages.length`). */
  readonly pages: number;
  /** Characters kept in all; the page that would exceed it and all after it are left out. */
  readonly characters: number;
  /** Characters on one page; a page with more is failed with `limit`. */
  readonly pageCharacters: number;
  /** Rules, areas, images and links kept on one page, each. */
  readonly pageDrawings: number;
  /** Bytes one compressed stream may unpack to. */
  readonly streamBytes: number;
  /** Seconds a reader may be silent. */
  readonly stallSeconds: number;
  /** Seconds after which a reader stops between pages and returns what it has; per `pagesPerTimeLimit`. */
  readonly budgetSeconds: number;
  /** Seconds after which a reader is killed; per `pagesPerTimeLimit`. */
  readonly totalSeconds: number;
  /** Memory a reader may hold in all, in bytes; the file itself is in it. */
  readonly memoryBytes: number;
  /** JavaScript objects alone, in mebibytes (`--max-old-space-size`). */
  readonly heapMebibytes: number;
  /** Bytes a reader may print for one document. */
  readonly outputBytes: number;
  /** Bytes of one line a reader prints, so of one page. */
  readonly lineBytes: number;
}

/** The reader's time limits start again after so many pages, so that a long volume is not taken for a slow file. */
export const pagesPerTimeLimit = 500;

const mebibyte = 2 ** 20;
const gibibyte = 2 ** 30;

/** The defaults, each with its reason. */
export const readLimits: ReadLimits = {
  // The longest minutes of the corpus, with all attachments scanned in, have 0.1 GB.
  fileBytes: gibibyte,
  // A year of a large council bound in one file has about 5,000.
  pages: 10_000,
  // A volume of 2,000 densely printed pages.
  characters: 8_000_000,
  // A page of small print has 10,000; ten such laid over each other are no page any more.
  pageCharacters: 100_000,
  // The finest table has about 3,000 rules; a page with more drawings than this is a map or a plan.
  pageDrawings: 20_000,
  // A page's drawing instructions have below 10 MB even for maps; bombs unpack to gigabytes.
  streamBytes: 256 * mebibyte,
  // The slowest page of the corpus takes 1.5 s.
  stallSeconds: 20,
  // Leaves time to send the pages before `totalSeconds`.
  budgetSeconds: 100,
  totalSeconds: 120,
  // Twice what the largest document of the corpus takes; scans of 0.8 GB still fit.
  memoryBytes: gibibyte,
  heapMebibytes: 512,
  // A million characters take about 7 MB.
  outputBytes: 80 * mebibyte,
  // 100,000 characters and 20,000 drawings of each kind take about 4 MB.
  lineBytes: 8 * mebibyte,
};

/** What OCR of one page may cost. Every value may be changed by the caller; the unit is part of the name. */
export interface OcrLimits {
  /** Pixels of one image of a page, in millions; a page with a larger one is failed with `limit`. */
  readonly imageMegapixels: number;
  /** Pixels of the image given to OCR, in millions; a larger one is scaled down. */
  readonly pictureMegapixels: number;
  /** Images, masks included, that are painted on one page; a page with more is failed with `limit`. */
  readonly pageImages: number;
  /** Seconds an OCR process may take for one page. */
  readonly pageSeconds: number;
  /** Memory an OCR process may hold in all, in bytes; the file itself is in it. */
  readonly memoryBytes: number;
  /** JavaScript objects alone, in mebibytes (`--max-old-space-size`). */
  readonly heapMebibytes: number;
  /** Pages after which an OCR process is replaced by a fresh one. */
  readonly pagesPerProcess: number;
  /** Bytes an OCR process may print for one page. */
  readonly lineBytes: number;
}

/** Without OCR, the same memory holds an image of this many times `imageMegapixels`: A3 at 600 dpi. */
export const inspectionFactor = 2;

/** The defaults, each with its reason. */
export const ocrLimits: OcrLimits = {
  // A sheet of A3 at 600 dpi, in black and white, has 70; at 300 in colour 17. Larger ones are plans.
  imageMegapixels: 40,
  // A sheet of A4 at 400 dpi has 15; Tesseract scales every line to 36 pixels anyway.
  pictureMegapixels: 16,
  // Scanners that part a page into strips and letters paint up to 3,000; each costs a canvas of its own.
  pageImages: 5_000,
  // A page of 1,700 words takes tesseract.js 25 s of CPU time, and 70 s on a busy machine.
  pageSeconds: 180,
  // A full A4 page peaks below 500 MB at up to 400 dpi, and at about 650 MB as a 600 dpi JPEG.
  memoryBytes: 800 * 1_000_000,
  heapMebibytes: 256,
  // Leaks of a megabyte a page would not be noticed; a start costs two seconds, with warm-up.
  pagesPerProcess: 50,
  // A page of 20,000 words takes 2 MB.
  lineBytes: 8 * mebibyte,
};
