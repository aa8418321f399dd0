// The one list of what an output lacks. It gives the messages, the exit codes and the counts in the output's own files.
// See docs/exports.md#what-an-output-lacks.
import type { IntakeGaps } from '#pipeline/store/records/deliveries.ts';
import type { Checked } from './protected-store.ts';

const approve = 'with `minutebook corrections clear ID` or in `minutebook review`';

/** By reason: why a document is absent, and what to do. It is no failure if a person or the publisher has chosen it. */
export const absences = {
  unanswered: {
    isFailure: true,
    advice: `Nobody has said whether the public may see its file. Run \`minutebook publication FOLDER\` with --already-public, --needs-approval or --by-wording. Or approve it ${approve}.`,
  },
  'not-cleared': { isFailure: false, advice: `Not cleared for publication. Approve it ${approve}.` },
  'needs-approval': { isFailure: false, advice: `Its file needs approval. Approve it ${approve}.` },
  'taken-down': {
    isFailure: false,
    advice: `Its publisher has taken it down. To publish it all the same, approve it ${approve}.`,
  },
  unchecked: {
    isFailure: true,
    advice:
      'Pages were not checked for hidden or blacked-out words. Check and release them in `minutebook review` or with `minutebook corrections release-all`, or for scans run `minutebook reextract --apply` with OCR.',
  },
  closed: { isFailure: false, advice: 'Marked as closed, or restricted by its metadata.' },
  restricted: { isFailure: false, advice: 'The publisher gives only the number of such an item.' },
  'listed-closed': {
    isFailure: false,
    advice: 'Minutes list the file as closed. If it may be public, release it in `minutebook review`.',
  },
  held: {
    isFailure: true,
    advice:
      'Text that must be hidden was not found in the document. Check it and decide in `minutebook review`, or see `minutebook corrections list ID`.',
  },
  unordered: {
    isFailure: true,
    advice:
      'It came with another version of its meeting, and nothing tells which is later. Choose one with `minutebook versions order ID`.',
  },
  superseded: { isFailure: false, advice: 'Another version of the meeting counts instead.' },
  filtered: { isFailure: false, advice: 'Excluded by the filter.' },
  unread: { isFailure: true, advice: 'It has not been read yet. Wait for its import, or run `minutebook retry`.' },
  failed: {
    isFailure: true,
    advice: 'It could not be read. See `minutebook failures`, and replace it or run `minutebook remove ID`.',
  },
  rejected: {
    isFailure: true,
    advice:
      'The import could not take it in. Replace or delete it and import again, or give it up with `minutebook sources dismiss PATH`.',
  },
  dismissed: { isFailure: false, advice: 'The import could not take it in, and a person has given it up.' },
  damaged: {
    isFailure: true,
    advice: 'Its record, its history or another version of it is damaged. Run `minutebook verify`.',
  },
  outdated: {
    isFailure: true,
    advice:
      'Its record is outdated and may show what the original hides. Run `minutebook upgrade` with write access to the store; if that fails, import the file again.',
  },
  'unfinished-import': {
    isFailure: true,
    advice:
      'An import is under way or was interrupted, so more may be missing. Let it end, run it again, or give it up with `minutebook sources dismiss PATH`.',
  },
} as const;

export type Absence = keyof typeof absences;

/** What an output has of one document. It holds no text. */
export interface EntryState {
  /** Why the output has nothing of it. */
  readonly absence?: Absence | undefined;
  /** Those of its record. Omitted while that cannot be trusted. */
  readonly items?: number | undefined;
  /** Of a document that is shown: its items that are not, and those of them that are on unchecked pages. */
  readonly withheldItems?: number | undefined;
  readonly uncheckedItems?: number | undefined;
  /** Those that are shown, but have no text because they are closed. */
  readonly restrictedItems?: number | undefined;
  /** Nobody has cleared it for publication. An output of cleared documents lacks it for that. */
  readonly isUncleared?: boolean | undefined;
  /** Then it shows its closed items too. */
  readonly isAlreadyPublic?: boolean;
  /** A mask has taken its file's name, or a web address. */
  readonly hidesNames?: boolean | undefined;
  /** It was approved, but its words have changed. */
  readonly hasLapsed?: boolean | undefined;
  /** Of a document that is shown: the items on these pages are not. */
  readonly uncheckedPages?: readonly number[] | undefined;
  /** It shows words that may be a masked name. */
  readonly isUndecided?: boolean | undefined;
}

export interface Missing {
  readonly reason: Absence;
  /** Those that are left out as a whole. */
  readonly documents: number;
  /** Those that are left out of the other documents. */
  readonly items: number;
  readonly isFailure: boolean;
}

