// Validates the limits that a user sets by name, such as `totalSeconds=600` or `ocr.memoryBytes=2GB`.
import { MinutebookError } from '../errors.ts';
import { type OcrLimits, ocrLimits, type ReadLimits, readLimits } from '../limits.ts';
import type { Configuration } from './configuration.ts';
import { type WorkerLimits, workerLimits } from './worker-limits.ts';

export type LimitName = keyof ReadLimits | `ocr.${keyof OcrLimits}` | `worker.${keyof WorkerLimits}`;

/** Positive whole numbers. Limits in bytes also take a unit: `'500MB'`, `'1.5GiB'`. */
export type LimitOverrides = { readonly [Name in LimitName]?: number | string };

type LimitTables = Pick<Configuration, 'limits' | 'ocrLimits' | 'workerLimits'>;

/** Every limit by name, with its default. */
export const limitDefaults: ReadonlyMap<string, number> = valuesOf({ limits: readLimits, ocrLimits, workerLimits });

/** Raising the first limit alone would only run into the second, so that rises in proportion unless it is set too. */
const dependentLimits: readonly (readonly [LimitName, LimitName])[] = [
  ['fileBytes', 'memoryBytes'],
  ['stallSeconds', 'totalSeconds'],
  ['budgetSeconds', 'totalSeconds'],
  ['totalSeconds', 'budgetSeconds'],
  ['totalSeconds', 'worker.documentSeconds'],
  ['memoryBytes', 'heapMebibytes'],
  ['characters', 'outputBytes'],
  ['characters', 'worker.heapMegabytes'],
  ['pageCharacters', 'lineBytes'],
  ['pageDrawings', 'lineBytes'],
  ['ocr.imageMegapixels', 'ocr.memoryBytes'],
  ['ocr.memoryBytes', 'ocr.heapMebibytes'],
  ['ocr.pageSeconds', 'worker.documentSeconds'],
];

const byteUnits: Readonly<Record<string, number>> = {
  b: 1,
  kb: 1e3,
  mb: 1e6,
  gb: 1e9,
  kib: 2 ** 10,
  mib: 2 ** 20,
  gib: 2 ** 30,
};

/**
 * The configuration's limit tables for these overrides. Values equal to the default are dropped, so the same limits give
 * the same configuration hash however they are written. Throws `bad_args` for an unknown name or an invalid value.
 */
export function resolveLimits(overrides: Readonly<Record<string, unknown>>): LimitTables {
  const entries = Object.entries(overrides).filter(([, value]) => value !== undefined);
  const given = new Map(entries.map(([name, value]) => [name, parseLimit(name, value)]));
  const values = new Map(given);
  const current = (name: string): number => values.get(name) ?? defaultOf(name);
  for (const [name, dependent] of dependentLimits) {
    const scaled = Math.min(Math.floor((defaultOf(dependent) * current(name)) / defaultOf(name)), maximumOf(dependent));
    if (!given.has(dependent)) values.set(dependent, Math.max(current(dependent), scaled));
  }
  return tablesOf(current);
}

/** The limits of an earlier run, changed by these overrides. */
export function withLimits(earlier: LimitTables, overrides: Readonly<Record<string, unknown>>): LimitTables {
  const [before, chosen] = [valuesOf(earlier), valuesOf(resolveLimits(overrides))];
  return tablesOf((name) => {
    const kept = overrides[name] === undefined ? before.get(name) : undefined;
    return Math.max(kept ?? 0, chosen.get(name) ?? 0) || defaultOf(name);
  });
}

function valuesOf({ limits, ocrLimits, workerLimits }: LimitTables): Map<string, number> {
  return new Map(
    Object.entries({ '': limits, 'ocr.': ocrLimits, 'worker.': workerLimits }).flatMap(([prefix, table = {}]) =>
      Object.entries<number>(table).map(([name, value]): [string, number] => [prefix + name, value]),
    ),
  );
}

function tablesOf(current: (name: string) => number): LimitTables {
  const changed = (prefix: string, table: object): [string, number][] =>
    Object.entries(table).flatMap(([name, value]) =>
      current(prefix + name) === value ? [] : [[name, current(prefix + name)]],
    );
  const [ocr, worker] = [changed('ocr.', ocrLimits), changed('worker.', workerLimits)];
  return {
    limits: Object.fromEntries(changed('', readLimits)),
    ...(ocr.length > 0 && { ocrLimits: Object.fromEntries(ocr) }),
    ...(worker.length > 0 && { workerLimits: Object.fromEntries(worker) }),
  };
}

function defaultOf(name: string): number {
  const value = limitDefaults.get(name);
  if (value !== undefined) return value;
  const names = [...limitDefaults.keys()].join(', ');
  throw new MinutebookError('bad_args', `Unknown limit ${JSON.stringify(name)}. The limits are: ${names}.`);
}

/** Node's timers overflow after 24 days, and it reads at most 2 GiB of a file at once. */
function maximumOf(name: string): number {
  if (name.endsWith('Seconds')) return 2_000_000;
  return name.endsWith('Bytes') && name !== 'fileBytes' ? 2 ** 40 : 2 ** 31 - 1;
}

function parseLimit(name: string, given: unknown): number {
  const fallback = defaultOf(name);
  const isBytes = name.endsWith('Bytes');
  const text = String(given).trim().toLowerCase();
  // Three decimals are refused: "10.000" is ten thousand in Danish.
  const [, digits, unit] = /^(\d{1,16}(?:\.\d{1,2})?) ?([a-z]{1,3})?$/.exec(text) ?? [];
  const factor = isBytes && unit !== undefined ? byteUnits[unit] : undefined;
  const value = unit === undefined ? Number(digits) : Math.round(Number(digits) * (factor ?? Number.NaN));
  if (Number.isInteger(value) && value >= 1 && value <= maximumOf(name)) return value;
  const forms = `a whole number from 1 to ${maximumOf(name)}${isBytes ? ' or a size such as 500MB' : ''}`;
  const problem = `The limit ${name} must be ${forms}, not ${JSON.stringify(String(given))}.`;
  throw new MinutebookError('bad_args', `${problem} Its default is ${fallback}.`);
}
