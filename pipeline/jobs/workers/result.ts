// Tasks and their results as plain data. Successes and failures have the same keys.

import type { DocumentOptions } from '#pipeline/stages/stage.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import type { Summary } from '#pipeline/store/records/summary.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import type { Fault } from '#pipeline/system/faults.ts';
import type { SuggestionList } from '#schemas/edits/correction.ts';
import type { Failure } from '#schemas/failure.ts';

export interface Task extends DocumentOptions {
  readonly original: Original;
  /** Failed attempts in earlier runs. */
  readonly attemptsBefore: number;
  /** In a local run: the options of this file, if they may differ from those of the run. */
  readonly configuration?: Configuration | undefined;
  /** Hand the record and the text back, for callers that keep no store. */
  readonly deliver: boolean;
  /** Also deliver the explanation of each meeting. */
  readonly explain?: boolean | undefined;
  /** The part of the pipeline to run; by default all of it. */
  readonly part?: Part;
  /** Extracts without storing a result, which compiles the worker's code, loads the file and gives the suggestions. */
  readonly warmUp?: boolean;
}

/** The stages that one cluster job runs. Their output is stored for the next job. */
export type Part =
  /** With `mayFinish`, a short document that needs no OCR passes all stages in this job, and its result has a summary. */
  | { readonly kind: 'read'; readonly mayFinish?: boolean }
  | { readonly kind: 'extract' | 'emit' }
  /** Runs OCR on these page numbers. */
  | { readonly kind: 'ocr'; readonly pages: readonly number[] };

export interface Passage {
  readonly stage: string;
  readonly milliseconds: number;
}

export interface Delivered {
  readonly json: string;
  readonly text: string;
  /** Only if the task asked for it. */
  readonly explanation?: string | undefined;
}

/** `read` without a summary: a part succeeded. `stopped`: a transient error or an interruption, not a failure. */
export interface Result {
  readonly status: 'read' | 'partly-read' | 'failed' | 'stopped';
  readonly summary: Summary | null;
  /** Null for `read` and `partly-read`, and for `stopped` by the user. */
  readonly fault: Fault | null;
  /** The first meeting, and the later ones if the file was split. */
  readonly delivered: (Delivered & { readonly later?: readonly Delivered[] }) | null;
  /** The digest of inputs in the first record's version. */
  readonly digest?: string;
  /** The stored failure, for `failed`. */
  readonly failure: Failure | null;
  readonly passages: readonly Passage[];
  readonly notes: readonly string[];
  /** Id of the process that did it. */
  readonly worker: number;
  /** Pages that need OCR; only for the part `read`. */
  readonly ocrPages?: readonly number[];
  /** How many pages the OCR engine has read, if any. */
  readonly ocrPageCount?: number;
  /** With `stopped`: the document needs OCR, and its task said to ask for the engine. */
  readonly needsEngine?: true;
  /** The task has already brought `current/` up to date. */
  readonly hasCurrentKey?: true;
  /** Only for `warmUp`. */
  readonly suggestions?: SuggestionList;
}

export const blankResult = {
  summary: null,
  fault: null,
  delivered: null,
  failure: null,
  passages: [],
  notes: [],
  worker: process.pid,
};

/** The result of a document whose worker died; its failure is not stored yet. */
export const failedWith = (fault: Fault): Result => ({ ...blankResult, status: 'failed', fault });

/** A part that succeeded; its output is in the store. */
export const partDone = { status: 'read', summary: null } as const;

/** The result of a document that was cancelled. */
export const cancelled: Result = { ...blankResult, status: 'stopped' };

/** The result of a document that a transient error stopped. */
export const stoppedBy = (fault: Fault): Result => ({ ...blankResult, status: 'stopped', fault });

/** The delivered records in printed order. */
export function deliveredMeetings(result: Result | null): Delivered[] {
  return result?.delivered ? [result.delivered, ...(result.delivered.later ?? [])] : [];
}
