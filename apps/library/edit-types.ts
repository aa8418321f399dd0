// The public types of the library's calls that edit an archive, and of those that list what can be edited.

import type { CheckUp } from '#catalogue/check-up/schema.ts';
import type { CorrectionState, Edit } from '#schemas/edits/correction.ts';
import type { ArchiveMask, ArchiveMaskUpdate, DoubtfulMatch, MaskSuggestion } from '#schemas/edits/masks.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import type { ErrorCode } from '#schemas/failure.ts';

export interface Authored {
  /** Default: the user name. */
  readonly author?: string;
}

export interface CorrectOptions extends Authored {
  /** Rejects with `conflict` unless the document still has this revision. */
  readonly revision?: string;
}

export interface MaskDoubts {
  /** `id` is that of the document, and `context` the text around the match. */
  readonly places: readonly (DoubtfulMatch & { readonly id: string; readonly context: string })[];
  /** Documents that could not be searched. */
  readonly damaged: readonly { readonly id: string; readonly message: string }[];
}

export interface MetadataOptions {
  /** Path of a CSV or XLSX sheet with a row per file. */
  readonly sheet?: string | URL;
  /** Reads metadata from the paths that the files were imported from, such as `{organization}/{body}/*`. */
  readonly pathPattern?: string;
  /** For supplied dates such as 03/04/2019. */
  readonly dateOrder?: 'dmy' | 'mdy';
  /** Only the file of this document. `set` and `unset` need it. */
  readonly id?: string;
  /** Values by column, as in a sheet. */
  readonly set?: Readonly<Record<string, string>>;
  readonly unset?: readonly string[];
  /** Drops the earlier metadata of the matched files, including restrictions. */
  readonly replace?: boolean;
  readonly dryRun?: boolean;
}

export interface MetadataResult {
  /** Files that got at least one value. */
  readonly matched: number;
  readonly restricted: number;
  readonly freeColumns: readonly string[];
  /** Unmatched rows, ambiguous dates and conflicts. */
  readonly warnings: readonly string[];
  readonly changed: readonly {
    readonly id: string;
    readonly path: string;
    readonly supplied: Supplied;
    readonly liftsRestriction?: true;
  }[];
  /** Files that keep their old record for now. */
  readonly failed: readonly {
    readonly id: string;
    readonly path: string;
    readonly code: ErrorCode;
    readonly message: string;
  }[];
  /** A warning, if `id` names one meeting of a volume, because all its meetings change. */
  readonly scope: string | null;
  /** Other versions of the meetings that have just been restricted. They are not restricted. */
  readonly openVersions: readonly { readonly id: string; readonly path: string }[];
}

export interface ListedBody {
  readonly id: string;
  readonly organization: string | null;
  readonly name: string;
  readonly meetings: number;
  readonly items: number;
  readonly decisions: number;
  readonly people: number;
  readonly firstDate: string | null;
  readonly lastDate: string | null;
}

export interface ListedPerson {
  readonly id: string;
  readonly name: string;
  /** The id of the body. */
  readonly body: string;
  /** If the archive has several. */
  readonly organization?: string;
  /** True if the name may stand for several people. */
  readonly ambiguous: boolean;
  /** All spellings. */
  readonly names: readonly string[];
  readonly documents: number;
}

type Undo = { readonly action: 'undo' };

/** `targets` are ids or names. `parts` are the spellings, file names or document ids that leave. */
type NameEdit =
  | { readonly action: 'merge'; readonly targets: readonly string[]; readonly name?: string }
  | { readonly action: 'rename'; readonly targets: readonly [string]; readonly name: string }
  | {
      readonly action: 'split';
      readonly targets: readonly [string];
      readonly parts: readonly string[];
      readonly name?: string;
    };