/** A document that an output lacks, wholly or in part. */
export interface LackingDocument {
  readonly id: string;
  readonly reason: Absence;
  /** Its file's path at import. It is never written into an output. */
  readonly name?: string;
}

/** Each number is omitted if it is 0. */
export interface LeftOutCounts {
  /** All that the output lacks. With the documents that it has, that is the whole store and the rejected files. */
  readonly missing: readonly Missing[];
  /** Items that the public does not get, including those of documents that are left out as a whole. */
  readonly leftOutItems?: number;
  /** Those of them in files without an answer. */
  readonly unansweredItems?: number;
  /** Documents that are left out because nobody has said whether the public may see their files. */
  readonly unanswered?: number;
  /** Documents that are left out until a person approves them, because their files need approval. */
  readonly awaitingApproval?: number;
  /** Documents that are withheld until they are extracted again. */
  readonly outdated?: number;
  /** Likewise, until their history is repaired. */
  readonly damaged?: number;
  /** Documents that are shown without their file's name or a web address, which may give a masked word away. */
  readonly hiddenNames?: number;
}

export function countLeftOut(entries: readonly EntryState[], { isImporting, ...files }: IntakeGaps): LeftOutCounts {
  const byReason = Map.groupBy(entries, ({ absence }) => absence);
  const sum = (
    field: 'items' | 'withheldItems' | 'uncheckedItems' | 'restrictedItems',
    ...reasons: (Absence | undefined)[]
  ): number =>
    reasons.flatMap((reason) => byReason.get(reason) ?? []).reduce((total, entry) => total + (entry[field] ?? 0), 0);
  const count = (reason: Absence): number => byReason.get(reason)?.length ?? 0;
  const [withheld, unchecked] = [sum('withheldItems', undefined), sum('uncheckedItems', undefined)];
  const ofShown: Partial<Record<Absence, number>> = {
    closed: withheld - unchecked,
    unchecked,
    restricted: sum('restrictedItems', undefined),
  };
  const reasons = Object.keys(absences) as Absence[];
  const missing = reasons
    .map((reason) => ({
      reason,
      documents: reason === 'rejected' || reason === 'dismissed' ? files[reason] : count(reason),
      items: ofShown[reason] ?? 0,
      isFailure: absences[reason].isFailure,
    }))
    .filter(({ reason, documents, items }) => documents + items > 0 || (reason === 'unfinished-import' && isImporting));
  const counts = {
    leftOutItems: withheld + sum('items', ...reasons.filter((one) => one !== 'superseded' && one !== 'filtered')),
    unansweredItems: sum('items', 'unanswered'),
    unanswered: count('unanswered'),
    awaitingApproval: count('needs-approval') + count('taken-down'),
    outdated: count('outdated'),
    damaged: count('damaged'),
    hiddenNames: byReason.get(undefined)?.filter(({ hidesNames }) => hidesNames).length ?? 0,
  };
  return { missing, ...Object.fromEntries(Object.entries(counts).filter(([, value]) => value > 0)) };
}

/** Those that nobody has chosen to leave out. */
export const lackingAmong = (entries: readonly (EntryState & { readonly id: string })[]): LackingDocument[] =>
  entries.flatMap(({ id, uncheckedItems, absence: reason = uncheckedItems ? 'unchecked' : undefined }) =>
    reason && absences[reason].isFailure ? { id, reason } : [],
  );

/** Says what to do. It names no file, so the public may see it. */
export function missingText({ reason, documents, items }: Omit<Missing, 'isFailure'>): string {
  const counts = Object.entries({ document: documents, item: items })
    .filter(([, count]) => count > 0)
    .map(([noun, count]) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`);
  return `${counts.length > 0 ? `Left out ${counts.join(' and ')} (${reason}). ` : ''}${absences[reason].advice}`;
}

/** The numbers of documents that a public search lacks until the user acts. The privacy check alone tells them. */
export type Lacking = Readonly<Record<'unanswered' | 'outdated' | 'damaged', number>>;

export function lackingIn(checked: Checked): Lacking {
  const documents = Object.values(checked);
  return {
    unanswered: documents.filter(({ awaits, hold }) => awaits === 'answer' && !hold).length,
    outdated: documents.filter(({ isStale, hold }) => (hold ? hold === 'outdated' : isStale)).length,
    damaged: documents.filter(({ hold }) => hold === 'damaged').length,
  };
}

/** Empty if nothing is lacking. */
export const lackingText = (lacking: Lacking): string =>
  (['unanswered', 'outdated', 'damaged'] as const)
    .flatMap((reason) => (lacking[reason] > 0 ? missingText({ reason, documents: lacking[reason], items: 0 }) : []))
    .join(' ');
