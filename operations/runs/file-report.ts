// Writes the CSV file of `--report`: one row per input file.

import { open, writeFile } from 'node:fs/promises';
import { byteOrderMark, csvLine } from '#exports/csv/csv.ts';
import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import { gapsOf, gapsText } from '#pipeline/readers/formats/page-folders.ts';
import { asImported, type Skipped, type Source, skipReasons } from '#pipeline/readers/formats/source.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, meetingsOf, readFailure, readRecord } from '#pipeline/store/records/repository.ts';
import { type Summary, summariseFile } from '#pipeline/store/records/summary.ts';
import { baseVersion } from '#pipeline/store/records/versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';

export interface FileRow {
  readonly path: string;
  readonly status: string;
  readonly id?: string | null;
  readonly fault?: { readonly code?: string; readonly message: string } | null;
  readonly summary?: Summary | null;
  /** The images of a joined folder. */
  readonly pages?: readonly Pick<Source, 'path'>[] | undefined;
  readonly gaps?: readonly string[] | undefined;
}

const columns = ['path', 'status', 'id', 'code', 'reason', 'meetings', 'pages', 'items', 'grade', 'issues'];

const header = byteOrderMark + csvLine(columns);

/** Call before the run. Throws `bad_args` if the file cannot be written, or is something else, such as the sheet. */
export async function checkReportFile(file: string | undefined): Promise<void> {
  if (file === undefined) return;
  await using handle = await open(file, 'a+').catch((error: unknown) => Promise.reject(cannotWrite(file, error)));
  if ((await handle.stat()).size === 0) return;
  const { buffer } = await handle.read({ buffer: Buffer.alloc(32), position: 0 });
  if (!/path\W{1,3}status\W{1,3}id/.test(buffer.toString()))
    throw new MinutebookError('bad_args', `${file} exists and is not a report. Give --report another name.`);
}

/** A source without an outcome was not reached. */
export function rowsOfRun(sources: readonly Source[], outcomes: readonly Outcome[]): FileRow[] {
  const bySource = new Map(outcomes.map((outcome) => [outcome.source, outcome]));
  return asImported(sources, (source) => bySource.has(source)).map((source) => {
    const outcome = bySource.get(source);
    const duplicate = outcome?.duplicateOf && { fault: { message: `identical to ${outcome.duplicateOf.path}` } };
    return { path: source.path, pages: source.pages, gaps: source.gaps, status: 'stopped', ...outcome, ...duplicate };
  });
}

/**
 * Results that the run itself did not produce are read from the store, if it is still reachable. An error is returned
 * instead of thrown, so that the result of the run is not lost.
 */
export async function writeReport(
  file: string,
  rows: readonly FileRow[],
  skipped: readonly Skipped[],
  store: Store | null,
): Promise<MinutebookError | undefined> {
  const all: FileRow[] = [
    ...(await Array.fromAsync(rows, (row) => (store ? withStoredResult(row, store).catch(() => row) : row))),
    ...skipped.map(({ path, reason, warning }) => ({
      path,
      status: 'skipped',
      fault: { message: warning ?? skipReasons[reason] },
    })),
  ];
  const lines = all.sort((one, other) => (one.path < other.path ? -1 : 1)).map(lineOf);
  return writeFile(file, header + lines.join('')).then(
    () => undefined,
    (error: unknown) => cannotWrite(file, error),
  );
}

async function withStoredResult(row: FileRow, store: Store): Promise<FileRow> {
  if (!row.id || row.summary || row.fault || row.status === 'stopped') return row;
  const file = await documentState(store, row.id);
  if (file.pending !== null) return row;
  const fault = await readFailure(store, file.failure);
  if (fault !== null) return { ...row, status: 'failed', fault };
  const meetings = file.record ? await meetingsOf(store, file, baseVersion(file.record.version)) : [];
  const loaded = await Array.fromAsync(meetings, ({ record }) => readRecord(store, record));
  const records = loaded.flatMap((one) => one?.record ?? []);
  if (records.length === 0) return row;
  const summary = summariseFile(records);
  return { ...row, summary, status: row.status === 'queued' ? summary.status : row.status };
}

function lineOf({ path, status, id, fault, summary, pages = [], gaps = gapsOf(pages) }: FileRow): string {
  const result = summary
    ? [summary.meetings ?? 1, summary.pages, summary.items, summary.grade, summary.codes.join(' ') || null]
    : [];
  const cells = [path, status, id, fault?.code, fault?.message ?? (gaps.length > 0 ? gapsText(gaps) : null), ...result];
  return csvLine(columns.map((_, index) => cells[index] ?? null));
}

function cannotWrite(file: string, error: unknown): MinutebookError {
  return new MinutebookError('bad_args', `The report ${file} cannot be written (${errnoOf(error)}).`, { cause: error });
}
