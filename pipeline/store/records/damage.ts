// Finds what a sync program or an incomplete restore has done to the history of a file. Listings are enough for that.
import { isPlaceholder } from '#pipeline/system/local-paths.ts';
import { keys } from '../objects/keys.ts';
import type { StoredObject } from '../objects/store.ts';
import { inputNumber, padded, parseManifest } from './history.ts';
import { inputsOfVersion } from './versions.ts';

export interface Damage {
  readonly key: string;
  /** `leftover` is a manifest or record that was made from inputs which the history no longer has. */
  readonly kind: 'placeholder' | 'copy' | 'missing' | 'leftover';
}

export const damageTexts: Readonly<Record<Damage['kind'], { readonly fault: string; readonly advice: string }>> = {
  placeholder: {
    fault: 'A correction is empty, or is kept only in the cloud.',
    advice: 'Tell your sync program to keep the whole archive on this computer. If the file is lost, delete this one.',
  },
  copy: {
    fault: 'This is a renamed correction, or a conflict copy that a sync program has made.',
    advice: 'Run `minutebook verify --repair` to take in both sides.',
  },
  missing: {
    fault: 'A correction is missing.',
    advice: 'Restore it from a backup. If you have none, run `minutebook verify --repair`.',
  },
  leftover: {
    fault: 'This was made from a correction that is missing or has been overwritten.',
    advice:
      "Restore the document's folder in history/ from a backup. If you have none, run `minutebook verify --repair`.",
  },
};

export const inputKey = (fileId: string, number: number): string => `${keys.inputs(fileId)}${padded(number)}.json`;

/** How many inputs a file must have. A manifest states how many there were when it was written. */
export function expectedInputs(history: readonly StoredObject[]): number {
  const numbers = history.map((object) => parseManifest(object)[0]?.[1].revision ?? inputNumber(object.key));
  return numbers.reduce((highest, number) => Math.max(highest, number), 0);
}

/** `history` is the listing of the file's history, with its stray files. */
export function damagedInputs(fileId: string, history: readonly StoredObject[]): Damage[] {
  const strays = history.flatMap(({ key, size }): Damage[] => {
    if (!/input/i.test(key) || (inputNumber(key) > 0 && size > 0)) return [];
    return [{ key, kind: size === 0 || isPlaceholder(key) ? 'placeholder' : 'copy' }];
  });
  const listed = new Set(history.map(({ key }) => key));
  const expected = Array.from({ length: expectedInputs(history) }, (_, index) => inputKey(fileId, index + 1));
  return [...strays, ...expected.filter((key) => !listed.has(key)).map((key): Damage => ({ key, kind: 'missing' }))];
}

/**
 * Two manifests of one revision, or a record that no manifest lists, show inputs that are gone without leaving a gap.
 * Ask only while the file is not pending, because a record is written before its manifest.
 */
export function leftovers(
  history: readonly StoredObject[],
  records: readonly { readonly key: string; readonly version: string }[],
): Damage[] {
  const manifests = history.flatMap(parseManifest);
  const rivals = [...Map.groupBy(manifests, ([base, { revision }]) => `${base} ${revision}`).values()]
    .filter((same) => same.length > 1)
    .flatMap((same) => same.map(([, manifest]) => manifest));
  const digests = new Set([null, ...manifests.map(([, { digest }]) => digest)]);
  const unlisted = records.filter(({ version }) => !digests.has(inputsOfVersion(version)));
  return [...rivals, ...unlisted].map(({ key }) => ({ key, kind: 'leftover' }));
}
