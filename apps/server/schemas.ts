// The request and response schemas, from which validation and the OpenAPI document come.

import * as z from 'zod';
import { journalEntry } from '#exports/changes/entry.ts';
import { documentId } from '#operations/tasks/documents/stored.ts';
import { queueNames } from '#pipeline/jobs/queue/jobs.ts';
import { summary } from '#pipeline/store/records/summary.ts';
import { stricterFile } from '#schemas/edits/publication-answer.ts';
import { errorCode, failure } from '#schemas/failure.ts';
import { replacement } from '#schemas/replacement.ts';
import { returnedFile } from '#schemas/returned-file.ts';
import { problem } from './problems.ts';

/** No file system allows longer names. */
const longestName = 255;

const batchId = z
  .string()
  .regex(/^\d{8}T\d{6}Z-[0-9a-f]{6}$/)
  .describe('from the upload response');
export const documentPath = z.strictObject({ id: documentId });
export const batchPath = z.strictObject({ id: batchId });

/** The same for the same bytes and name, however often they are sent. */
export const receipt = z.strictObject({
  result: z.literal('taken'),
  id: documentId,
  name: z.string().describe('base name of the uploaded file'),
});

const refused = z.strictObject({
  result: z.literal('refused'),
  name: z.string(),
  problem,
});

export const fileResult = z.discriminatedUnion('result', [receipt, refused]);
export type FileResult = z.infer<typeof fileResult>;

export const metadataReport = z.strictObject({
  matched: z.int().describe('files that got metadata'),
  restricted: z.int(),
  freeColumns: z.array(z.string()),
  warnings: z.array(z.string()).describe('unmatched rows, ambiguous dates and conflicts'),
});

export const flag = z.enum(['true', 'false']).default('false');

const ignoredPart = z.strictObject({ name: z.string(), reason: z.string() });
export type IgnoredPart = z.infer<typeof ignoredPart>;

export const uploadResponse = z.strictObject({
  batch: batchId,
  documents: z.array(fileResult).describe('in upload order'),
  duplicates: z
    .array(z.int())
    .optional()
    .describe('indexes in `documents` of files that were in the store before; only for a key that may read'),
  skipped: z
    .array(
      z.strictObject({
        path: z.string(),
        reason: z.string(),
        warning: z.string().optional(),
        needsLibreOffice: z.literal(true).optional(),
        isText: z.literal(true).optional().describe('`textFiles` would take it'),
      }),
    )
    .optional()
    .describe('other files in ZIP files'),
  metadata: metadataReport.optional(),
  ignored: z.array(ignoredPart).optional().describe('fields and query parameters that were not used'),
  stillNeedApproval: z.array(stricterFile).optional().describe('files for which an earlier, stricter answer holds'),
  returned: z.array(returnedFile).optional().describe('files that had been removed, and are withheld from the public'),
  replacements: z
    .array(replacement)
    .optional()
    .describe('files that replace stored documents; only for a key that may read'),
});

export const documentStatus = z.discriminatedUnion('status', [
  z.strictObject({
    id: documentId,
    status: z.enum(['read', 'partly-read']),
    name: z.string(),
    summary,
    outdated: z.boolean().describe('true if the record comes from an older version of minutebook'),
  }),
  z.strictObject({ id: documentId, status: z.literal('failed'), name: z.string(), failure }),
  z.strictObject({ id: documentId, status: z.enum(['queued', 'working']), queue: z.enum(queueNames) }),
  z.strictObject({ id: documentId, status: z.literal('unqueued').describe('will be queued by the next sweep') }),
]);

const failureGroup = z.strictObject({
  code: errorCode,
  advice: z.string(),
  count: z.int().positive(),
  examples: z
    .array(z.strictObject({ name: z.string(), message: z.string() }))
    .readonly()
    .describe('the first few'),
});

export const batchStatus = z.strictObject({
  batch: batchId,
  documents: z.int().nonnegative(),
  done: z.int().nonnegative().describe('documents with a record'),
  failed: z.int().nonnegative(),
  failures: z.array(failureGroup).readonly(),
  left: z.int().nonnegative().describe('documents with no record or failure yet'),
  refused: z.int().nonnegative().describe('rejected files, such as non-PDFs'),
  closed: z.boolean().describe('false while documents are still being added'),
  returned: z.array(returnedFile).optional().describe('files that had been removed, and are withheld from the public'),
  replacements: z.array(replacement).optional().describe('documents that replace others in the store'),
  unpublished: z
    .array(z.strictObject({ id: z.string(), name: z.string(), reason: z.string() }))
    .readonly()
    .optional()
    .describe('when all are finished: the documents that no public output has'),
});

export const presigned = z.strictObject({
  upload: z.uuid(),
  method: z.literal('PUT'),
  url: z.url().describe('presigned upload URL; needs no server key'),
  expires: z.iso.datetime(),
});
export const uploadPath = z.strictObject({ upload: z.uuid() });
export const uploadName = z.strictObject({ name: z.string().min(1).max(longestName) });

const ignored = z.strictObject({ result: z.literal('passed-over'), name: z.string(), reason: z.string() });
export const notificationResponse = z.strictObject({
  documents: z.array(z.discriminatedUnion('result', [receipt, refused, ignored])),
});
export type NotificationResult = z.infer<typeof notificationResponse>['documents'][number];

export const changesQuery = z.strictObject({
  since: z.string().max(40).optional().describe('cursor of the previous page; omit to start from the beginning'),
  limit: z.coerce.number().int().min(1).max(10_000).optional(),
  failures: z.stringbool().optional().describe('also list failed readings; not for a public key'),
});
const change = journalEntry.extend({ cursor: z.string(), op: z.enum(['upsert', 'delete']) });
const failureChange = z
  .strictObject({
    cursor: z.string(),
    op: z.enum(['failure', 'resolved']),
    document: documentId,
    failure: failure.optional(),
  })
  .describe('only with `failures`');
export const changePage = z.strictObject({
  changes: z.array(z.union([change, failureChange])).readonly(),
  cursor: z.string().describe('pass as `since` in the next request'),
  more: z.boolean().describe('true if another page is available'),
});

export const health = z.strictObject({ status: z.enum(['ok', 'away']) });

/** One event of the stream of a batch: `event: <kind>`, `data: <JSON>`. */
export const batchEvent = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('standing'), standing: batchStatus }),
  z.strictObject({ kind: z.literal('document'), id: documentId, status: z.enum(['read', 'partly-read', 'failed']) }),
  z.strictObject({ kind: z.literal('end'), standing: batchStatus }),
]);
export type BatchEvent = z.infer<typeof batchEvent>;
