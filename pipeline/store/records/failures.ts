// Builds and stores the failure of a document.

import type { Build } from '#pipeline/system/config/build.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import type { Fault } from '#pipeline/system/faults.ts';
import { type Failure, failure } from '#schemas/failure.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';
import type { Original } from '../originals/original.ts';
import { canonicalJson } from './canonical-json.ts';
import type { FailureRef } from './current.ts';

interface Attempt {
  readonly original: Pick<Original, 'sha256' | 'name' | 'size'>;
  readonly attemptsBefore: number;
}

export function describeFailure(build: Pick<Build, 'pipelineVersion'>, task: Attempt, fault: Fault): Failure {
  return {
    schemaVersion: failure.shape.schemaVersion.value,
    id: task.original.sha256,
    type: 'failure',
    code: fault.code,
    message: fault.message,
    advice: fault.advice ?? errorTable[fault.code].advice,
    stage: fault.stage,
    attempts: task.attemptsBefore + attemptsFor(fault),
    pipelineVersion: build.pipelineVersion,
    file: { name: task.original.name, size: task.original.size },
  };
}

/** The substitute for a stored failure that is damaged. */
export function unreadableFailure({ id, key, attemptsBefore }: FailureRef): Failure {
  const attempt = { original: { sha256: id, name: `${id}.pdf`, size: 0 }, attemptsBefore };
  const fault: Fault = { code: 'store_corrupt', message: `${key} is damaged.`, stage: 'emit' };
  return describeFailure({ pipelineVersion: '' }, attempt, fault);
}

/** Each retry writes a new object. A job that is delivered twice writes the same one. */
export async function recordFailure(store: Store, build: Build, task: Attempt, fault: Fault): Promise<Failure> {
  const described = describeFailure(build, task, fault);
  const key = keys.failure(task.original.sha256, build.version, task.attemptsBefore);
  await store.putIfAbsent(key, Buffer.from(canonicalJson(failure, described)));
  return described;
}

/** Removes the failures of a version that now has a record. If this is interrupted, the record still wins. */
export async function clearFailure(store: Store, build: Build, task: Attempt): Promise<void> {
  for await (const { key } of store.list(`failures/${task.original.sha256}/${build.version}`)) await store.delete(key);
}

/** A reader that had to be killed has already been retried once in a fresh process. */
function attemptsFor(fault: Fault): number {
  return errorTable[fault.code].retry === 'once-alone' ? 2 : 1;
}
