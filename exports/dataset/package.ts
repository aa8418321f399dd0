// Writes what tells a reader of a dataset its state: the next file of `changes/`, and `datapackage.json`.
import type { Destination, OutputNotes } from '../output/destination.ts';
import type { Progress } from '../output/sync.ts';
import { type DatasetChange, datasetVersion } from './schema.ts';

export const packageName = 'datapackage.json';

const changesName = (number: number): string => `changes/${number}.ndjson`;

export interface ChangeNumbers {
  /** The changes from this one on name every file. It rises when those before it have been lost. */
  readonly firstChange: number;
  readonly lastChange: number;
}

/** A file that a reader may have seen is never written again. */
export async function announce(
  destination: Destination,
  earlier: OutputNotes | undefined,
  { sent, written, deleted }: Progress,
): Promise<ChangeNumbers> {
  const exists = async (number: number): Promise<boolean> => (await destination.list(changesName(number))).size > 0;
  let last = earlier?.lastChange ?? 0;
  const isLost = last > 0 && !(await exists(last));
  // An interrupted run may have got this far.
  while (await exists(last + 1)) last += 1;
  const firstChange = isLost ? last + 1 : (earlier?.firstChange ?? 1);
  const lines = [...deleted.toSorted(), ...[...(isLost ? sent.keys() : written)].sort()].flatMap((name) => {
    const [, type, id] = /^(meeting|paper)s\/(\w+)\.json$/.exec(name) ?? [];
    if (id === undefined) return [];
    const sha256 = sent.get(name)?.sha256 ?? null;
    const op = sha256 === null ? 'removed' : earlier?.files[name]?.sha256 ? 'changed' : 'added';
    return `${JSON.stringify({ op, type, id, sha256 } as DatasetChange)}\n`;
  });
  if (lines.length > 0) await destination.put(changesName(++last), Buffer.from(lines.join('')));
  return { firstChange, lastChange: last };
}

export interface DatasetState extends ChangeNumbers {
  readonly view: 'public' | 'cleared' | 'all';
  /** Of meetings and papers, and of the rows of each other table. */
  readonly counts: Readonly<Record<string, number>>;
}

/** A Frictionless Data Package with a resource for each file: https://specs.frictionlessdata.io/data-package/ */
export function dataPackage(state: DatasetState, { sent }: Progress): Uint8Array {
  const resources = [...sent.keys()]
    .filter((path) => path !== packageName)
    .sort()
    .map((path) => ({
      name: path.replace(/\.\w+$/, '').replaceAll('/', '-'),
      path,
      // Frictionless would take a JSON Schema for a Table Schema, and each null in Parquet for a wrong number.
      type: 'file',
      bytes: sent.get(path)?.size,
      hash: `sha256:${sent.get(path)?.sha256}`,
    }));
  const description =
    'Minutes as JSON: each meeting once in meetings/, as tables in tables/, and what is new in changes/.';
  const head = JSON.stringify({ name: 'minutebook', version: datasetVersion, description, minutebook: state }, null, 2);
  const lines = resources.map((resource) => `    ${JSON.stringify(resource)}`);
  return Buffer.from(`${head.slice(0, -2)},\n  "resources": [\n${lines.join(',\n')}\n  ]\n}\n`);
}
