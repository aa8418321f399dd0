// Reports the damaged documents that a task has left out, and sets the exit code.

import type { Command } from 'commander';
import type { DamagedDocument } from '#operations/tasks/documents/pages.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { reportSkipped } from './labelled-pages.ts';
import { settingsOf } from './settings.ts';

export function reportDamaged(damaged: readonly DamagedDocument[], command: Command): void {
  for (const { id, code, message, advice } of damaged)
    reportSkipped(id, new MinutebookError(code, message, { advice }), settingsOf(command));
}
