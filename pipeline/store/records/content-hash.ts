// Hashes the content of a record, ignoring the versions and the options that produced it.
import { hash } from 'node:crypto';
import type { MinutesRecord } from '#schemas/record.ts';

/** Change journals store this hash, so its definition must not change. Records are written in one key order. */
export function recordHash(record: Pick<MinutesRecord, 'extraction'>): string {
  const { pipelineVersion: _version, configHash: _hash, ...extraction } = { ...record.extraction };
  // The first journals hashed the schema version too. It is pinned, so that a new schema alone is not a change.
  return hash('sha256', JSON.stringify({ ...record, schemaVersion: '1.0.0', extraction }));
}
