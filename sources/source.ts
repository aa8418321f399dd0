// The interface of every source: it lists entries and gaps, and downloads nothing.
import type { Converter } from '#pipeline/readers/formats/converter.ts';
import type { LinkedPage } from '#pipeline/readers/formats/messages.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import type { FailedDownload, SourceFilters } from '#schemas/web.ts';
import type { WebClient } from './web/client.ts';

/** A document at a source. What the source does not know is left out. */
export interface SourceEntry {
  /** Identifies it from one import to the next. It holds no secret, since it is shown and stored. */
  readonly address: string;
  /** Without an extension. */
  readonly name: string;
  readonly kind?: 'minutes' | 'agenda' | 'attachment' | undefined;
  /** Of the meeting, as YYYY-MM-DD. */
  readonly day?: string | undefined;
  readonly body?: string | undefined;
  /** What an agenda system states. The fields above may be guessed from a link, so they only order and filter. */
  readonly supplied?: Supplied | undefined;
  /** It changes whenever the document does, so a quick update asks for no document that still has it. */
  readonly stamp?: string | undefined;
  /** A digest of what its agenda system calls its meeting. */
  readonly meeting?: string | undefined;
  /** The day on which it was published. It stands in for an unknown `day`. */
  readonly published?: string | undefined;
  /** Only a download can tell its kind now, and also its day and body if it has none. */
  readonly isUnread?: boolean | undefined;
}

/** A document that its source has made itself, as from JSON or from several pages. */
export interface Content {
  readonly extension: 'html';
  /** It is stored as UTF-8, and parsed in the sandbox like any other file. */
  readonly text: string;
  /** The parts that it lacks. */
  readonly gaps?: readonly Gap[];
}

export interface WebEntry extends SourceEntry {
  /** For requests only, since it may hold a secret. */
  readonly url: URL;
  /** The folder in its stored path, such as the title of the page that links to it. */
  readonly folder: string;
  /** How the server's file name is used. Default: not at all. */
  readonly fileName?: 'appended' | 'preferred' | undefined;
  /** True if the user gave this very address. */
  readonly isGiven?: boolean | undefined;
  /** Of minutes that are a web page. */
  readonly page?: Pick<LinkedPage, 'title' | 'digest'> | undefined;
  /** Its address may give a page with the file in a frame. */
  readonly isFramed?: boolean | undefined;
  /** Its address may give the minutes as a web page. */
  readonly mayBePage?: boolean | undefined;
  /** Called instead of a download. Rejects with a DownloadError. */
  readonly content?: (() => Promise<Content>) | undefined;
  /** Of a PDF whose first line tells what its list does not: that line, if it is known. */
  readonly heading?: string | undefined;
  /** Gives the entry of such a PDF, from the text of its first page. */
  readonly headedBy?: ((text: string) => WebEntry | undefined) | undefined;
}

/** What could not be listed, with the reason and advice. `failureAt` makes one. */
export type Gap = FailedDownload;

export interface SourceListing<Entry extends SourceEntry = WebEntry> {
  readonly entries: readonly Entry[];
  readonly gaps: readonly Gap[];
  /** The pages or replies that were read. */
  readonly pages: number;
  /** False if an entry may be missing although the source still has it. */
  readonly isComplete: boolean;
  /** The addresses that an agenda system marks as deleted, hidden or closed. */
  readonly withdrawn?: readonly string[];
  /** The meetings whose minutes an agenda system has all named, by each name that `meetingOf` may give them. */
  readonly meetings?: readonly string[];
  /** The addresses that it may still give for them, although they are no entries. */
  readonly spare?: readonly string[];
  /** The entries of an agenda system that are of other bodies than the given page. */
  readonly passedOver?: readonly Entry[];
  /** False for an entry of a day or a kind that was not asked for. Default: true for all. */
  readonly covers?: (entry: { readonly day?: string | undefined; readonly kind?: string | undefined }) => boolean;
  /** The addresses of lists that were left alone, as they seem to be of other bodies. */
  readonly otherLists?: readonly string[];
}

/** What a source on the web lists with. */
export interface WebContext extends SourceFilters {
  readonly client: WebClient;
  /** The sandbox, which alone parses HTML. */
  readonly converter: Converter;
  readonly depth: number;
  readonly maxDocuments: number;
  /** In an update that follows a whole listing: only the meetings, and the changes, from these days on are needed. */
  readonly quick?: { readonly meetingsFrom: string; readonly changedFrom: string } | undefined;
  /** True if an earlier import got a file there. */
  isFile(address: string): boolean;
  /** The same, also for a document that was made from replies or pages. Default: `isFile`. */
  isHeld?(address: string): boolean;
  /** True if an earlier import made a document, whose address begins like this, from replies or pages. */
  holdsMade?(prefix: string): boolean;
  /** What an earlier import has noted of the entry at this address. */
  listedAt?(address: string): Pick<WebEntry, 'heading' | 'stamp'> | undefined;
  readonly onPage?: ((pages: number, documents: number) => void) | undefined;
}

/** An agenda system that a search of plain pages has met. */
export interface Portal {
  /** The same for all addresses of one portal, so that it is listed once. */
  readonly key: string;
  /** Null if it is no portal after all. Rejects with a DownloadError, which becomes a gap. */
  list(): Promise<SourceListing | null>;
}

/** Asked about each address before its request, and again with the reply if that is a page or JSON. */
export type PortalAt = (url: URL, reply?: LinkedPage | 'json') => Portal | null;

const dayOf = ({ day, published }: SourceEntry): string => day ?? published ?? '';

/** Entries without a day keep their order, after the others. */
export const newestFirst = <Entry extends SourceEntry>(entries: readonly Entry[]): Entry[] =>
  entries.toSorted((one, other) => Number(dayOf(one) < dayOf(other)) - Number(dayOf(one) > dayOf(other)));
