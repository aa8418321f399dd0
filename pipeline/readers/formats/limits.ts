// Resource limits for ZIP files, scans and metadata sheets. See docs/importing.md.

const mebibyte = 2 ** 20;

export const sourceLimits = {
  /** Entries of a ZIP file, including those of nested ones. */
  zipEntries: 100_000,
  /** Enough for a download that holds a ZIP file per body, with one per year in each. */
  zipDepth: 3,
  /** Unpacked bytes per byte of a ZIP file. Uncompressed scans reach about 50, and bombs 1,000 per level. */
  zipRatio: 100,
  /** A ZIP file may unpack to this much whatever its ratio. */
  zipFreeBytes: 256 * mebibyte,
  /** One text file: about 3,000 pages. */
  textBytes: 8 * mebibyte,
  /** Twenty pages without a space are data, not text. */
  wordCharacters: 100_000,
  /** A Word document with its pictures. Its XML may unpack to `transcriptionBytes`. */
  docxBytes: 128 * mebibyte,
  /** For one `.doc`, `.rtf` or `.odt` file. Ordinary minutes take a second and 200 MiB. */
  libreOffice: { totalSeconds: 120, memoryBytes: 2_048 * mebibyte },
  /** The typeset PDF of such a file, which has no pictures. */
  conversionBytes: 24 * mebibyte,
  /** Open elements of an HTML file. Browsers stop at the same depth. */
  htmlDepth: 512,
  /** Steps of parsing HTML and of applying its styles: 10 to 30 seconds. */
  markupSteps: 100_000_000,
  /** Line breaks and the characters that start Markdown's markup, each of which can become an element. */
  markdownMarks: 300_000,
  /** The style sheets that are saved with one web page: their size together, and their number. */
  styleSheetBytes: 6 * mebibyte,
  styleSheets: 200,
  /** Word allows 63. */
  tableColumns: 100,
  /** A3 at 600 dpi has 70. */
  imageMegapixels: 80,
  /** About 100,000 rows. */
  sheetBytes: 20 * mebibyte,
  /** One ALTO, PAGE, hOCR or METS file. With word boxes, that is about 500 pages. */
  transcriptionBytes: 32 * mebibyte,
  /** Of one XML or HTML file. ALTO of the largest size has about 500,000. */
  markupElements: 1_000_000,
  /** Characters that are kept of a file's address in a transcription or a METS file. Its end names the file. */
  addressLength: 300,
  /** Pages and addresses in all transcriptions and METS files of a ZIP file. Empty ones compress to nothing. */
  zipTranscribedPages: 200_000,
  /** Seconds for one page of a scan, one ZIP entry or one sheet. */
  stallSeconds: 120,
  totalSeconds: 3_600,
  /** A scan file of 1 GB and one decoded page. */
  memoryBytes: 2_048 * mebibyte,
  heapMebibytes: 512,
  /** The listing of a ZIP file or the cells of a sheet, as JSON. */
  outputBytes: 64 * mebibyte,
} as const;
