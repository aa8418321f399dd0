// Parses records and failures of any released schema version into the current one.

import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Failure, failure } from '#schemas/failure.ts';
import { type MinutesRecord, minutesRecord, schemaVersion } from '#schemas/record.ts';
import { parseStored } from '../objects/json.ts';
import { withStoredConfirmations } from '../records/confirmations.ts';
import { isNewer } from '../records/versions.ts';

type Json = Readonly<Record<string, unknown>>;

export interface Migration {
  readonly from: string;
  readonly to: string;
  /** A pure function. It need not set `schemaVersion`. */
  migrate(old: Json): Json;
}

/** Oldest first. Every change of a `schemaVersion` appends a step here, and no step is ever removed. */
export const migrations: Readonly<Record<'minutes' | 'failure', Migration[]>> = {
  minutes: [
    // 1.1.0 to 1.7.0 only add optional fields and issue codes.
    { from: '1.0.0', to: '1.1.0', migrate: (old) => old },
    { from: '1.1.0', to: '1.2.0', migrate: (old) => old },
    { from: '1.2.0', to: '1.3.0', migrate: (old) => old },
    { from: '1.3.0', to: '1.4.0', migrate: (old) => old },
    { from: '1.4.0', to: '1.5.0', migrate: (old) => old },
    { from: '1.5.0', to: '1.6.0', migrate: (old) => old },
    { from: '1.6.0', to: '1.7.0', migrate: (old) => old },
    {
      from: '1.7.0',
      to: '1.8.0',
      migrate: (old) => withStoredConfirmations(minutesRecord.parse({ ...old, schemaVersion })),
    },
    // 1.9.0 and 1.10.0 only add optional fields.
    { from: '1.8.0', to: '1.9.0', migrate: (old) => old },
    { from: '1.9.0', to: '1.10.0', migrate: (old) => old },
  ],
  failure: [],
};

const schemas = { minutes: minutesRecord, failure };
const envelope = z.looseObject({ schemaVersion: z.string().max(40), type: z.string() });

export interface Parsed {
  readonly result: MinutesRecord | Failure;
  /** True if the bytes are of an older schema. */
  readonly migrated: boolean;
}

/** Throws `upgrade_required` for a newer schema and `store_corrupt` for invalid content. `name` is used in messages. */
export function parseResult(bytes: Uint8Array, name: string): Parsed {
  const stored = parseStored(envelope, bytes, name);
  const type = stored.type === 'failure' ? 'failure' : 'minutes';
  const current = schemas[type].shape.schemaVersion.value;
  if (isNewer(stored.schemaVersion, current))
    throw new MinutebookError(
      'upgrade_required',
      `${name} has schema version ${stored.schemaVersion}, but this minutebook reads up to ${current}.`,
    );
  try {
    let value: Json = stored;
    for (const { from, to, migrate } of migrations[type])
      if (value.schemaVersion === from) value = { ...migrate(value), schemaVersion: to };
    return { result: schemas[type].parse(value), migrated: stored.schemaVersion !== current };
  } catch (error) {
    throw new MinutebookError('store_corrupt', `${name} does not match its schema.`, { cause: error });
  }
}
