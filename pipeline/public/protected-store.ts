// The types that all public output and all requests to a model require. Only catalogue/protection/boundary.ts makes them.

import type { Store } from '#pipeline/store/objects/store.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import type { DocumentKind } from '#schemas/record.ts';

/**
 * Why a document is withheld for the present: until a repair, or until a record has been made again. One that is
 * `superseded` is not the last version of its meeting.
 */
export type Hold = 'damaged' | 'outdated' | 'superseded';

/** Where the full catalogue has filed a meeting. Its names and ids may hold withheld words. */
export interface Filing {
  readonly kind: DocumentKind;
  /** A digest of the names and the title that it prints. */
  readonly heading: string;
  /** Only if it prints its day with two years, and its file's name has chosen the other one. */
  readonly date?: string | null;
  readonly scope: string | null;
  /** Of a paper: the scope that it belongs to by its meeting or its folder. */
  readonly owner?: string | undefined;
  /** A joint meeting has several. */
  readonly bodies: readonly {
    readonly id: string;
    readonly name: string;
    readonly isNameGiven: boolean;
    readonly organization: string | null;
    readonly organizationReason: string;
  }[];
  readonly reason: string;
  /** The number of the edit that confirmed its organization, and the currency that this gave. */
  readonly answer: number | null;
  readonly currency: string | null;
}

/** A row of `paper_links` in the full catalogue, without its paper. Its ends may be withheld. */
export interface PaperLink {
  readonly meeting: string;
  readonly item: string | null;
  readonly attachment: string | null;
  readonly reason: string;
}

/** A row of `meetings` in the full catalogue, for a meeting that has extracts. The other files may be withheld. */
export interface MeetingPart {
  readonly key: string;
  readonly part: number | null;
  readonly isExtract: boolean;
  /** The item of the whole minutes that counts instead. */
  readonly repeats: string | null;
}

export interface CheckedDocument {
  readonly file: string;
  /** Of the record that was checked. Null if the document has none. */
  readonly version: string | null;
  /** Changes whenever its record or the state of its history does. */
  readonly fingerprint: string;
  readonly hold?: Hold;
  /** The files that it could not inherit from. */
  readonly sources?: readonly string[];
  /** Of its file, or the one that stands in for it. */
  readonly answer?: PublicationAnswer | undefined;
  /** Nothing of it is public until it gets this. An approval also does for a missing answer. */
  readonly awaits?: 'answer' | 'approval' | undefined;
  /** Its publisher has taken it down, and nobody has approved it since. */
  readonly isTakenDown?: true | undefined;
  /** It is held as `superseded` until a person has chosen between it and a version that came with it. */
  readonly isUnordered?: true;
  /** It may be public, but an earlier release made its record, so it is withheld until it is read again. */
  readonly isStale?: true;
  readonly filing?: Filing | undefined;
  /** What the full catalogue concludes from file names and folders, which public output lacks. */
  readonly links?: readonly PaperLink[] | undefined;
  readonly isNamedDraft?: boolean;
  /** Of a file from the web: the words that the addresses of its source share. */
  readonly sharedParts?: readonly string[] | undefined;
  /** Of a meeting in a volume: changes with any of its meetings, since a mask in one may hide the name that they share. */
  readonly volumeKey?: string;
  /** When the import started that first brought its file. Empty if that is unknown. */
  readonly arrival?: string;
  /** Of an earlier version of a meeting: the id of the version that counts. */
  readonly successor?: string | undefined;
  /** Of the version that counts: the ids of the earlier ones, also of those that were removed. */
  readonly formerIds?: readonly string[] | undefined;
  readonly part?: MeetingPart | undefined;
}

declare const brand: unique symbol;

/** By id, the documents whose masks and closures were brought up to date. It can be sent to a child process as JSON. */
export type Checked = Readonly<Record<string, CheckedDocument>> & { readonly [brand]: true };

export interface ProtectedStore extends Store {
  readonly checked: Checked;
  /** The number of the store's last note of an edit when the check began, if that is known. */
  readonly lastEdit?: number;
}

/**
 * Brings masks and closures up to date, or rejects. Without an argument, which is for public output, it also reads the
 * stale documents again. With an id, the previous result is reused if it covers that document and nobody has corrected
 * anything since. Null checks all documents, but reads none again.
 */
export type Protect = (id?: string | null) => Promise<ProtectedStore>;

/** Null if this record may be shown. One that was made after the check may lack what it should inherit. */
export function holdOn({ checked }: ProtectedStore, id: string, version: string, isPreview = false): Hold | null {
  const document = checked[id];
  return document?.hold ?? (document?.version === version && (isPreview || !document.isStale) ? null : 'outdated');
}
