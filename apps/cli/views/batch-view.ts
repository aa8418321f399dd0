// The standing of a batch as text.

import pc from 'picocolors';
import type { BatchStatus } from '#pipeline/jobs/intake/batch-status.ts';
import { namesOf } from '../lacking.ts';
import type { Settings } from '../settings.ts';
import { counted, notice } from '../terminal.ts';
import { failuresText, row } from './report-view.ts';

export function batchText(standing: BatchStatus): string {
  const { unpublished = [] } = standing;
  return [
    row('done', standing.done, pc.green, 'have a record'),
    row('failed', standing.failed, pc.red, 'minutebook failures'),
    row('left', standing.left, pc.yellow, 'queued or in progress'),
    row('refused', standing.refused, pc.red, 'not imported'),
    failuresText(standing.failures),
    row('not public', unpublished.length, pc.yellow, 'in no public output'),
    ...namesOf(unpublished.map((one) => ({ ...one, message: one.reason }))),
  ]
    .filter((part) => part !== '')
    .join('\n');
}

export function showBatchProgress({ documents, left }: BatchStatus, { quiet }: Settings): void {
  if (!quiet) notice(`${counted(documents - left, 'document')} of ${documents} done`);
}
