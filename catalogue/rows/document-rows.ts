// Builds the document, failure and issue rows.

import { hash } from 'node:crypto';
import { isCleared } from '#pipeline/public/clearance.ts';
import { isWithheld } from '#pipeline/public/view.ts';
import { transcribedBy } from '#pipeline/readers/formats/transcriptions/machine-label.ts';
import { summarise } from '#pipeline/store/records/summary.ts';
import { recurrenceOf } from '#schemas/dispute.ts';
import type { Failure } from '#schemas/failure.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { DisputeRow, DocumentRow, FailureRow, IssueRow } from '../tables/documents.ts';
import type { Ids } from './ids.ts';
import { placeOf } from './places.ts';

/** Defaults for a document without a record. */
const unknown = {
  language: null,
  kind: null,
  approval: null,
  grade: null,
  pages: null,
  text_pages: null,
  ocr_pages: null,
  mixed_pages: null,
  blank_pages: null,
  failed_pages: null,
  characters: null,
  characters_assigned: null,
  title: null,
  author: null,
  creator: null,
  producer: null,
  created_at: null,
  schema_version: null,
  pipeline_version: null,
  config_hash: null,
  version: null,
  record_sha256: null,
  text_sha256: null,
  first_page: null,
  last_page: null,
  review: null,
  path: null,
  shelf_mark: null,
  source_url: null,
  access: null,
  restricted: null,
  supplied: null,
  cleared: null,
  withheld: null,
  transcribed_by: null,
  withheld_items: null,
  read_by: null,
  publication_answer: null,
} as const;

/** The row of a document with a record. `version` and `sha256` are those of the record. */
export function documentRow(record: MinutesRecord, version: string, sha256: string, withheldItems = 0): DocumentRow {
  const { file, extraction, supplied } = record;
  const { coverage } = extraction;
  return {
    id: record.id,
    name: file.name,
    status: summarise(record).status,
    language: record.language,
    kind: record.documentKind,
    approval: record.approvalStatus,
    grade: extraction.grade,
    size: file.size,
    pages: coverage.pages,
    text_pages: coverage.textPages,
    ocr_pages: coverage.ocrPages,
    mixed_pages: coverage.mixedPages,
    blank_pages: coverage.blankPages,
    failed_pages: coverage.failedPages.length,
    characters: coverage.characters,
    characters_assigned: coverage.charactersAssigned,
    title: file.title,
    author: file.author,
    creator: file.creator,
    producer: file.producer,
    created_at: file.createdAt,
    schema_version: record.schemaVersion,
    pipeline_version: extraction.pipelineVersion,
    config_hash: extraction.configHash,
    version,
    record_sha256: sha256,
    text_sha256: extraction.textSha256,
    file_id: file.sha256,
    first_page: file.part?.firstPage ?? 1,
    last_page: file.part?.lastPage ?? file.pageCount,
    review: record.review?.status ?? 'unreviewed',
    path: file.path ?? file.name,
    shelf_mark: supplied?.shelfMark ?? null,
    source_url: supplied?.sourceUrl ?? null,
    access: supplied?.access ?? null,
    restricted: supplied?.restricted ? 1 : 0,
    supplied: supplied ? JSON.stringify(supplied) : null,
    cleared: isCleared(record) ? 1 : 0,
    withheld: isWithheld(record) ? 1 : 0,
    transcribed_by: transcribedBy(record),
    withheld_items: withheldItems,
    read_by: extraction.model?.name ?? null,
    publication_answer: null,
  };
}

/** The row of a document that has only a failure, or nothing at all. */
export function unreadRow(id: string, size: number, failed: Pick<Failure, 'file'> | null): DocumentRow {
  const status = failed === null ? 'unread' : 'failed';
  return { ...unknown, id, file_id: id, name: failed?.file.name ?? `${id}.pdf`, status, size };
}

export function failureRow(failure: Omit<Failure, 'schemaVersion' | 'type' | 'file'>, version: string): FailureRow {
  const { id, code, message, advice, stage, attempts, pipelineVersion } = failure;
  return { document: id, version, code, message, advice, stage, attempts, pipeline_version: pipelineVersion };
}

export function issueRows(record: MinutesRecord, ids: Ids): IssueRow[] {
  return record.issues.map((issue, index) => ({
    id: ids.of(`x${index + 1}`),
    document: record.id,
    position: index + 1,
    code: issue.code,
    severity: issue.severity,
    path: issue.path,
    message: issue.message,
    item: ids.item(itemAt(record, issue.path)),
    ...placeOf(issue.evidence),
  }));
}

export function disputeRows({ id: document, disputes = [] }: MinutesRecord, ids: Ids): DisputeRow[] {
  return disputes.map((dispute) => {
    const { id, role, fact, readings, decided, evidence } = dispute;
    const recurrence = recurrenceOf(dispute);
    return {
      id: ids.of(id),
      document,
      role,
      fact: fact === null || fact === role ? null : ids.of(fact),
      text: readings?.text ?? null,
      model: readings?.model ? JSON.stringify(readings.model) : null,
      tagger: readings ? JSON.stringify(readings.tagger) : null,
      decided: decided ? 1 : 0,
      ...placeOf(evidence),
      recurrence: recurrence && hash('sha256', recurrence).slice(0, 16),
    };
  });
}

/** `/items/3/votes/0` → the id of the fourth item. */
function itemAt(record: MinutesRecord, pointer: string): string | null {
  const [, index] = /^\/items\/(\d{1,6})(?:\/|$)/.exec(pointer) ?? [];
  return (index !== undefined && record.items[Number(index)]?.id) || null;
}
