// Makes the corrections that minutebook adds by itself, so that hidden text stays hidden.
import { carriedPrefix } from '#extractors/annotators/corrections/log.ts';
import { type Change, type Correction, sumCorrectionVersion } from '#schemas/edits/correction.ts';
import type { NewInput } from '#schemas/edits/input.ts';

/** Is shown in the history. A person's account may have the same name. */
export const automaticAuthor = 'minutebook';

export function addedCorrection(
  at: NewInput['at'],
  content: Pick<Correction, 'changes' | 'inherited'>,
): NewInput & { data: object } {
  const signature = { formatVersion: sumCorrectionVersion, author: automaticAuthor, time: new Date().toISOString() };
  return { kind: 'correction', at, data: { ...signature, automatic: true, ...content } };
}

/** It keeps the author, the time and any newer format of the correction that it repeats. */
export function carriedCorrection(at: NewInput['at'], data: Correction): NewInput {
  const isNewer = data.formatVersion.localeCompare(sumCorrectionVersion, 'en', { numeric: true }) > 0;
  return { kind: 'correction', at, data: { ...data, ...(!isNewer && { formatVersion: sumCorrectionVersion }) } };
}

/** Withholds a meeting until a person undoes it. `quote` is what to look for, or empty if that is unknown. */
export const unplacedMask = (quote: string): Change => ({ op: 'mask', quote, lines: [], unplaced: true });

const returnKey = 'removed';

/** Withholds a file that was removed and is imported again, because its masks and closures were erased with it. */
export const returnHold = (): NewInput =>
  addedCorrection(null, { changes: [unplacedMask('')], inherited: { key: returnKey } });

export const carriedKey = (subject: string, time: string): string => `${carriedPrefix}${subject}@${time}`;

/** Undoes what a meeting has taken over from a document that has turned out to be another meeting. */
export const takingBack = (at: NewInput['at'], number: number): NewInput =>
  addedCorrection(at, { changes: [{ op: 'undo', number }], inherited: { key: `parted:${number}` } });

export const isTakenBack = ({ number }: { readonly number: number }, by: Pick<Correction, 'inherited'>): boolean =>
  by.inherited?.key === `parted:${number}`;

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