/** `to: null` says that the person never held the office. */
type OfficeEdit =
  | {
      readonly action: 'set-office';
      readonly person: string;
      readonly office: string;
      readonly from?: string;
      readonly to?: string;
    }
  | { readonly action: 'end-office'; readonly person: string; readonly office: string; readonly to: string | null }
  | { readonly action: 'remove'; readonly person: string };

export type BodyEdit =
  | (NameEdit & { readonly organization?: string })
  | { readonly action: 'confirm'; readonly organization?: string; readonly body?: string; readonly currency?: string }
  | Undo;

/** With `body`, names are looked for only in that body. */
export type PersonEdit = ((NameEdit | OfficeEdit) & { readonly body?: string }) | Undo;

/** An item is named by its id, or by its file and printed number, as in `march.pdf:4`. */
export type CaseEdit =
  | { readonly action: 'link'; readonly items: readonly [string, string] }
  | { readonly action: 'settle'; readonly items: readonly [string] }
  | { readonly action: 'separate'; readonly items: readonly string[] }
  | Undo;

export interface ArchiveEditing {
  /** The corrections of a document, with its record and revision. */
  corrections(id: string): Promise<CorrectionState>;
  /** The e-mail addresses and telephone numbers that the public can read in a document. */
  maskSuggestions(id: string): Promise<MaskSuggestion[]>;
  /** Saves the edits as one correction, and resolves once the record is updated. */
  correct(id: string, edits: readonly Edit[], options?: CorrectOptions): Promise<CorrectionState>;
  /** Links a paper to a meeting, item or attachment, unlinks it, or undoes that. Both are named as in `minutebook papers`. */
  editPapers(edit: { action: 'link' | 'unlink'; paper: string; target: string } | { action: 'undo' }): Promise<void>;
  /** The names that are masked in the whole archive. */
  masks(): Promise<ArchiveMask[]>;
  /** Hides a name in all public output, later imports included. Repeat the call if it lists files that `failed`. */
  addMask(name: string, options?: Authored): Promise<ArchiveMaskUpdate>;
  /** Takes the name or the id of a mask. */
  removeMask(name: string, options?: Authored): Promise<ArchiveMaskUpdate>;
  /** The places that a mask may apply to, in one document or in all. */
  maskDoubts(id?: string): Promise<MaskDoubts>;
  /** Masks such places, or leaves them public. Each is named by its `start`. */
  decideMaskDoubts(
    id: string,
    decision: 'accept' | 'reject',
    places: readonly number[],
    options?: Authored,
  ): Promise<CorrectionState>;
  /** Supplies metadata for imported files, and updates their records. */
  metadata(options: MetadataOptions): Promise<MetadataResult>;
  /** What was understood of the archive, and its doubts. With `all`, every doubt, also the dismissed ones. */
  checkUp(options?: { readonly all?: boolean; readonly organization?: string }): Promise<CheckUp>;
  /** Merges or confirms what a doubt asks about, or gives it the name, date or kind in `answer`. */
  settleDoubt(id: string, options?: Authored & { readonly answer?: string }): Promise<void>;
  /** Stops listing a doubt, and with `similar` also those that are listed under it. `allWordings` takes all doubts about wording. */
  dismissDoubt(id: string, options?: { readonly similar?: boolean; readonly allWordings?: boolean }): Promise<void>;
  bodies(): Promise<ListedBody[]>;
  people(options?: { readonly organization?: string; readonly body?: string }): Promise<ListedPerson[]>;
  /** Does what the subcommand of `minutebook bodies` with the name of the action does. */
  editBodies(edit: BodyEdit): Promise<void>;
  /** Does what the subcommand of `minutebook people` with the name of the action does. */
  editPeople(edit: PersonEdit): Promise<void>;
  /** Merges payees, given by id or name, into the first, or undoes the latest merge. */
  editPayees(edit: { readonly action: 'merge'; readonly targets: readonly string[] } | Undo): Promise<void>;
  /** Links two items that treat the same matter, marks a pending matter as settled, or undoes that. */
  editCases(edit: CaseEdit): Promise<void>;
}
