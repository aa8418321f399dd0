import type { Store } from '#pipeline/store/objects/store.ts';
import { hiddenByPeople, isClosedIn, markedAsPersonal } from './already-public.ts';
import { inheritedClosures, isMereAgenda } from './closures.ts';
import { inheritedDoubt } from './given-names.ts';
import { inheritedMasks } from './masks.ts';
import type { Meeting, Protection } from './meeting.ts';
import { closedEntries } from './papers/agendas.ts';
import type { ClosedListing } from './papers/closed.ts';
import { closedPaperHold } from './papers/holds.ts';
import { type Extracts, relationOf } from './relation.ts';
import { inheritedSpelling, type Spelling } from './spellings.ts';

/** What a meeting may inherit from. */
export interface Sources {
  /** The ids of the other versions that may hide something. */
  readonly versions: readonly string[];
  /** Likewise, of the meetings of the same body and day that are not known to be versions, and of a paper's meetings. */
  readonly rivals: readonly string[];
  /** If it is an extract: likewise, of the extracts of the other items. They share their masks, but no closures. */
  readonly siblings: readonly string[];
  readonly extracts: Extracts;
  /** If it is the agenda of a meeting with closed business: the ids of the minutes. */
  readonly minutes: readonly string[];
  readonly spellings: readonly Spelling[];
  /** The closed attachments and items of other documents that it may be the file of. */
  readonly listings: readonly ClosedListing[];
  /** The ids of the PDFs that may be redacted copies of it. */
  readonly copies: readonly string[];
  /** If it is the version that counts: the ids of the earlier ones that have inputs, the latest first. */
  readonly earlier: readonly string[];
  /** Those of them that were in the archive first, and the meetings that it may have replaced. */
  readonly predecessors: readonly { readonly id: string; readonly isReplaced: boolean }[];
}

export const sourceIds = ({ versions, rivals, siblings, minutes, listings, copies }: Sources): string[] => [
  ...new Set([...versions, ...rivals, ...siblings, ...minutes, ...listings.map(({ meeting }) => meeting), ...copies]),
];

export function neededIn(target: Meeting, meetings: readonly Meeting[], sources: Sources): Protection[] {
  const { versions, rivals, siblings, extracts, minutes, spellings, listings } = sources;
  const others = meetings.filter(({ record }) => [versions, rivals, siblings].some((ids) => ids.includes(record.id)));
  const distinct = new Map(spellings.map((spelling) => [JSON.stringify(spelling), spelling]));
  const needed = [...distinct.values()].flatMap((spelling) =>
    (spelling.isGiven ? inheritedDoubt : inheritedSpelling)(target, spelling),
  );
  const all = [target, ...others];
  for (const source of others) {
    const isVersion = versions.includes(source.record.id);
    const relation = relationOf(source, target, isVersion, extracts);
    const closures = siblings.includes(source.record.id) ? [] : inheritedClosures(source, target, all, relation);
    const found = [...inheritedMasks(source, target, all, relation), ...closures];
    // An agenda, or another meeting of that day, need not have the hidden text at all.
    needed.push(...found.filter(({ isUnplaced }) => !isUnplaced || (isVersion && !isMereAgenda(target.record))));
  }
  const entries = closedEntries(
    target,
    meetings.filter(({ record }) => minutes.includes(record.id)),
  );
  return [...needed, ...entries, ...closedPaperHold(target, listings, meetings)];
}

/** A file that is already public inherits only what people have hidden. */
export async function neededInPublic(
  store: Store,
  target: Meeting,
  meetings: readonly Meeting[],
  sources: Sources,
): Promise<Protection[]> {
  const others = await Array.fromAsync(meetings, (each) => hiddenByPeople(store, each));
  const listings = sources.listings.filter((listing) => others.some((source) => isClosedIn(source, listing)));
  return neededIn(await hiddenByPeople(store, target), others, { ...sources, listings }).map(markedAsPersonal);
}
