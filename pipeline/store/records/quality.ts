// Summarises the grades and failures of documents, for the report of a run and the status of a store.

import { errorTable } from '#pipeline/system/errors.ts';
import type { Fault } from '#pipeline/system/faults.ts';
import type { ErrorCode } from '#schemas/failure.ts';
import type { Grade } from '#schemas/record.ts';
import type { Summary } from './summary.ts';

/** Documents worth a look that a report names; the rest is a matter of `status` and `failures`. */
const mostNamed = 10;

/** From worst to best. */
const grades: readonly Grade[] = ['poor', 'fair', 'good', 'excellent'];

export interface NamedSummary {
  readonly id: string;
  readonly name: string;
  readonly summary: Summary;
}

export interface FailureGroup {
  readonly code: ErrorCode;
  readonly advice: string;
  readonly count: number;
  /** Of this run and of earlier ones, the first few in their order. */
  readonly examples: readonly { readonly name: string; readonly message: string; readonly advice?: string }[];
}

/** How documents stand, and which deserve a look. */
export interface Quality {
  readonly read: number;
  readonly partlyRead: number;
  readonly pages: number;
  /** Pages of handwriting without a transcription; omitted if there are none. */
  readonly handwrittenPages?: number;
  /** Poorly read pages of scans; omitted if there are none. */
  readonly poorPages?: number;
  /** Those of them that the second OCR engine has read already; omitted if there are none. */
  readonly stillPoorPages?: number;
  /** Documents that read as papers, and so have no grade; omitted if there are none. */
  readonly papers?: number;
  /** Further papers, which are among the `grades` because they were hard to read; only from `status`, and if there are any. */
  readonly gradedPapers?: number;
  readonly grades: Readonly<Record<Grade, number>>;
  /** Worst first; those that are read whole, with a good grade and without errors never stand here. */
  readonly lookFirst: readonly NamedSummary[];
}

/** Counts and the worst-first list of documents that have a record. `fileIds` has the files of a volume's meetings. */
export function qualityOf(documents: readonly NamedSummary[], fileIds?: ReadonlyMap<string, string>): Quality {
  const having = (grade: Grade) => documents.filter(({ summary }) => summary.grade === grade && !summary.paper).length;
  const papers = documents.filter(({ summary }) => summary.paper).length;
  const handwrittenPages = documents.reduce((sum, { summary }) => sum + (summary.handwrittenPages?.length ?? 0), 0);
  // Two meetings can share a page.
  const [poorPages = 0, stillPoorPages = 0] = (['poorPages', 'stillPoorPages'] as const).map(
    (list) =>
      new Set(
        documents.flatMap(({ id, summary }) => summary[list]?.map((page) => `${fileIds?.get(id) ?? id} ${page}`) ?? []),
      ).size,
  );
  return {
    read: documents.filter(({ summary }) => summary.status === 'read').length,
    partlyRead: documents.filter(({ summary }) => summary.status === 'partly-read').length,
    pages: documents.reduce((pages, { summary }) => pages + summary.pages, 0),
    ...(handwrittenPages > 0 && { handwrittenPages }),
    ...(poorPages > 0 && { poorPages }),
    ...(stillPoorPages > 0 && { stillPoorPages }),
    ...(papers > 0 && { papers }),
    grades: { poor: having('poor'), fair: having('fair'), good: having('good'), excellent: having('excellent') },
    lookFirst: documents.filter(deservesALook).sort(worstFirst).slice(0, mostNamed),
  };
}

/** `isPaper` is what the catalogue has settled, if that is known. */
export function withSettledKind(summary: Summary, isPaper: boolean | undefined): Summary {
  return isPaper === undefined ? summary : { ...summary, paper: isPaper || undefined };
}

type Advised = Pick<Fault, 'code' | 'message' | 'advice'>;

/** Their own advice if they all have the same, and otherwise that of their code. */
export function sharedAdvice(code: ErrorCode, failures: readonly Advised[]): string {
  const [only, other] = new Set(failures.map(({ advice }) => advice ?? errorTable[code].advice));
  return only !== undefined && other === undefined ? only : errorTable[code].advice;
}

/** Failures by code, the most frequent first. An example has advice only if it differs from that of its group. */
export function failureGroups(failures: readonly (Advised & { readonly name: string })[]): FailureGroup[] {
  const byCode = Map.groupBy(failures, (failure) => failure.code);
  return [...byCode]
    .map(([code, members]) => {
      const shared = sharedAdvice(code, members);
      const examples = members
        .slice(0, mostNamed)
        .map(({ name, message, advice = shared }) => ({ name, message, ...(advice !== shared && { advice }) }));
      return { code, advice: shared, count: members.length, examples };
    })
    .sort((one, other) => other.count - one.count || (one.code < other.code ? -1 : 1));
}

function deservesALook({ summary }: NamedSummary): boolean {
  if (summary.paper) return false;
  return summary.status === 'partly-read' || summary.errors > 0 || grades.indexOf(summary.grade) < 2;
}

function worstFirst(one: NamedSummary, other: NamedSummary): number {
  return (
    grades.indexOf(one.summary.grade) - grades.indexOf(other.summary.grade) ||
    other.summary.errors - one.summary.errors ||
    other.summary.warnings - one.summary.warnings ||
    (one.name < other.name ? -1 : 1)
  );
}
