// Reads the corrections among a meeting's inputs, and determines which are in force.

import { type Correction, correction } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { LineChange } from '#schemas/edits/line-change.ts';

export interface LoggedCorrection extends Correction {
  readonly number: number;
  readonly undone: boolean;
}

/** Oldest first. Undoing an undo restores its correction. */
export function correctionLog(inputs: readonly DocumentInput[]): LoggedCorrection[] {
  const log = inputs
    .filter(({ kind }) => kind === 'correction')
    .map(({ number, data }) => ({ number, ...correction.parse(data) }));
  const undone = new Set<number>();
  for (const { number, changes } of log.toReversed())
    for (const change of changes) if (change.op === 'undo' && !undone.has(number)) undone.add(change.number);
  return log.map((entry) => ({ ...entry, undone: undone.has(entry.number) }));
}

/** Begins the key of a person's correction that a later version of the meeting has taken over. */
export const carriedPrefix = 'carried:';

export const isCarried = ({ inherited }: Pick<Correction, 'inherited'>): boolean =>
  inherited?.key.startsWith(carriedPrefix) === true;

export interface LineCorrections {
  readonly inForce: (LineChange & { readonly number: number })[];
  /** Of every correction of a line or rereading of pages, and of its undoing. */
  readonly numbers: number[];
}

export function lineCorrections(inputs: readonly DocumentInput[]): LineCorrections {
  const { inForce, numbers }: LineCorrections = { inForce: [], numbers: [] };
  for (const { number, undone, changes } of correctionLog(inputs)) {
    const [change] = changes;
    if (change?.op === 'line' && !undone) inForce.push({ ...change, number });
    if (change?.op === 'line' || change?.op === 'reread' || (change?.op === 'undo' && numbers.includes(change.number)))
      numbers.push(number);
  }
  return { inForce, numbers };
}

/** By page number: the hash of its latest reading by the second OCR engine. */
export function rereadings(inputs: readonly DocumentInput[]): Map<number, string> {
  const changes = correctionLog(inputs).flatMap(({ undone, changes }) => (undone ? [] : changes));
  const pages = changes.flatMap((change) => (change.op === 'reread' ? change.pages : []));
  return new Map(pages.map(({ page, content }) => [page, content]));
}

/** Closing or opening an item says nothing about how it was read. */
export const changesAccess = ({ op }: { readonly op: string }): boolean => op === 'open' || op === 'close';

/** These concern the public output alone, and leave the facts and the review status as they are. */
export function isPublicationOp(op: string | undefined): boolean {
  return op === 'mask' || op === 'keep-masks' || op === 'dismiss-mask' || op === 'clear' || op === 'release';
}
