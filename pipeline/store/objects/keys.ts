// Names of objects: made of content hash and version, never of a path or a person's file name.

import { MinutebookError } from '#pipeline/system/errors.ts';
import { isPlaceholder } from '#pipeline/system/local-paths.ts';

/** A SHA-256 in hex: the identity of a document. */
const idPattern = /^[0-9a-f]{64}$/;

/** One part of a key: begins with a letter or digit, so it can be neither hidden, `..` nor an option. */
const keyPart = /^[A-Za-z0-9][A-Za-z0-9._-]{0,199}$/;

/** More parts than any key of ours has. */
const mostParts = 5;

export const keys = {
  original: (id: string) => `originals/${id}.pdf`,
  sourcePath: (id: string) => `sources/${id}/path.json`,
  /** The common prefix of empty objects, which end in the numbers of the metadata inputs that no person gave. */
  automaticMetadata: (id: string) => `sources/${id}/automatic.`,
  /** The common prefix of a file's further names. */
  otherNames: (id: string) => `names/${id}/`,
  /** The common prefix of the next three. */
  transcriptions: (id: string) => `sources/${id}/transcription.`,
  /** An ALTO, PAGE or hOCR file as it was imported. */
  transcriptionFile: (id: string, sha256: string) => `sources/${id}/transcription.${sha256}.xml`,
  transcribedPage: (id: string, hash: string) => `sources/${id}/transcription.${hash}.json.gz`,
  /** What `reread` has read on a page. Unlike a cached page, it cannot be made again without the models. */
  rereadPage: (id: string, hash: string) => `sources/${id}/transcription.${hash}.ocr.json.gz`,
  /** Empty. Maps the hash of a scan to the id of its PDF, followed by the version of the decoders. */
  scan: (sha256: string, id: string) => `scans/${sha256}/${id}`,
  pages: (id: string, readVersion: string) => `pages/${id}/${readVersion}.json.gz`,
  ocr: (id: string, ocrVersion: string, page: number) => `ocr/${id}/${ocrVersion}/${page}.json.gz`,
  /** Says which of those pages the records of a version are made from. */
  scanReading: (id: string, version: string) => `ocr/${id}/readings/${version}.json.gz`,
  record: (id: string, version: string) => `records/${id}/${version}.json`,
  text: (id: string, version: string) => `text/${id}/${version}.txt`,
  failure: (id: string, version: string, attemptsBefore = 0) =>
    `failures/${id}/${version}${attemptsBefore > 0 ? `_${attemptsBefore}` : ''}.json`,
  /** Derived, and the only object that is replaced. */
  current: (id: string) => `current/${id}.json`,
  history: (id: string, entry: string) => `history/${id}/${entry}`,
  /** The common prefix of a file's stored inputs. */
  inputs: (id: string) => `history/${id}/input.`,
  /** The common prefix of the answers to whether a file is already public. */
  publicationAnswers: (id: string) => `publication/${id}/`,
  /** Made by one machine, written as record and text by another, and then removed. */
  staged: (id: string, version: string) => `staged/${id}/${version}.json.gz`,
  /** Pages that are not for keeping, from one machine to the next; removed when the document is extracted. */
  stagedPages: (id: string, version: string) => `staged/${id}/${version}-pages.json.gz`,
  profile: (hash: string) => `profiles/objects/${hash}.json`,
  profileRevision: (revision: number) => `profiles/revisions/${String(revision).padStart(6, '0')}.json`,
  options: (digest: string) => `options/${digest}.json`,
  siteSettings: (revision: number) => `site/settings-${String(revision).padStart(6, '0')}.json`,
  /** The common prefix of the revisions of the addresses and names that websites have had. */
  siteHistory: (audience: string) => `addresses/${audience}-`,
  modelSettings: 'settings/model.json',
  pendingRemoval: (id: string) => `removals/pending/${id}.json`,
  /** Empty. Lets a job that outlives a removal discard its output. */
  removed: (id: string) => `removals/ids/${id}`,
  /** Tells a removed document when it comes with other bytes. */
  removedWords: (id: string) => `removals/words/${id}.json`,
  allRemovedWords: 'removals/words/',
  /** It names files, so every removal deletes it. */
  lastReport: 'reports/last.txt',
  /** What an upgrade to this pipeline version found to check. `after` also says that it has finished. */
  upgrade: (version: string, phase: 'before' | 'after') => `upgrades/${version}.${phase}.json`,
  run: (runId: string) => `runs/${runId}.ndjson`,
} as const;

/** The folders with keys `<folder>/<id>…`. Removing a document erases them in this order. */
export const documentFolders: readonly string[] = [
  'originals',
  'records',
  'text',
  'failures',
  'staged',
  'pages',
  'ocr',
  'answers',
  'model-jobs',
  'sources',
  'publication',
  'take-downs',
  'names',
  'arrivals',
  'history',
];

/** A name that another program may have given, such as "input.000002 (conflicted copy).json". */
const isStrayPart = (part: string): boolean =>
  /^[^\\\p{Cc}]{1,200}$/u.test(part) && (!part.startsWith('.') || isPlaceholder(part));

export interface KeyOptions {
  /** Also accepts the names of files that other programs have put into the store. They can be read and deleted. */
  readonly strays?: boolean;
}

export function isKey(key: string, { strays }: KeyOptions = {}): boolean {
  const parts = key.split('/');
  const isValid = (part: string, at: number): boolean =>
    keyPart.test(part) || (!!strays && at > 0 && isStrayPart(part));
  return parts.length <= mostParts && parts.length > 1 && parts.every(isValid);
}

/** Throws `bad_args` unless the key is one that a store may hold: this is what keeps writers inside the store. */
export function checkKey(key: string, options?: KeyOptions): void {
  if (isKey(key, options)) return;
  throw new MinutebookError('bad_args', `${JSON.stringify(key)} is not a valid store key.`);
}

/** The document and version that a key of the form `<folder>/<id>/<version>.<extension>` or `originals/<id>.pdf` is about. */
export function partsOfKey(key: string): { id: string; version: string | null } | null {
  const [, id, file] = key.split('/');
  if (id === undefined || (file !== undefined && !keyPart.test(file))) return null;
  const bare = file === undefined ? id.replace(/\.pdf$/, '') : id;
  if (!idPattern.test(bare)) return null;
  return { id: bare, version: file === undefined ? null : file.replace(/(\.json\.gz|\.json|\.txt)$/, '') };
}
