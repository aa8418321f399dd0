// A folder or a bucket that holds an output, and the notes that say which files there are the output's own.
import * as z from 'zod';

const sentFile = z.object({
  /** Of all that it was made from. */
  key: z.string().optional(),
  size: z.int().optional(),
  /** Omitted for a file that was copied. */
  sha256: z.string().optional(),
  /** The ids of the documents that it stands for. */
  documents: z.array(z.string()).optional(),
  /** It is being written or deleted, or that was interrupted. */
  isPending: z.boolean().optional(),
});
export type SentFile = z.infer<typeof sentFile>;

/** Format 1 is that of a website. It has only the key of each file, or null while that is pending. */
const formerFile = z
  .string()
  .nullable()
  .transform((key): SentFile => (key === null ? { isPending: true } : { key }));

export const outputNotes = z.object({
  formatVersion: z.literal([1, 2]),
  holds: z.enum(['website', 'dataset', 'export']).default('website'),
  public: z.boolean().default(true),
  onlyCleared: z.boolean().default(false),
  /** The numbers of a dataset's files in `changes/`. */
  firstChange: z.int().optional(),
  lastChange: z.int().optional(),
  /** Names those numbers. A dataset that is refilled gets a new one. */
  series: z.string().optional(),
  /** What its last complete `datapackage.json` said besides. */
  state: z.record(z.string(), z.unknown()).optional(),
  /** The id of the store that writes a folder. */
  store: z.string().optional(),
  /** A digest of what a dataset lacks, which can change although none of its other files does. */
  missing: z.string().optional(),
  /** The last run has ended by deleting the old versions that a bucket may keep. */
  hasNoOldVersions: z.boolean().optional(),
  files: z.record(z.string(), z.union([sentFile, formerFile])),
});
export type OutputNotes = z.infer<typeof outputNotes>;

/** What an output may show. */
export type Audience = Pick<OutputNotes, 'public' | 'onlyCleared'>;

export interface VersionOrder {
  /** Any file that is there now. */
  readonly current: string | undefined;
  /** If given, no other files can have old versions. */
  readonly touched: readonly string[] | undefined;
  isOwn(name: string): boolean;
  readonly signal: AbortSignal;
}

/** Names are paths below it, with `/` between folders. */
export interface Destination {
  readonly address: string;
  /** The size of each file whose name begins with `start`. */
  list(start?: string): Promise<Map<string, number>>;
  /** A string is the path of a file to copy. A reader gets the whole file, or the one before it. */
  put(name: string, content: Uint8Array | string): Promise<void>;
  /** Removing what is not there is fine. */
  remove(name: string): Promise<void>;
  /** Only for a place that may keep what was replaced or removed. */
  deleteOldVersions?(order: VersionOrder): Promise<void>;
  /** Undefined if nothing has been written there. */
  readNotes(): Promise<OutputNotes | undefined>;
  saveNotes(notes: OutputNotes): Promise<void>;
  /** Throws `bad_args` if this or an enclosing place holds an output that shows less. */
  requireAudience(audience: Audience): Promise<void>;
}
