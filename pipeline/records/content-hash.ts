// Hashes the content of a record, ignoring the pipeline version and the options that produced it.
import { hash } from 'node:crypto';
import type { MinutesRecord } from '../../schemas/record.ts';

/** Change journals store this hash, so its definition must not change. Records are written in one key order. */
export function recordHash(record: Pick<MinutesRecord, 'extraction'>): string {
  const { pipelineVersion: _version, configHash: _hash, ...extraction } = { ...record.extraction };
  return hash('sha256', JSON.stringify({ ...record, extraction }));
}
