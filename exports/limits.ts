// The one table of what an export may hold in memory and put into one file.

const mebibyte = 2 ** 20;

export const exportLimits = {
  /** Characters gathered before they are written to a file: more makes the heap grow, not the disk faster. */
  bufferedCharacters: 32 * 1024,
  /** Bytes of one part of a search feed: Elasticsearch and Meilisearch refuse requests over 100 MB, and advise 5 to 15. */
  feedPartBytes: 10 * mebibyte,
  /**
   * Characters of a passage. With headings of ordinary length, the longest usually fits the 512 tokens of common embedding models. A cut
   * leaves less than `min` only if no paragraph or sentence ends elsewhere.
   */
  passageCharacters: { min: 300, max: 1_200 },
  /** Headings of a passage, and the characters of each and of its title. Some minutes have a paragraph for a title. */
  passageHeadings: { count: 4, characters: 200 },
  /** Memory of SQLite for the selected rows of the catalogue, which are written once and read once, in order. */
  selectionKibibytes: 16 * 1024,
  /** Rows of a row group of Parquet: its columns are in memory at the same time, long texts among them. */
  rowsPerGroup: 2_000,
  /** Changes of one object of the change journal: a few hundred kilobytes. */
  changesPerObject: 1_000,
  /** Changes that are handed out at once, unless the caller says otherwise, and at most. */
  changesPerPage: 1_000,
  mostChangesPerPage: 10_000,
  /** Files in one folder of an export with a file for each document: more makes many file systems slow. */
  shardDigits: 2,
  /** Of all sheets together, because a workbook is built in memory. */
  workbookRows: 250_000,
  /** Above this many documents, listing the store is cheaper than looking each one up. */
  maxLookups: 200,
} as const;
