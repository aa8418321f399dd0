// Writes what tells a reader of a dataset its state: the next file of `changes/`, and `datapackage.json`.
import { randomUUID } from 'node:crypto';
import type { ColumnType } from '#catalogue/tables/column.ts';
import type { Missing } from '#pipeline/public/missing.ts';
import type { Destination, OutputNotes, SentFile } from '../output/destination.ts';
import type { Progress } from '../output/sync.ts';
import { type DatasetTable, datasetTables } from './columns.ts';
import { type DatasetChange, datasetVersion } from './schema.ts';

export const packageName = 'datapackage.json';

const changesName = (number: number): string => `changes/${number}.ndjson`;

export interface ChangeNumbers {
  /** It is new whenever a follower must start again. */
  readonly series: string;
  /** The changes from this one on name every file. It rises when those before it have been lost. */
  readonly firstChange: number;
  readonly lastChange: number;
}

export function changesSoFar(earlier: OutputNotes | undefined): ChangeNumbers {
  const { series = randomUUID(), firstChange = 1, lastChange = 0 } = earlier ?? {};
  return { series, firstChange, lastChange };
}

/** A file that a reader may have seen is never written again. */
export async function announce(
  destination: Destination,
  earlier: OutputNotes | undefined,
  { sent, written, deleted, listed }: Progress,
): Promise<ChangeNumbers> {
  const before = changesSoFar(earlier);
  const exists = async (number: number): Promise<boolean> =>
    (listed ?? (await destination.list(changesName(number)))).has(changesName(number));
  let [last, isLost] = [before.lastChange, false];
  for (let number = before.firstChange; listed && number <= last; number++) isLost ||= !listed.has(changesName(number));
  // An interrupted run may have got this far.
  while (await exists(last + 1)) last += 1;
  const { series, firstChange } = isLost ? { series: randomUUID(), firstChange: last + 1 } : before;
  const lines = [...deleted.toSorted(), ...[...(isLost ? sent.keys() : written)].sort()].flatMap((name) => {
    const [, type, id] = /^(meeting|paper)s\/(\w+)\.json$/.exec(name) ?? [];
    if (id === undefined) return [];
    const sha256 = sent.get(name)?.sha256 ?? null;
    const op = sha256 === null ? 'removed' : earlier?.files[name]?.sha256 ? 'changed' : 'added';
    return `${JSON.stringify({ op, type, id, sha256 } as DatasetChange)}\n`;
  });
  if (lines.length > 0) await destination.put(changesName(++last), Buffer.from(lines.join('')));
  return { series, firstChange, lastChange: last };
}

export type DatasetState = {
  readonly view: 'public' | 'cleared' | 'all';
  /** Of meetings and papers, and of the rows of each other table. */
  readonly counts: Readonly<Record<string, number>>;
  readonly missing: readonly Missing[];
};

export const dataPackage = (state: DatasetState, changes: ChangeNumbers, { sent }: Progress): Uint8Array =>
  packageOf({ complete: true, ...changes, ...state }, sent);

/** The earlier package, for the time in which its files are being replaced. */
export const incompletePackage = (earlier: OutputNotes | undefined): Uint8Array =>
  packageOf(
    { complete: false, ...changesSoFar(earlier), counts: {}, ...earlier?.state },
    new Map(Object.entries(earlier?.files ?? {})),
  );

/** A Data Package with a resource for each file: https://datapackage.org/standard/data-package/ */
function packageOf(minutebook: object, files: ReadonlyMap<string, SentFile>): Uint8Array {
  const resources = [...files.keys()].sort().flatMap((path) => {
    const { size, sha256 } = files.get(path) ?? {};
    if (path === packageName || !sha256) return [];
    const table = datasetTables.find(({ name }) => path.startsWith(`tables/${name}/`));
    const name = path.replace(/\.\w+$/, '').replaceAll('/', '-');
    // Frictionless cannot count the bytes of Parquet, and without a type it would take a JSON Schema for a Table Schema.
    return { name, path, hash: `sha256:${sha256}`, ...(table ? tableResource(table) : { type: 'file', bytes: size }) };
  });
  const head = {
    $schema: 'https://datapackage.org/profiles/2.0/datapackage.json',
    name: 'minutebook',
    version: datasetVersion,
    description: 'Minutes as JSON: each meeting once in meetings/, as tables in tables/, and what is new in changes/.',
    minutebook,
  };
  const lines = resources.map((resource) => `    ${JSON.stringify(resource)}`);
  return Buffer.from(
    `${JSON.stringify(head, null, 2).slice(0, -2)},\n  "resources": [\n${lines.join(',\n')}\n  ]\n}\n`,
  );
}

const fieldTypes: Readonly<Record<ColumnType, string>> = {
  text: 'string',
  integer: 'integer',
  real: 'number',
  flag: 'boolean',
  date: 'date',
  time: 'string',
  json: 'string',
};

/** Frictionless reads Parquet through pandas. That gives `nan` for a missing number, and a list that it refuses as an `array`. */
function tableResource({ note, columns }: DatasetTable): object {
  const fields = Object.entries(columns).map(([name, { type, nullable, note: description }]) => ({
    name,
    type: typeof type === 'string' ? fieldTypes[type] : 'any',
    description,
    ...(!nullable && { constraints: { required: true } }),
    ...(nullable && (type === 'integer' || type === 'real') && { missingValues: ['nan'] }),
  }));
  return {
    type: 'table',
    format: 'parquet',
    description: note,
    schema: { fields, missingValues: [], primaryKey: ['id'] },
  };
}
