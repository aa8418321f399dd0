// Errors and outcomes into exit codes and sentences: the one place where they are translated for the command line.
import { CommanderError } from 'commander';
import pc from 'picocolors';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import { isUnreadWordFile, type Skipped } from '#pipeline/readers/formats/source.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { type Fault, faultOf } from '#pipeline/system/faults.ts';
import { notice, printable } from './terminal.ts';

/** Tells the user what went wrong and what to do, and gives the exit code of the error table. */
export function translate(error: unknown, json: boolean, command?: string): number {
  // Commander has told the user already; help and version end this way too, with 0.
  if (error instanceof CommanderError) return error.exitCode;
  const fault = faultOf(error, 'command');
  const help = fault.code === 'bad_args' && command && { advice: `See minutebook ${command} --help.` };
  tell({ ...help, ...fault }, json);
  if (fault.code === 'internal' && error instanceof Error) notice(pc.dim(printable(error.stack ?? '')));
  return errorTable[fault.code].exitCode;
}

/** One fault, with its advice unless the message has it. */
export function faultText({ code, message, stage, advice = errorTable[code].advice }: Fault, json: boolean): string {
  if (json) return JSON.stringify({ code, message, stage, advice });
  const rest = message.includes(advice) ? code : `${code}: ${printable(advice)}`;
  return `${pc.red('error')} ${printable(message)}\n${pc.dim(rest)}`;
}

export const tell = (fault: Fault, json: boolean): void => notice(faultText(fault, json));

/**
 * The exit code of a run over several documents: the highest of its failures, 0 if there are none. The numbers of the
 * table rise from faults of the user to faults of ours. A lost page counts (8), and with `strict` also a picture without text.
 */
export function exitCodeOf(
  outcomes: readonly Pick<Outcome, 'status' | 'fault' | 'summary' | 'hasLostPage'>[],
  strict: boolean,
): number {
  const codes = outcomes.flatMap(({ status, fault, summary, hasLostPage }) => {
    if (status === 'failed' && fault !== null) return [errorTable[fault.code].exitCode];
    const lacksPage = summary?.codes.includes('PAGE_FAILED') || summary?.handwrittenPages !== undefined;
    return hasLostPage || ((strict || lacksPage) && status === 'partly-read') ? [errorTable.partial.exitCode] : [];
  });
  return Math.max(0, ...codes);
}

/** A Word file that could not be read may hold minutes, so it counts like a damaged PDF. */
export function exitCodeOfSkipped(skipped: readonly Skipped[]): number {
  return skipped.some(isUnreadWordFile) ? errorTable.not_pdf.exitCode : 0;
}
