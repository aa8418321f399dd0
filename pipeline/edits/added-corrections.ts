// Makes the corrections that minutebook adds by itself, so that hidden text stays hidden.
import { isDeepStrictEqual } from 'node:util';
import { correctionLog, type LoggedCorrection } from '../../extractors/annotators/corrections/log.ts';
import { startOfFile } from '../../extractors/meetings/position.ts';
import { type Change, type Correction, latestCorrectionVersion } from '../../schemas/edits/correction.ts';
import type { DocumentInput, MeetingRange, NewInput } from '../../schemas/edits/input.ts';
import { appendInput } from '../store/edits/repository.ts';
import type { Store } from '../store/objects/store.ts';
import { inputsIn } from './plan.ts';

/** Is shown in the history. A person's account may have the same name. */
const author = 'minutebook';

export function addedCorrection(
  at: NewInput['at'],
  content: Pick<Correction, 'changes' | 'inherited'>,
): NewInput & { data: object } {
  const signature = { formatVersion: latestCorrectionVersion, author, time: new Date().toISOString() };
  return { kind: 'correction', at, data: { ...signature, automatic: true, ...content } };
}

/** The corrections that people have made, including the undone ones. Oldest first. */
export function personalCorrections(inputs: readonly DocumentInput[]): LoggedCorrection[] {
  const places = new Map(inputs.map(({ number, at }) => [number, at]));
  return correctionLog(inputs).filter((each) => !each.automatic && !wasAdded(each, places.get(each.number)));
}

/**
 * Before format 1.8.0, added corrections had no mark. They are told from those of an account with the same name by what no
 * person could save: format 1.5.0, the kept places of masks, or closures that are placed at the very start of the file.
 */
function wasAdded(correction: Correction, at: NewInput['at'] | undefined): boolean {
  const { formatVersion, changes } = correction;
  const isOnly = (wanted: Change['op']): boolean => changes.every(({ op }) => op === wanted);
  if (correction.author !== author) return false;
  return formatVersion === '1.5.0' || isOnly('keep-masks') || (isOnly('close') && isDeepStrictEqual(at, startOfFile));
}

/** A job may run twice. An input that someone has undone since does not count. */
export async function appendOnce(
  store: Store,
  fileId: string,
  input: NewInput & { data: object },
  range: MeetingRange | null = null,
): Promise<void> {
  const untimed = (data: unknown): string => JSON.stringify(data, (key, value) => (key === 'time' ? undefined : value));
  const inputsOf = (all: readonly DocumentInput[]): readonly DocumentInput[] => (range ? inputsIn(range, all) : all);
  await appendInput(store, fileId, (inputs) =>
    untimed(inputsOf(inputs).findLast(({ kind }) => kind === input.kind)?.data) === untimed(input.data) ? null : input,
  );
}

/** Withholds a meeting until a person undoes it. `quote` is what to look for, or empty if that is unknown. */
export const unplacedMask = (quote: string): Change => ({ op: 'mask', quote, lines: [], unplaced: true });

const returnKey = 'removed';

/** Withholds a file that was removed and is imported again, because its masks and closures were erased with it. */
export const returnHold = (): NewInput =>
  addedCorrection(null, { changes: [unplacedMask('')], inherited: { key: returnKey } });

const entryPrefix = 'entry:';

/** Of the correction that closes an entry of an agenda, or withholds all of it, because its minutes close some business. */
export const entryKey = (entry: string, since: string): string => `${entryPrefix}${entry}@${since}`;

export const isEntryClosure = ({ inherited }: Pick<Correction, 'inherited'>): boolean =>
  inherited?.key.startsWith(entryPrefix) === true;

const [attachmentPrefix, redactionPrefix] = ['attachment:', 'redaction:'];

/** Of the correction that withholds a file for some closed attachments or items of other documents. */
export const attachmentKey = (listings: readonly string[]): string => `${attachmentPrefix}${listings.join()}@`;

/** Of the mask of words that a PDF of the same text blacks out. */
export const redactionKey = (words: string): string => `${redactionPrefix}${words}@`;

export const isAttachmentHold = ({ inherited }: Pick<Correction, 'inherited'>): boolean =>
  inherited?.key.startsWith(attachmentPrefix) === true;

export const isRedactionMask = ({ inherited }: Pick<Correction, 'inherited'>): boolean =>
  inherited?.key.startsWith(redactionPrefix) === true;

export const isReturnHold = ({ inherited }: Pick<Correction, 'inherited'>): boolean => inherited?.key === returnKey;

/** The key of an inherited correction ends in the time at which a person hid the text, so in "@" if nobody did. */
export const isInheritedWording = (correction: Pick<Correction, 'inherited'>): boolean =>
  correction.inherited?.key.endsWith('@') === true && !isRedactionMask(correction);

/**
 * The numbers of the closures that minutebook has added because of wording. One that keeps text closed in a new reading
 * of the file does not say why, so it counts only if no person has hidden or moved anything there.
 */
export function wordingCorrections(inputs: readonly DocumentInput[]): Set<number> {
  const log = correctionLog(inputs).filter(({ undone }) => !undone);
  const personal = new Set(personalCorrections(inputs).map(({ number }) => number));
  const isKept = ({ number, inherited, changes }: LoggedCorrection): boolean =>
    !inherited && !personal.has(number) && changes.every(({ op }) => op === 'close');
  const withholds = ({ changes }: LoggedCorrection): boolean =>
    changes.every((change) => change.op === 'close' || (change.op === 'mask' && change.unplaced));
  const byWording = log.filter((each) => (isInheritedWording(each) && withholds(each)) || isKept(each));
  const hasHidden =
    inputs.some(({ kind }) => kind === 'boundary') ||
    log.some((each) => !byWording.includes(each) && each.changes.some(({ op }) => op === 'close' || op === 'mask'));
  return new Set(byWording.flatMap((each) => (hasHidden && isKept(each) ? [] : each.number)));
}
