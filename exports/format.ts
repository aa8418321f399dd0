// What a format of export is: records in, files of one folder out.

import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Lineage } from './dataset/lasting-ids.ts';
import type { Content, Entries } from './entries/entries.ts';
import type { OutFolder } from './output/out-folder.ts';
import type { PassageDocument } from './passages/passage-document.ts';
import type { Replacement } from './passages/replacements.ts';
import type { FeedMeeting } from './search/item-document.ts';
import type { SiteAddress } from './search/site-links.ts';
import type { ExportSummary } from './summary.ts';

/** A document that is to be written. */
export interface Shown extends Content {
  /** It takes the place of what an earlier export had of it. */
  readonly isIncremental: boolean;
  /** The number of items that the public view leaves out. */
  readonly withheldItems: number;
  /** Where the catalogue places it. A paper has that only in a search feed. */
  readonly linked?: FeedMeeting | undefined;
}

/** What an earlier export may have written and what is not to be shown any more. */
export interface Gone {
  readonly document: string;
  /** Ids of items in their record. */
  readonly items: readonly string[];
  /** True if the document as a whole is gone. */
  readonly whole: boolean;
}

export interface ExportWriter {
  add(shown: Shown): Promise<void>;
  /** Only called for what changed since a cursor; never for a whole export. */
  remove(gone: Gone): Promise<void>;
  /** Writes what is left; the folder is complete then. */
  finish(): Promise<void>;
  /** Called last, by a format that adds to the summary or needs its checksum. Returns what `export.json` will hold. */
  seal?(summary: ExportSummary): Promise<ExportSummary>;
}

/** How a format takes passages. */
export interface PassageTarget {
  index(passage: PassageDocument): Promise<void>;
  /** `replaced` is empty for a whole export. */
  finish(replaced: readonly Replacement[]): Promise<void>;
}

export type OfficeLanguage = 'en' | 'da';

export interface ExportSettings extends SiteAddress {
  /** Set for a download that people open: the language of its headings and file names. */
  readonly office?: OfficeLanguage | undefined;
  /** Address under which what is written will be found, with a final slash: for formats whose ids are addresses. */
  readonly baseUrl: string;
  /** IANA name of the zone of the printed times. Without it, they get no offset. */
  readonly timeZone?: string | undefined;
  /** Also the versions of a meeting that another supersedes. */
  readonly allVersions?: boolean | undefined;
  /** `exportStore` sets it if the records are public views. */
  readonly publicStore?: ProtectedStore | undefined;
  /** Set by OParl: for some documents, the id of their meeting. */
  readonly meetingIds?: ReadonlyMap<string, string>;
  /** Receives a message for each document that cannot be written as asked. */
  readonly onProblem?: (message: string) => void;
  /** Labels and values for the `bag-info.txt` of a bag. */
  readonly bagInfo?: readonly (readonly [label: string, value: string])[] | undefined;
}

export interface WriterSettings extends ExportSettings {
  /** The file of the catalogue of its audience. */
  readonly catalogue: string;
  readonly entries: Entries;
  readLineage(): Promise<Lineage>;
}

export interface ExportFormat {
  readonly name: string;
  /** One line for people. */
  readonly summary: string;
  readonly isSearchFeed?: true;
  /** It holds the rows of the catalogue. */
  readonly isTabular?: true;
  /** Unless it is public, it hands on the files as they are stored, also those without a record. */
  readonly isVerbatim?: true;
  /** It describes meetings, and not records, so it has the catalogue's dates, and a meeting changes with its papers. */
  readonly describesMeetings?: true;
  /** It has each meeting once. */
  readonly leavesOut?: 'copies';
  /** Error messages for the selections that the format does not support. */
  readonly refuses?: { readonly public?: string; readonly since?: string };
  open(folder: OutFolder, settings: WriterSettings, store: Store, signal: AbortSignal): Promise<ExportWriter>;
  /** Set if the format can hold passages instead of items. */
  readonly openPassages?: (folder: OutFolder, settings: WriterSettings) => Promise<PassageTarget>;
}

export type FormatTraits = Omit<ExportFormat, 'open'>;
