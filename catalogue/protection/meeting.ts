// What the inheritance of masks and closures knows of a meeting, and what it asks to be hidden there.
import { hash } from 'node:crypto';
import { correctionLog, type LoggedCorrection } from '#extractors/annotators/corrections/log.ts';
import { covers, type Searchable, searchable } from '#extractors/privacy/masks/matches.ts';
import type { Span } from '#extractors/text/span.ts';
import { isReturnHold, isTakenBack } from '#pipeline/stages/edits/added-corrections.ts';
import { inputsIn } from '#pipeline/stages/edits/plan.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, listedMeetings, readRecord, readText } from '#pipeline/store/records/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Correction } from '#schemas/edits/correction.ts';
import type { DocumentInput, MeetingRange } from '#schemas/edits/input.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export interface Meeting extends Searchable {
  readonly record: MinutesRecord;
  /** Null if it is the whole file. */
  readonly range: MeetingRange | null;
  /** The corrections of its file. */
  readonly log: readonly LoggedCorrection[];
  /** Those of them that apply to this meeting. */
  readonly ownLog: readonly LoggedCorrection[];
  /** A person has hidden or undone something that its record does not show yet. */
  readonly isPending: boolean;
}

/** One correction that a meeting needs. */
export interface Protection {
  readonly inherited: NonNullable<Correction['inherited']>;
  /** The masked words, or the title of the closed item. */
  readonly quote: string;
  readonly places?: readonly Span[];
  /** Masks the quote throughout the file. */
  readonly everywhere?: boolean;
  /** The id of the archive mask that it extends. */
  readonly archive?: string | undefined;
  /** The ids of the items and attachments to close. */
  readonly closed?: readonly string[];
  /** It withholds the meeting until a person decides. */
  readonly isUnplaced?: boolean;
  /** Instead of hiding something: a person's correction of an earlier version, with its places in this one. */
  readonly carried?: Pick<Correction, 'formatVersion' | 'author' | 'time' | 'changes'>;
}

/** Null if its record, its text or its history is damaged or missing. */
export async function readProtected(store: Store, id: string): Promise<Meeting | null> {
  const read = async (): Promise<Meeting | null> => {
    const state = await documentState(store, id);
    const record = (await readRecord(store, state.record))?.record;
    if (state.record === null || record === undefined || state.damage.length > 0) return null;
    const text = Buffer.from(await readText(store, record, state.record.version)).toString();
    const inputs = await readInputs(store, state.fileId);
    const range = (await listedMeetings(store, state)).find((meeting) => meeting.id === id)?.range ?? null;
    const log = correctionLog(inputs);
    const isPending = log.some(
      ({ number, inherited, changes }) =>
        number > inputs.length - state.unapplied &&
        !inherited &&
        changes.some(({ op }) => op === 'mask' || op === 'close' || op === 'undo'),
    );
    return { ...searchable(text), record, range, log, ownLog: logIn(range, inputs), isPending };
  };
  const meeting = await orCorruption(read());
  return meeting instanceof Error ? null : meeting;
}

/** What was taken back is left out. Unlike what a person has undone, it may be taken over again. */
export function logIn(range: MeetingRange | null, inputs: readonly DocumentInput[]): LoggedCorrection[] {
  const log = correctionLog(inputsIn(range, inputs));
  return log.filter((entry) => !(entry.undone && log.some((later) => !later.undone && isTakenBack(entry, later))));
}

/** True if a file has masks or closures of its own, or may have lost some. Every file gets an archive mask by itself. */
export async function hidesText(store: Store, fileId: string): Promise<boolean> {
  const inputs = await orCorruption(readInputs(store, fileId));
  if (inputs instanceof Error || (await documentState(store, fileId)).damage.length > 0) return true;
  return correctionLog(inputs)
    .filter((entry) => !entry.undone && !isReturnHold(entry))
    .some(({ changes }) => changes.some((each) => each.op === 'close' || (each.op === 'mask' && !each.archive)));
}

/** When a person last put a correction in force, by making it or by undoing its undoing. Empty if that is unknown. */
export function hiddenAt({ log }: Meeting, entry: LoggedCorrection): string {
  const chain = [entry];
  for (const later of log)
    if (later.changes.some((each) => each.op === 'undo' && chain.some(({ number }) => number === each.number)))
      chain.push(later);
  const { inherited, time } = chain.at(-1) ?? entry;
  return inherited ? (inherited.key.split('@')[1] ?? '') : time;
}

/** True for a correction that is taken from the version that it came from, unless that has been removed since. */
export function isPassedOn(source: Meeting, entry: LoggedCorrection, versions: readonly Meeting[]): boolean {
  const origin = versions.find(({ record }) => record.id === entry.inherited?.document);
  const wasRestored = source.log.some(({ changes }) =>
    changes.some((each) => each.op === 'undo' && each.number === entry.number),
  );
  return (
    origin !== undefined && !wasRestored && !origin.log.some((each) => isReturnHold(each) && each.time > entry.time)
  );
}

/**
 * A key has the form `<what>@<when it was hidden>`. Undoing an inherited correction therefore lasts only until the text
 * is hidden anew. The keys of earlier releases have no time.
 */
export function hasInherited(log: readonly LoggedCorrection[], { inherited }: Protection): boolean {
  const [subject, since = ''] = inherited.key.split('@');
  return log.some((entry) => {
    const [own, time = entry.time] = entry.inherited?.key.split('@') ?? [];
    return own === subject && time >= since;
  });
}

export const keyOf = (...parts: readonly unknown[]): string => hash('sha256', JSON.stringify(parts)).slice(0, 16);

export const isMasked = ({ record }: Meeting, span: Span): boolean =>
  record.review?.masks?.some((mask) => covers(mask, span)) ?? false;
