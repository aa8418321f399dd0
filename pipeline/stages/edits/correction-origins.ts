// Tells the corrections that people have made from those that minutebook has added.

import { isDeepStrictEqual } from 'node:util';
import { correctionLog, type LoggedCorrection } from '#extractors/annotators/corrections/log.ts';
import { startOfFile } from '#extractors/meetings/position.ts';
import type { Change, Correction } from '#schemas/edits/correction.ts';
import type { DocumentInput, NewInput } from '#schemas/edits/input.ts';
import { automaticAuthor, isInheritedWording } from './added-corrections.ts';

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
  if (correction.author !== automaticAuthor) return false;
  return formatVersion === '1.5.0' || isOnly('keep-masks') || (isOnly('close') && isDeepStrictEqual(at, startOfFile));
}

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
